/** The difference of a version from another one, or from the desired configuration. */
import type { RunningDiffQuery, TextForm } from "../../contract/api/running/requests.ts";
import type { RunningDiff } from "../../contract/api/running/views.ts";
import type { StoredVersion } from "../../graph/running/segment.ts";
import { unifiedDiff } from "../../plan/text/unified-diff.ts";
import { desiredOf, treeOf } from "../history/desired-configuration.ts";
import type { RequestContext } from "../request-context.ts";
import { comparedText, treeText } from "./version-text.ts";
import { findRecorded, findVersion, versionView } from "./versions.ts";
import { versionContent } from "./version-content.ts";
import { inContentOrder, versionTree } from "./version-tree.ts";

export async function diffVersions(
  context: RequestContext,
  idOrName: string,
  query: RunningDiffQuery,
): Promise<RunningDiff> {
  const { store } = context;
  const device = await findRecorded(store, idOrName);
  const to = await findVersion(store, device, { version: query.to });
  if (query.from === "desired") return diffFromDesired(context, to, query.as);
  const [from] =
    query.from === undefined
      ? await store.running.versions.versions(device.id, to.version - 1, to.version - 1)
      : [await findVersion(store, device, { version: query.from })];
  const textOf = async (version: StoredVersion): Promise<string> =>
    comparedText(await versionContent(context, version), query.as);
  const before = from === undefined ? "" : await textOf(from);
  return { from: from && versionView(from), to: versionView(to), ...unifiedDiff(before, await textOf(to)) };
}

async function diffFromDesired(context: RequestContext, to: StoredVersion, as: TextForm): Promise<RunningDiff> {
  const revision = await context.store.currentRevision();
  const tree = await treeOf(context, await desiredOf(context, to.device, { revision }));
  const desired = treeText(inContentOrder(tree), as);
  const running = treeText((await versionTree(context, to)).tree, as);
  return { revision, to: versionView(to), ...unifiedDiff(desired.text, running.text) };
}
