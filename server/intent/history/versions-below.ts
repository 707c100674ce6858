/** The versions of each node that is, or has been, below a path. */
import type { NodeVersion } from "../../../graph/baseline/column.ts";
import type { ItemVersion } from "../../../graph/reads.ts";
import { isInSubtree } from "../../../model/path.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import { dialectRevisions } from "../../inventory/dialects/dialect-revisions.ts";
import { lineHistory } from "../../inventory/dialects/line-history.ts";
import type { RequestContext } from "../../inventory/request-context.ts";

interface NodeVersions {
  readonly path: string;
  readonly versions: readonly ItemVersion[];
}

export async function versionsBelow(
  context: RequestContext,
  device: string,
  roots: readonly string[],
): Promise<readonly NodeVersions[]> {
  const { store } = context;
  const isBelow = (path: string): boolean => !roots.includes(path) && roots.some((root) => isInSubtree(path, root));
  let newest: readonly NodeVersion[] = [];
  await store.visitVersions({ devices: [device], schemaPaths: undefined }, {}, (_, versions) => {
    newest = versions.filter(({ path }) => isBelow(path));
  });
  const desired = await store.desiredDevice(device);
  const imported = (await store.moduleSets(device)).at(-1)?.from;
  const moves = new Set((await dialectRevisions(store, device)).map(({ revision }) => revision));
  const nodes: NodeVersions[] = [];
  for (const { path, from, form } of newest) {
    await breathe();
    // A new dialect gave this line another path, which has its history.
    if (form === undefined && moves.has(from)) continue;
    // Most nodes have not changed since the first import, and need no walk through their versions.
    if (form !== undefined && from === imported)
      nodes.push({ path, versions: [{ kind: "present", from, until: undefined, ...form }] });
    else
      nodes.push({
        path,
        versions: await (desired ? lineHistory(context, desired, path) : store.history(device, path)),
      });
  }
  return nodes;
}
