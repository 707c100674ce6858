/**
 * Carries the keys of a grouping across a restart or prune, in a local file. The file is a cache: if it is missing,
 * damaged or from another build, the documents of the plans are read again.
 */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { digestOf } from "../../../../graph/canonical-json.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { getOrCreate } from "../../../../model/grouped.ts";
import { THIS_BUILD } from "../../../../runtime/build-id.ts";

export interface PlanKeys {
  readonly plan: string;
  /** See `stampOf`. */
  readonly stamp: string;
  readonly keys: readonly string[];
}

interface KeyFile {
  readonly lists: readonly (readonly string[])[];
  readonly rows: readonly (readonly [plan: string, stamp: string, list: number])[];
}

/** Identifies a plan's last transition. After a loss of records, the number alone can name another one. */
export function stampOf({ state, changed, latest }: PlanView): string {
  return `${state} ${changed} ${latest.time}`;
}

export async function loadKeys(store: GraphStore, grouping: string): Promise<readonly PlanKeys[]> {
  const text = await readFile(fileOf(store, grouping), "utf8").catch(() => "");
  const [checksum, json] = text.split("\n");
  if (json === undefined || checksum !== checksumOf(json)) return [];
  const { lists, rows } = JSON.parse(json) as KeyFile;
  return rows.map(([plan, stamp, list]) => ({ plan, stamp, keys: lists[list] ?? [] }));
}

/** An array of keys that several plans share is written once. */
export async function saveKeys(store: GraphStore, grouping: string, plans: readonly PlanKeys[]): Promise<void> {
  const lists = new Map<readonly string[], number>();
  const rows = plans.map(({ plan, stamp, keys }) => [plan, stamp, getOrCreate(lists, keys, () => lists.size)] as const);
  const json = JSON.stringify({ lists: [...lists.keys()], rows } satisfies KeyFile);
  const file = fileOf(store, grouping);
  try {
    await mkdir(dirname(file), { recursive: true, mode: 0o700 });
    await writeFile(file, `${checksumOf(json)}\n${json}\n`, { mode: 0o600 });
  } catch {
    // A full disk must not fail a read for the sake of a cache.
  }
}

function fileOf({ paths }: GraphStore, grouping: string): string {
  return join(paths.graph, "plan-keys", grouping);
}

function checksumOf(json: string): string {
  return digestOf(JSON.stringify(THIS_BUILD) + json);
}
