/** A field may hold a string or a list. CEL calls the list unequal to every string, which would pass a rule that forbids one. */

const fieldsOfLists = new WeakMap<readonly unknown[], string>();

/** For each value that an expression selects from such a field. */
export function noteList(value: unknown, field: string): unknown {
  if (Array.isArray(value)) fieldsOfLists.set(value, field);
  return value;
}

/** Throws if `==`, `!=` or `in` would compare such a list with a string. No list has an empty one. */
export function refuseListForString(operator: string, [left, right]: readonly unknown[]): void {
  for (const other of operator === "in" ? membersOf(right) : [right]) {
    const [list, text] = Array.isArray(left) ? [left, other] : [other, left];
    const field = Array.isArray(list) ? fieldsOfLists.get(list) : undefined;
    if (field !== undefined && typeof text === "string" && text !== "")
      throw new TypeError(
        `${field} is a list here, and is compared with a string; test for that with type(..) == list`,
      );
  }
}

function membersOf(collection: unknown): readonly unknown[] {
  return Array.isArray(collection) ? collection : Object.keys(collection ?? {});
}
