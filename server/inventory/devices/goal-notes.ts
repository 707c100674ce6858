/**
 * Carries the digest of each device's goal across a restart, in one local file a device. The files are a cache: a note
 * that is missing, damaged or outdated only means that the goal is rendered again.
 */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { THIS_BUILD } from "../../../runtime/build-id.ts";

export interface CurrentGoal {
  /** The newest revision that wrote the device. */
  readonly written: number;
  readonly moduleSet: string;
  readonly goal: string;
  /** Absent: not known. */
  readonly owners?: { readonly document: string | undefined };
}

export class GoalNotes {
  readonly #store: GraphStore;
  readonly #folder: string;
  readonly #build: object;
  /** All devices of a plan ask for the same revision. */
  #last: { readonly revision: number; readonly identity: object | undefined } | undefined;

  constructor(store: GraphStore, build: object = THIS_BUILD) {
    this.#store = store;
    this.#folder = join(store.paths.graph, "goals");
    this.#build = build;
  }

  /** The goal that revision `written` gave the device. */
  async read(device: string, written: number): Promise<CurrentGoal | undefined> {
    const note = await readFile(this.#fileOf(device), "utf8").catch(() => "");
    const [checksum, json] = note.split("\n");
    if (json === undefined || checksum !== (await this.#checksum(device, written, json))) return undefined;
    return JSON.parse(json) as CurrentGoal;
  }

  async write(device: string, current: CurrentGoal): Promise<void> {
    const json = JSON.stringify(current);
    const note = `${await this.#checksum(device, current.written, json)}\n${json}\n`;
    try {
      await mkdir(this.#folder, { recursive: true, mode: 0o700 });
      await writeFile(this.#fileOf(device), note, { mode: 0o600 });
    } catch {
      // A full disk must not fail a plan for the sake of a cache.
    }
  }

  #fileOf(device: string): string {
    return join(this.#folder, digestOf(device));
  }

  /** Covers the build, because another one may render the same nodes differently. */
  async #checksum(device: string, written: number, json: string): Promise<string> {
    const revision = await this.#identityOf(written);
    return digestOf(canonicalJson({ build: this.#build, device, written, revision, json }));
  }

  /** After a restore or a loss of records, a number can name another revision. Its key, body and time then differ. */
  async #identityOf(revision: number): Promise<object | undefined> {
    if (this.#last?.revision === revision) return this.#last.identity;
    const identity = (await this.#store.revision(revision)) ?? (await this.#store.prunedAt());
    this.#last = { revision, identity };
    return identity;
  }
}
