/** Earlier versions imported list entries that exist only as state. Reads over gNMI and RESTCONF now drop them. */
import { holdsOnlyKeys, withoutStateEntries } from "../../model/key-targets.ts";
import { type DataTree, findNode } from "../../model/tree.ts";

interface ImportedStateInput {
  readonly protocol: string | undefined;
  /** The stored desired configuration. */
  readonly stored: DataTree;
  readonly running: DataTree;
}

/** Removes stored entries that hold only their keys, unless the device shows them so. A new entry stays, for validation to refuse. */
export function withoutImportedState(tree: DataTree, { protocol, stored, running }: ImportedStateInput): DataTree {
  if (protocol !== "gnmi" && protocol !== "restconf") return tree;
  return withoutStateEntries(
    tree,
    (entry) => findNode(stored, entry) === undefined || holdsOnlyKeys(findNode(running, entry)),
  );
}
