/** Adds owners and the last change to the matches of one page. */
import type { QueryRow } from "../../../contract/api/queries/views.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { appendTo, getOrCreate } from "../../../model/grouped.ts";
import { parentPathText } from "../../../model/path.ts";
import { compareNatural } from "../../../model/natural-order.ts";
import type { Match } from "../../../analysis/query/matches.ts";
import { unionOf } from "../../../analysis/query/schema-paths.ts";
import type { SchemaPaths } from "../../../analysis/query/subject.ts";
import { jsonValue, valueText } from "../../../analysis/query/value-text.ts";
import { revisionCommit, revisionPeople } from "../history/revision-people.ts";
import type { CacheContext } from "../../base/caches.ts";
import { breathe } from "../../../runtime/in-turns.ts";

const DEVICES_A_READ = 100;

/** No revision is known to have written a running value. */
export async function queryRows(
  context: CacheContext,
  { revision, isRunning }: { readonly revision: number; readonly isRunning: boolean },
  matches: readonly Match[],
): Promise<QueryRow[]> {
  const { store } = context;
  const owners = await ownersOf(store, revision, matches);
  const changes = await lastChanges(
    store,
    revision,
    matches.filter(({ node }) => !isRunning && node.since === undefined),
  );
  const described = new Map<number, Promise<QueryRow["changed"]>>();
  const rows: QueryRow[] = [];
  for (const match of matches) {
    const { path, value, isDefault, defaults, since = changes.get(match) } = match.node;
    rows.push({
      device: match.device.name,
      path,
      value: jsonValue(value),
      text: valueText(value),
      default: isDefault,
      defaults,
      owners: [...(owners.get(match) ?? [])].sort(compareNatural),
      changed:
        isRunning || since === undefined
          ? undefined
          : await getOrCreate(described, since, () => describe(context, since)),
    });
  }
  return rows;
}

async function describe(context: CacheContext, revision: number): Promise<QueryRow["changed"]> {
  const view = await context.store.revision(revision);
  return {
    revision,
    time: view?.time,
    actor: view?.actor,
    commit: revisionCommit(view),
    ...(await revisionPeople(context, view)),
  };
}

interface Placed {
  readonly device: { readonly id: string };
  readonly node: Pick<Match["node"], "subtrees">;
}

/** The services that own a node in the subtrees of each match. */
export async function ownersOf<Found extends Placed>(
  store: GraphStore,
  revision: number,
  matches: readonly Found[],
): Promise<ReadonlyMap<Found, ReadonlySet<string>>> {
  const index = new SubtreeIndex(matches);
  const owners = new Map<Found, Set<string>>();
  for (let start = 0; start < index.devices.length; start += DEVICES_A_READ) {
    const devices = index.devices.slice(start, start + DEVICES_A_READ);
    for (const [count, { service, device, path }] of (await store.ownersAt(devices, { revision })).entries()) {
      if (count % 5000 === 4999) await breathe();
      for (const match of index.containing(device, path)) getOrCreate(owners, match, () => new Set()).add(service);
    }
  }
  return owners;
}

/** A deletion counts, so a default has the revision that removed the configured value. */
async function lastChanges(
  store: GraphStore,
  revision: number,
  matches: readonly Match[],
): Promise<ReadonlyMap<Match, number>> {
  const changes = new Map<Match, number>();
  // The paths of several models together are soon too many, and then whole devices would be read.
  const parts = new Map<SchemaPaths, Match[]>();
  const union = unionOf(matches.map(({ node }) => node.schemaPaths));
  for (const match of matches) appendTo(parts, union === "all" ? match.node.schemaPaths : union, match);
  for (const [paths, part] of parts) {
    const index = new SubtreeIndex(part);
    const query = { devices: index.devices, schemaPaths: paths === "all" ? undefined : [...paths] };
    await store.visitVersions(query, { revision }, (device, versions) => {
      for (const { path, from, form } of versions)
        for (const match of index.containing(device, path))
          changes.set(match, Math.max(changes.get(match) ?? 0, form?.since ?? from));
    });
  }
  return changes;
}

class SubtreeIndex<Found extends Placed> {
  readonly devices: readonly string[];
  readonly #byDevice = new Map<string, Map<string, Found[]>>();

  constructor(matches: readonly Found[]) {
    for (const match of matches) {
      const byPath = getOrCreate(this.#byDevice, match.device.id, () => new Map());
      for (const path of match.node.subtrees) appendTo(byPath, path, match);
    }
    this.devices = [...this.#byDevice.keys()];
  }

  /** The matches that have the node in one of their subtrees. */
  *containing(device: string, path: string): Generator<Found> {
    const byPath = this.#byDevice.get(device);
    for (let at = path; byPath !== undefined && at !== "/"; at = parentPathText(at)) yield* byPath.get(at) ?? [];
  }
}
