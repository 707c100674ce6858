/** A version as text, with secrets as fingerprints. */
import { parseShortPath } from "../../../codec/path/short-path.ts";
import type { RunningTextQuery, TextForm } from "../../../contract/api/running/requests.ts";
import type { RunningText } from "../../../contract/api/running/views.ts";
import type { StoredVersion } from "../../../graph/running/segment.ts";
import { isInSubtree } from "../../../model/path.ts";
import type { DataTree } from "../../../model/tree.ts";
import { hasVendorText } from "../../../plan/review/configuration-text.ts";
import { renderConfiguration, validPath } from "../history/desired-configuration.ts";
import { pruneTree } from "../history/prune-tree.ts";
import { notFound } from "../../base/request-error.ts";
import type { ServerContext } from "../server-context.ts";
import type { Audience } from "./shown-tree.ts";
import { type VersionContent, versionContent } from "./version-content.ts";
import { findRecorded, findVersion, lastReadOf, runningState, versionView } from "./versions.ts";

export type ShownText = Pick<RunningText, "format" | "text">;

export async function runningText(
  context: ServerContext,
  idOrName: string,
  query: RunningTextQuery,
  audience: Audience = "person",
): Promise<RunningText> {
  const { store } = context;
  const device = await findRecorded(store, idOrName);
  const version = await findVersion(store, device, query);
  const { latest, missed } = await runningState(store, device);
  return {
    version: versionView(version),
    readAt: await lastReadOf(store, version),
    ...(latest?.version === version.version && { missed }),
    ...(await versionText(context, version, query, audience)),
  };
}

export async function versionText(
  context: ServerContext,
  version: StoredVersion,
  { as, path }: Pick<RunningTextQuery, "as" | "path">,
  audience: Audience = "person",
): Promise<ShownText & Pick<RunningText, "omitted">> {
  const content = await versionContent(context, version, audience);
  const shown = path === undefined ? contentShown(content, as) : treeText(subtree(content.tree, path), as);
  return { ...shown, omitted: [...content.omitted.values()] };
}

/** What a difference compares: the text, and a comment for each node that it omits. */
export function comparedText(content: VersionContent, as: TextForm): string {
  return contentShown(content, as).text + omissionComments(content.omitted);
}

export function omissionComments(omitted: VersionContent["omitted"]): string {
  return Array.from(omitted.values(), (line) => `# unmanaged: ${line}\n`).join("");
}

/** Deactivated nodes follow as comments, in the forms that have lines. */
function contentShown({ tree, deactivated }: VersionContent, as: TextForm): ShownText {
  const shown = treeText(tree, as);
  if (deactivated === undefined || as === "xml" || as === "json") return shown;
  const comments = treeText(deactivated, as).text.replace(/^(?=.)/gmu, "# deactivated: ");
  return { ...shown, text: shown.text + comments };
}

export function treeText(tree: DataTree, as: TextForm): ShownText {
  const format = as === "text" ? (hasVendorText(tree.schema) ? "cli" : "tree") : as;
  return { format, text: renderConfiguration(tree, format) };
}

function subtree(tree: DataTree, path: string): DataTree {
  const hasData = (root: string): boolean => [...tree.roots.keys()].some((key) => isInSubtree(`/${key}`, root));
  const found = pruneTree(tree, validPath(parseShortPath(tree.schema, path, { hasData })).path);
  if (found === undefined) throw notFound("not-set", `this version has nothing at ${path}`);
  return found;
}
