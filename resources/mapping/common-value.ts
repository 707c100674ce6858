/** The value that all share, for a field that a device has once for each entry. */
export function common<Value>(values: readonly Value[]): Value | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}
