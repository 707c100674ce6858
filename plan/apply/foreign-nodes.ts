/** Other people's edits to the unmanaged nodes of a candidate. */
import type { ReadTree } from "../../codec/data-scope.ts";
import { nodesText } from "../../codec/unmanaged-content.ts";
import { type DataNode, type DataTree, findNode } from "../../model/tree.ts";
import { parseCanonicalPath } from "../../model/values/canonical-value.ts";
import type { DeviceQuirks } from "../device/device-quirks.ts";
import type { ScopedRead } from "../device/scope/scope-report.ts";
import {
  type UnmanagedFingerprint,
  isCausedBy,
  unmanagedChanges,
  unmanagedFingerprints,
} from "../device/scope/unmanaged-changes.ts";

type Read = ScopedRead & Pick<ReadTree, "unmanagedContent">;

interface OwnEdit {
  readonly quirks: Pick<DeviceQuirks, "volatile">;
  /** The paths that this transaction may have edited in the candidate. */
  readonly written: ReadonlySet<string>;
}

/** The path of an unmanaged node that differs between the two, unless our own edit explains that. */
export function firstForeignNode(running: Read, candidate: Read, { quirks, written }: OwnEdit): string | undefined {
  const changes = unmanagedChanges(contentsOf(running, quirks), contentsOf(candidate, quirks));
  return changes.find((change) => !isCausedBy(written, change))?.path;
}

/** Reserved and deactivated nodes are no drift, but a commit would include their edits too. */
function contentsOf(read: Read, quirks: OwnEdit["quirks"]): readonly UnmanagedFingerprint[] {
  const { texts = [], deactivated } = read.unmanagedContent ?? {};
  const faulty = texts.length === 0 ? [] : unmanagedFingerprints(read, texts, { ...quirks, reserved: [] }, String);
  if (deactivated === undefined) return faulty;
  const inactive = (read.unmanaged ?? []).filter(({ reason }) => reason === "deactivated");
  return [
    ...faulty,
    ...inactive.map(({ path, reason }) => ({ path, reason, fingerprint: nodesText(nodesAt(deactivated, path)) })),
  ];
}

function nodesAt(tree: DataTree, path: string): readonly DataNode[] {
  const parsed = parseCanonicalPath(tree.schema, path);
  const node = parsed.kind === "ok" ? findNode(tree, parsed.value.path) : undefined;
  return node === undefined ? [] : [node];
}
