/** All that a version holds, in the form in which versions are shown and compared. */
import type { UnmanagedText } from "../../codec/unmanaged-content.ts";
import type { StoredConfiguration } from "../../graph/running/segment.ts";
import { grouped } from "../../model/grouped.ts";
import { mayContain } from "../../model/packed-entries.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import { type Children, type DataNode, type DataTree, childrenOf, hasChildren } from "../../model/tree.ts";
import { displayValue, plainValue } from "../../model/value.ts";
import { secretReturnOf } from "../../plan/device/secrets/secret-rule.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import { readScopeReport } from "../devices/import/device-scope.ts";
import type { ServerContext } from "../server-context.ts";
import { unmanagedTexts } from "./unmanaged-texts.ts";
import { type VersionTree, deactivatedTree, versionTree } from "./version-tree.ts";
import { visibleText } from "../../model/visible-text.ts";

export interface VersionContent extends VersionTree {
  readonly deactivated: DataTree | undefined;
  /** The paths of the other unmanaged nodes that were read, each with a fingerprint of its content. */
  readonly unmanaged: readonly UnmanagedText[];
  /** A line for each node that `tree` lacks. */
  readonly omitted: readonly string[];
}

export async function versionContent(context: ServerContext, version: StoredConfiguration): Promise<VersionContent> {
  const { secrets } = context.quirksOf(await context.device(version.device));
  const shown = (tree: DataTree): DataTree => withoutOpaque(tree, (node) => secretReturnOf(secrets, node) === "opaque");
  const managed = await versionTree(context, version);
  const deactivated = await deactivatedTree(context, version);
  const unmanaged = await fingerprints(context, version);
  const byPath = new Map(unmanaged.map(({ path, text }) => [path, `, ${text}`]));
  const listed = (await readScopeReport(context.store, version.scopeReport))?.unmanaged ?? [];
  const reasons = new Map([
    ...unmanaged.map(({ path }) => [path, "unmanaged"] as const),
    ...listed.map(({ path, reason }) => [path, reason] as const),
  ]);
  const omitted = Array.from(reasons, ([path, reason]) => visibleText(`${path} (${reason}${byPath.get(path) ?? ""})`));
  return { ...managed, tree: shown(managed.tree), deactivated: deactivated && shown(deactivated), unmanaged, omitted };
}

async function fingerprints({ store }: ServerContext, version: StoredConfiguration): Promise<readonly UnmanagedText[]> {
  if (version.unmanaged === undefined) return [];
  const box = await openSecretBox(store.paths.secretKeys);
  const texts = await unmanagedTexts(store, box, version);
  return Array.from(
    grouped(texts, ({ path }) => path),
    ([path, parts]) => {
      const { sealed } = box.seal({ device: version.device, path, type: "string", text: JSON.stringify(parts) });
      return { path, text: displayValue(sealed) };
    },
  );
}

/** An opaque secret has another fingerprint at each read, which says nothing. */
function withoutOpaque(tree: DataTree, isOpaque: (node: DataSchemaNode) => boolean): DataTree {
  const hasOpaque = mayContain(isOpaque);
  const masked = (node: DataNode): DataNode => {
    if (hasChildren(node)) return hasOpaque(node) ? { ...node, children: maskedIn(node.children) } : node;
    return node.kind !== "anydata" && isOpaque(node.schema) ? { ...node, value: plainValue("string", "secret") } : node;
  };
  const maskedIn = (children: Children): Children => childrenOf(Array.from(children.values(), masked));
  return { ...tree, roots: maskedIn(tree.roots) };
}
