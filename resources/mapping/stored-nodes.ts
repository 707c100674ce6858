/** Releases differ in how they model a statement. The device's schema decides which of a mapping's nodes are stored. */
import { parentPathText, pathsAndAncestors } from "../../model/path.ts";
import type { ResourceError } from "./errors.ts";
import { isWritten } from "./is-written.ts";
import type { Mapping, ResourceItem } from "./mapping.ts";

export interface StoredNodes {
  readonly items: readonly ResourceItem[];
  readonly errors: readonly ResourceError[];
}

/** A container without presence exists only through its content. Without any, the device cannot store the statement. */
export function storedNodes({ items, desired }: Mapping): StoredNodes {
  const implicit = items.filter(isImplicit);
  if (implicit.length === 0) return { items, errors: [] };
  const stored = items.filter((item) => !isImplicit(item));
  const filled = pathsAndAncestors(stored.filter(isWritten).map(({ text }) => parentPathText(text)));
  const empty = implicit.filter((item) => !filled.has(item.text) && !desired.has(item));
  const errors = empty.map(
    ({ text, field }): ResourceError => ({
      reason: "UnsupportedField",
      field,
      message: `the device's modules cannot store ${text} without content`,
    }),
  );
  return { items: stored, errors };
}

function isImplicit(item: ResourceItem): boolean {
  return isWritten(item) && item.schema.kind === "container" && !item.schema.presence;
}
