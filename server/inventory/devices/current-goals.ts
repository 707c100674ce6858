/**
 * The goal of each device by the revision that wrote it, so that asking for it neither loads nor renders the desired
 * configuration. Holds digests only.
 */
import { isDeepStrictEqual } from "node:util";
import { LRUCache } from "lru-cache";
import type { RevisionView } from "../../../graph/reads/revision-reads.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { CurrentGoal, GoalNotes } from "./goal-notes.ts";
import { cacheEntries } from "../../../runtime/cache-budget.ts";

interface Entry {
  readonly current: CurrentGoal;
  /** No revision after `written` and up to this one wrote the device. */
  readonly until: number;
  /** The goals that revision bodies would make of the current one, newest first. */
  readonly proposed: readonly { readonly body: string; readonly goal: string }[];
}

const MAX_DEVICES = cacheEntries("currentGoals", 1000);
const MAX_PROPOSED = 4;
/** Searching more revisions than this is not worth it. */
const MAX_REVISIONS = 100;

export class CurrentGoals {
  /** The rare devices with items that do not round-trip through their goal, such as a value of a later member of a union. */
  readonly inexact: Set<string> = new Set();
  readonly #store: GraphStore;
  readonly #notes: GoalNotes | undefined;
  readonly #entries = new LRUCache<string, Entry>({ max: MAX_DEVICES });
  /** All devices of a plan ask for the same range. */
  #range: { readonly from: number; readonly to: number; readonly views: readonly RevisionView[] } | undefined;

  constructor(store: GraphStore, notes: GoalNotes | undefined) {
    this.#notes = notes;
    this.#store = store;
  }

  async get(device: string): Promise<CurrentGoal | undefined> {
    const entry = this.#entries.get(device) ?? (await this.#recall(device));
    if (entry === undefined) return undefined;
    const written = await this.#store.newestRevision({ kind: "device", id: device });
    if (written === entry.current.written) return entry.current;
    const goal = await this.#committedGoal(device, entry, written);
    if (goal === undefined) return undefined;
    const current = { written, moduleSet: entry.current.moduleSet, goal };
    if (this.#entries.get(device) === entry) await this.set(device, current, written);
    return current;
  }

  /** `until` is a revision at which `current` still held. */
  async set(device: string, current: CurrentGoal, until: number): Promise<void> {
    const entry = this.#entries.get(device);
    const same = entry?.current.written === current.written ? entry : undefined;
    const merged = { ...same?.current, ...current };
    this.#entries.set(device, {
      current: merged,
      until: Math.max(until, same?.until ?? 0),
      proposed: same?.proposed ?? [],
    });
    // Only rendering finds that a goal is inexact, so the next server must render it too.
    if (this.inexact.has(device) || isDeepStrictEqual(merged, same?.current)) return;
    await this.#notes?.write(device, merged);
  }

  /** Notes the goal that the device has if `body` is the next to write it after revision `written`. */
  propose(device: string, written: number, proposal: Entry["proposed"][number]): void {
    const entry = this.#entries.get(device);
    if (entry?.current.written !== written) return;
    this.#entries.set(device, { ...entry, proposed: [proposal, ...entry.proposed].slice(0, MAX_PROPOSED) });
  }

  async #recall(device: string): Promise<Entry | undefined> {
    if (this.#notes === undefined) return undefined;
    const written = await this.#store.newestRevision({ kind: "device", id: device });
    const current = await this.#notes.read(device, written);
    if (current !== undefined && !this.#entries.has(device))
      this.#entries.set(device, { current, until: written, proposed: [] });
    return this.#entries.get(device);
  }

  async #committedGoal(device: string, { until, proposed }: Entry, written: number): Promise<string | undefined> {
    if (proposed.length === 0 || written <= until || written - until > MAX_REVISIONS) return undefined;
    const views = await this.#revisions(until + 1, written);
    const own = views.filter(({ devices }) => devices.includes(device));
    if (views.length !== written - until || own.length !== 1) return undefined;
    return proposed.find(({ body }) => body === own[0]?.body)?.goal;
  }

  async #revisions(from: number, to: number): Promise<readonly RevisionView[]> {
    if (this.#range?.from === from && this.#range.to === to) return this.#range.views;
    const views = await this.#store.revisions({ from, to }).catch((error: unknown) => {
      if (isStoreError(error, "pruned")) return [];
      throw error;
    });
    this.#range = { from, to, views };
    return views;
  }
}
