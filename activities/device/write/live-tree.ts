/** A transaction reads the same two configurations many times. Recognising them saves comparing and storing them again. */
import type { DeviceReference } from "../../../contract/device-reference.ts";
import type { Children, DataTree } from "../../../model/tree.ts";
import { isSameTree } from "../../../plan/apply/same-tree.ts";
import type { SectionBase } from "../../../server/inventory/transactions/section-base.ts";
import type { DeviceDocuments } from "../device-documents.ts";

interface Fingerprinted {
  /** What the tree depends on besides the read: the secrets key, the device and its profile. */
  readonly inputs: readonly unknown[];
  readonly tree: DataTree;
}

/** An entry lives as long as the provider caches the read. */
const fingerprinted = new WeakMap<Children, Fingerprinted>();

/** A read with its secrets as fingerprints. If it equals the state before or after the change, it is that very tree. */
export function liveTree(
  documents: DeviceDocuments,
  device: DeviceReference,
  base: SectionBase,
  read: DataTree,
): DataTree {
  const inputs = [documents, device.id, base.profile, read.schema];
  const known = fingerprinted.get(read.roots);
  const isKnown = known?.inputs.every((each, index) => each === inputs[index]) === true;
  const tree = isKnown ? known.tree : documents.fingerprint(device, base.profile, read);
  fingerprinted.set(read.roots, { inputs, tree });
  return [base.planned, base.expected].find((state) => isSameTree(tree, state)) ?? tree;
}

/** The digest of the content document of a tree from `liveTree`, if the plan has stored it. */
export function storedContent(approved: SectionBase, tree: DataTree): string | undefined {
  if (tree === approved.planned) return approved.plannedContent;
  return tree === approved.expected ? approved.section.expectedState : undefined;
}
