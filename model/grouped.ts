/** The values under each key, in their order. */
export function grouped<Value>(
  values: Iterable<Value>,
  keyOf: (value: Value) => string,
): ReadonlyMap<string, readonly Value[]> {
  const groups = new Map<string, Value[]>();
  for (const value of values) appendTo(groups, keyOf(value), value);
  return groups;
}

export type Group<T> = [T, ...T[]];

/** Groups are in the order of their first members. */
export function groupBy<T>(values: readonly T[], keyOf: (value: T) => string): readonly Group<T>[] {
  return [...grouped(values, keyOf).values()] as Group<T>[];
}

/** Only what stands under a key that others have too. */
export function shared<Value>(
  values: Iterable<Value>,
  keyOf: (value: Value) => string,
): readonly (readonly [string, readonly Value[]])[] {
  return [...grouped(values, keyOf)].filter(([, group]) => group.length > 1);
}

export function appendTo<Key, Value>(groups: Map<Key, Value[]>, key: Key, value: NoInfer<Value>): void {
  const group = groups.get(key);
  if (group === undefined) groups.set(key, [value]);
  else group.push(value);
}

/** The value under `key` in a Map or WeakMap. `create` makes it on first use. */
export function getOrCreate<Key, Value>(
  map: { get(key: Key): Value | undefined; set(key: Key, value: Value): unknown },
  key: Key,
  create: () => NoInfer<Value>,
): Value {
  let value = map.get(key);
  if (value === undefined) map.set(key, (value = create()));
  return value;
}
