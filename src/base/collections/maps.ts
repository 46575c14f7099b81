// The oldest supported browsers lack `Map.groupBy` and `Map.prototype.getOrInsertComputed`.

interface AnyMap<Key, Value> {
  get(key: Key): Value | undefined
  set(key: Key, value: Value): unknown
}

/** The value of a key. If the map has none, it gets the one that `make` returns. */
export function getOrInsert<Key, Value>(map: AnyMap<Key, Value>, key: NoInfer<Key>, make: () => NoInfer<Value>): Value {
  const known = map.get(key)
  if (known !== undefined) return known
  const made = make()
  map.set(key, made)
  return made
}

/** The items by their keys. Both keep their order. */
export function groupBy<Item, Key>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>()
  for (const item of items) getOrInsert(groups, keyOf(item), () => []).push(item)
  return groups
}
