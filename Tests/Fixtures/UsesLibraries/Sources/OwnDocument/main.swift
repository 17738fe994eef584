import FastJSON
import FastJSONCoding

struct Item: Decodable { let name: String }

let text = """
  {"items": [{"name": "tea"}, {"name": "milk"}],
   "totals": {"net": 5, "tax": 1}, "tags": null}
  """
let order = try OwnedJSON(text)
print(try order["items"].count, try order["items"][1].decode(Item.self).name)
for (name, value) in try order["totals"].members() { print(name, try value.integer()) }
do throws(JSONViewError) {
  for tag in try order["tags"].elements() { print(try tag.string()) }
} catch {
  print("\(error) (\(error.location(in: text.utf8)))")
}
