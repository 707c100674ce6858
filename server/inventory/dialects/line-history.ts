/** The versions of a node of a CLI device, also from before the dialect that gave it its path. */
import { UNMATCHED, idOf } from "../../../codec/cli/pattern.ts";
import type { ItemVersion } from "../../../graph/reads.ts";
import { itemsEqual } from "../../../model/item.ts";
import { isInSubtree, subtreeRoots } from "../../../model/path.ts";
import type { DesiredDevice, DesiredItem } from "../../../services/desired-state.ts";
import { dialectRevisions } from "./dialect-revisions.ts";
import type { DialectContext } from "./present-modules.ts";
import { inDialect } from "./translate.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { patternPath } from "../../../services/dialects/text-paths.ts";

/** Newest first, as `store.history`. A change of dialect is no version. `path` is in the device's present dialect. */
export async function lineHistory(
  context: DialectContext,
  now: DesiredDevice,
  path: string,
): Promise<readonly ItemVersion[]> {
  const { store } = context;
  const stored = await store.history(now.device, path);
  const moves = (await dialectRevisions(store, now.device)).map(({ revision }) => revision);
  const [last] = moves;
  const starts = stored.flatMap((each) => (each.kind === "pruned" ? [] : each.from));
  const hasKeptPath = starts.some((from) => from < Math.min(...moves)) && !starts.some((from) => moves.includes(from));
  if (last === undefined || hasKeptPath) return stored;

  const pruned = (await store.prunedAt())?.revision ?? 0;
  const written = (await store.writesOfColumns("all")).get(now.device) ?? [];
  const revisions = [pruned, ...written.filter((each) => each > pruned && each < last)].sort((a, b) => a - b);
  const earlier: Exclude<ItemVersion, { readonly kind: "pruned" }>[] = [];
  let previous: DesiredItem | undefined;
  for (const revision of revisions) {
    const then = await store.desiredDevice(now.device, { revision });
    const node = then && (await inDialect(context, linesNear(then, now, path), now.moduleSet)).items.get(path);
    const span = { from: revision === pruned ? (node?.since ?? revision) : revision, until: undefined };
    if (!isSame(previous, node))
      earlier.unshift(node ? { kind: "present", ...node, ...span } : { kind: "deleted", ...span });
    previous = node;
  }
  const later = stored.flatMap((each) => (each.kind === "pruned" || each.from <= last ? [] : each));
  const versions = [...later, ...earlier].map((each, at, all) => ({ ...each, until: all[at - 1]?.from }));
  if (versions.length === 0) return stored;
  return pruned === 0 ? versions : [...versions, { kind: "pruned", until: versions.at(-1)?.from ?? pruned }];
}

/** As `store.evidence`, with that of the lines which the node has replaced. */
export async function lineEvidence(
  { store, schemaOf }: DialectContext,
  device: string,
  path: string,
): ReturnType<GraphStore["evidence"]> {
  const [last] = await dialectRevisions(store, device);
  if (last === undefined) return store.evidence(device, path);
  const schema = await schemaOf(last.to);
  return (await store.evidence(device)).filter((each) => each.path === path || patternPath(schema, each.path) === path);
}

/** Leaves out the other top-level blocks that kept their paths, because translating costs by size. */
function linesNear(then: DesiredDevice, now: DesiredDevice, path: string): DesiredDevice {
  const near = [...then.items].filter(([each]) => {
    const top =
      subtreeRoots(each)
        .filter((root) => then.items.has(root))
        .at(-1) ?? each;
    return (
      !top.endsWith("]") || isInSubtree(path, top) || isInSubtree(top, `/${idOf(UNMATCHED)}`) || !now.items.has(top)
    );
  });
  return { ...then, items: new Map(near), links: [] };
}

function isSame(a: DesiredItem | undefined, b: DesiredItem | undefined): boolean {
  return a === undefined || b === undefined ? a === b : itemsEqual(a.item, b.item);
}
