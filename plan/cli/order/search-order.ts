/**
 * The scheduler never takes a command back, and so may interrupt a path that another order keeps. This search backtracks.
 * It sends no temporary lines, and looks only for an order that keeps every path.
 *
 * A dead end names the lines that its interrupted paths have looked at. Only the edits of those lines change their places:
 * no other edit can restore the paths, and the preferred order hides dependencies.
 */
import { type CliState, stateOf, treeOf } from "../../../codec/cli/predict/state.ts";
import { pathEditTest } from "../access/paths/kept-paths.ts";
import { type LineEdit, lineEdits } from "../line-edits.ts";
import { RoundEdits } from "./cut-rules.ts";
import { makeEdit } from "./make-edit.ts";
import type { Interruption } from "./path-keeper.ts";
import { type TimedEdit, inPreferredOrder } from "./preferred-order.ts";
import type { Obstacle, Script } from "./script.ts";
import { whyUnreachable } from "./unreachable.ts";
import { waitsAmong } from "./wait-rules.ts";

export type SearchResult =
  /** The remaining edits concern no path. */
  { readonly kind: "found"; readonly first: readonly LineEdit[] } | { readonly kind: "none" | "limit" };

/** Counts, not times, so that a plan and its write get the same answer on any machine. */
const MAX_EDITS = 50;
const MAX_STATES = 100;

/** `script` has no commands yet, and is of no use afterwards. */
export function searchOrder(script: Script): SearchResult {
  return new Search(script).run();
}

class Search {
  readonly #script: Script;
  readonly #goal: CliState;
  readonly #concernsPath: (edit: LineEdit) => boolean;
  /** By the edits that were left. */
  readonly #deadEnds = new Map<string, readonly Interruption[]>();
  readonly #made: LineEdit[] = [];
  #isAtLimit = false;

  constructor(script: Script) {
    this.#script = script;
    this.#goal = stateOf(script.task.after);
    this.#concernsPath = pathEditTest(script.task.dialect, script.task.before);
  }

  run(): SearchResult {
    if (this.#complete() === undefined) return { kind: "found", first: this.#made };
    return { kind: this.#isAtLimit ? "limit" : "none" };
  }

  #complete(): Obstacle | undefined {
    const script = this.#script;
    const { dialect, after } = script.task;
    const sides = { above: [], pattern: dialect.root, before: treeOf(script.state).roots, after: after.roots };
    const edits = lineEdits(sides);
    if (!edits.some(this.#concernsPath)) return undefined;
    const key = edits.map(({ action, id }) => `${action} ${id}`).join("\n");
    const known = this.#deadEnds.get(key);
    if (known !== undefined) return { kind: "cut", interruptions: known };
    this.#isAtLimit ||= edits.length > MAX_EDITS || this.#deadEnds.size >= MAX_STATES;
    if (this.#isAtLimit) return { kind: "cut", interruptions: [] };
    this.#deadEnds.set(key, []);
    const interruptions = this.#tryEach(inPreferredOrder(script, edits));
    if (interruptions === undefined) return undefined;
    this.#deadEnds.set(key, interruptions);
    return { kind: "cut", interruptions };
  }

  /** Undefined if one of the edits starts a complete order. */
  #tryEach(edits: readonly TimedEdit[]): readonly Interruption[] | undefined {
    const round = new RoundEdits(edits);
    const free = this.#free(edits, round);
    const untried = new Set<LineEdit>(edits);
    const interruptions = new Set<Interruption>();
    let isBacktracking = false;
    const next = (): LineEdit | undefined => {
      const bridges = round.bridgesOf([...interruptions]).filter((edit) => untried.has(edit));
      const usual = [...bridges, ...(isBacktracking ? [] : untried)].find((edit) => free.has(edit));
      return usual ?? this.#openingAmong(bridges, edits, round);
    };
    for (let edit = next(); edit !== undefined && !this.#isAtLimit; edit = next()) {
      untried.delete(edit);
      const { isMade, obstacle } = this.#continueWith(edit);
      if (obstacle === undefined) return undefined;
      if (obstacle.kind !== "cut") continue;
      for (const each of obstacle.interruptions) interruptions.add(each);
      if (isMade && !round.bridgesOf(obstacle.interruptions).includes(edit)) break;
      isBacktracking ||= isMade;
    }
    return [...interruptions];
  }

  #free(edits: readonly TimedEdit[], round: RoundEdits, timed = edits): ReadonlySet<LineEdit> {
    const script = this.#script;
    const waits = waitsAmong({ script, goal: this.#goal, copied: new Set() }, timed);
    const waiting = timed.map((edit) => waits.awaitedBy(edit) !== undefined);
    const followers = new Set(edits.flatMap((edit) => round.followersOf(edit)));
    const ready = edits.filter((edit, at) => waiting[at] === false && !followers.has(edit));
    return new Set(ready.filter((edit) => whyUnreachable(script.task, this.#goal, edit) === undefined));
  }

  /** As a last resort, a port comes up or a trunk loses its list before the other lines of its block are there. */
  #openingAmong(bridges: readonly LineEdit[], edits: readonly TimedEdit[], round: RoundEdits): LineEdit | undefined {
    const openings = edits.filter((edit) => edit.late === "opens" && bridges.includes(edit));
    if (openings.length === 0) return undefined;
    const hastened = edits.map((edit) => (openings.includes(edit) ? { ...edit, late: undefined } : edit));
    const free = this.#free(edits, round, hastened);
    return openings.find((edit) => free.has(edit));
  }

  #continueWith(edit: LineEdit): { readonly isMade: boolean; readonly obstacle: Obstacle | undefined } {
    const start = this.#made.length;
    const rest = (): Obstacle | undefined => {
      this.#made.push(edit);
      return this.#complete();
    };
    const obstacle = this.#script.allOrNone([() => makeEdit(this.#script, edit), rest]);
    const isMade = this.#made.length > start;
    if (obstacle !== undefined) this.#made.length = start;
    return { isMade, obstacle };
  }
}
