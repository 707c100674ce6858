/** A version as text, with secrets as fingerprints. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { parseShortPath } from "../../codec/path/short-path.ts";
import type { RunningTextQuery, TextForm } from "../../contract/api/running/requests.ts";
import type { RunningText } from "../../contract/api/running/views.ts";
import type { StoredVersion } from "../../graph/running/segment.ts";
import { isInSubtree } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import { readScopeReport } from "../devices/import/device-scope.ts";
import { renderConfiguration, validPath } from "../history/desired-configuration.ts";
import { pruneTree } from "../history/prune-tree.ts";
import { badRequest, notFound } from "../request-error.ts";
import type { ServerContext } from "../server-context.ts";
import { versionTree } from "./version-tree.ts";
import { findRecorded, findVersion, lastReadOf, runningState, versionView } from "./versions.ts";

export type ShownText = Pick<RunningText, "format" | "text">;

export async function runningText(
  context: ServerContext,
  idOrName: string,
  query: RunningTextQuery,
): Promise<RunningText> {
  const { store } = context;
  const device = await findRecorded(store, idOrName);
  const version = await findVersion(store, device, query);
  const { latest, missed } = await runningState(store, device);
  return {
    version: versionView(version),
    readAt: await lastReadOf(store, version),
    ...(latest?.version === version.version && { missed }),
    ...(await versionText(context, version, query)),
  };
}

export async function versionText(
  context: ServerContext,
  version: StoredVersion,
  { as, path }: Pick<RunningTextQuery, "as" | "path">,
): Promise<ShownText & Pick<RunningText, "omitted">> {
  const { tree } = await versionTree(context, version);
  const shown = path === undefined ? tree : subtree(tree, path);
  return { ...treeText(shown, as), omitted: await omittedLines(context, version) };
}

export function treeText(tree: DataTree, as: TextForm): ShownText {
  const hasCli = dialectOf(tree.schema) !== undefined;
  if (as === "cli" && !hasCli) throw badRequest("this device has no command-line form; use --as tree");
  const format = as === "text" ? (hasCli ? "cli" : "tree") : as;
  return { format, text: renderConfiguration(tree, format === "cli" ? "tree" : format) };
}

function subtree(tree: DataTree, path: string): DataTree {
  const hasData = (root: string): boolean => [...tree.roots.keys()].some((key) => isInSubtree(`/${key}`, root));
  const found = pruneTree(tree, validPath(parseShortPath(tree.schema, path, { hasData })).path);
  if (found === undefined) throw notFound("not-set", `this version has nothing at ${path}`);
  return found;
}

export async function omittedLines({ store }: ServerContext, version: StoredVersion): Promise<string[]> {
  const report = await readScopeReport(store, version.scopeReport);
  return (report?.unmanaged ?? []).map(({ path, reason }) => `${path} (${reason})`);
}
