/** The values under each key, in their order. */
export function grouped<Value>(
  values: Iterable<Value>,
  keyOf: (value: Value) => string,
): ReadonlyMap<string, readonly Value[]> {
  const groups = new Map<string, Value[]>();
  for (const value of values) {
    const key = keyOf(value);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [value]);
    else group.push(value);
  }
  return groups;
}

/** Only what stands under a key that others have too. */
export function shared<Value>(
  values: Iterable<Value>,
  keyOf: (value: Value) => string,
): readonly (readonly [string, readonly Value[]])[] {
  return [...grouped(values, keyOf)].filter(([, group]) => group.length > 1);
}
