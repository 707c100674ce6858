/**
 * Orders the commands between two configurations, in rounds. A round compares the predicted configuration with the goal,
 * and makes each edit that need not wait, that the device would accept and that does no harm. If it makes none, a remedy follows.
 *
 * To append `route-map OUT permit 30` with a `match` line to a map in use:
 * 1. The entry would pass every route, and the `match` needs the entry. The remedy creates `route-map OUT deny 30`.
 * 2. The action is still harmful, but the `match` is not.
 * 3. The action is now safe.
 *
 * An edit that would interrupt a kept path follows the edits that give the path another way. A path is abandoned only when
 * nothing else is left to do. A search then looks for an order that keeps it after all.
 */
import { type CliState, lineAt, stateOf, treeOf } from "../../../codec/cli/predict/state.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { formatInstancePath, isAtOrBelow } from "../../../model/path.ts";
import { type DataNode, NO_CHILDREN, childrenOf, findNode } from "../../../model/tree.ts";
import { withIdleOrdersAsShown } from "../idle-orders.ts";
import { type LineEdit, lineEdits } from "../line-edits.ts";
import type { PlacedLine } from "../placed-lines.ts";
import { TooComplexError } from "../../filters/diagrams.ts";
import { RoundEdits, pathsToAbandon } from "./cut-rules.ts";
import { createHeld } from "./detours.ts";
import { negateInitialLines } from "./initial-lines.ts";
import { isDone, makeEdit } from "./make-edit.ts";
import { inPreferredOrder } from "./preferred-order.ts";
import { REMEDIES, type Remedy } from "./remedies.ts";
import { rewriteForgottenLines } from "./rewrite-lines.ts";
import { type Obstacle, Script, type Task } from "./script.ts";
import { searchOrder } from "./search-order.ts";
import { unreleasedSubnets } from "./subnet-rules.ts";
import { whyUnreachable } from "./unreachable.ts";
import { type Progress, waitsAmong } from "./wait-rules.ts";
import { Waits } from "./waits.ts";
import { type KeptPath, WEIGHT } from "../access/paths/kept-path.ts";

export interface Scheduled {
  readonly script: Script;
  /** The edits that could not be made. */
  readonly stuck: Stuck;
}

export type Stuck = ReadonlyMap<LineEdit, Obstacle>;

/** A line that keeps returning contradicts another one. */
const MAX_WRITES = 6;
const MAX_REMEDIES = 2;
/** One remedy often frees other edits, but costs a round. When those rounds have tried this many edits, all get it at once. */
const MAX_RETRIED_EDITS = 400;
const SEARCH_LIMIT = "the change is too large to search for an order that avoids this";

interface Round {
  readonly waits: Waits;
  readonly stuck: Map<LineEdit, Obstacle>;
  readonly edits: RoundEdits;
}

export function schedule(given: Task): Scheduled {
  const task = { ...given, after: withIdleOrdersAsShown(given.after, given.before) };
  try {
    return keepingPaths(task, true);
  } catch (error) {
    if (!(error instanceof TooComplexError)) throw error;
    return keepingPaths(task, false);
  }
}

function keepingPaths(task: Task, isExact: boolean): Scheduled {
  const greedy = withFewestGaps(task, isExact);
  const { cuts, gaps } = greedy.script;
  if (cuts.length === 0 || greedy.stuck.size > 0) return greedy;
  const result = searchOrder(new Script(task, isExact));
  if (result.kind === "limit")
    for (const [at, cut] of cuts.entries()) cuts[at] = { ...cut, message: `${cut.message} (${SEARCH_LIMIT})` };
  if (result.kind !== "found") return greedy;
  const searched = new Scheduler(task, isExact).run(result.first);
  const { script, stuck } = searched;
  return stuck.size === 0 && script.cuts.length === 0 && script.gaps.length <= gaps.length ? searched : greedy;
}

/**
 * Keeping an old neighbor until the end can hold back a policy, which then needs its peer shut down. An outage that is
 * certain is worse than the early end of a path that is only one of several.
 */
function withFewestGaps(task: Task, isExact: boolean): Scheduled {
  const careful = new Scheduler(task, isExact).run();
  const { gaps, keeper } = careful.script;
  if (gaps.length === 0 || !keeper.paths.some(isOneOfSeveral)) return careful;
  const scheduler = new Scheduler(task, isExact);
  scheduler.script.keeper.abandon(scheduler.script.keeper.paths.filter(isOneOfSeveral));
  const direct = scheduler.run();
  return direct.stuck.size === 0 && direct.script.gaps.length < gaps.length ? direct : careful;
}

function isOneOfSeveral({ weight }: KeptPath): boolean {
  return weight === WEIGHT.oneOfSeveral;
}

class Scheduler implements Progress {
  readonly script: Script;
  readonly goal: CliState;
  readonly copied = new Set<string>();
  readonly #negated = new Set<DataNode>();
  readonly #writes = new Map<string, number>();
  readonly #remedied = new Map<Remedy, Map<string, number>>();

  constructor(task: Task, isExact: boolean) {
    this.script = new Script(task, isExact);
    this.goal = stateOf(task.after);
  }

  /** The `first` edits are made in their order, and wait for nothing. */
  run(first: readonly LineEdit[] = []): Scheduled {
    const { script } = this;
    const { dialect, after } = script.task;
    for (const edit of first) this.#makeAll([edit], new Waits());
    for (;;) {
      const sides = { above: [], pattern: dialect.root, before: treeOf(script.state).roots, after: after.roots };
      const edits = inPreferredOrder(script, lineEdits(sides));
      const waits = waitsAmong(this, edits);
      const stuck = this.#makeAll(edits, waits);
      if (stuck.size < edits.length) this.#retryFilters(stuck, waits);
      else if (!this.#remedy(stuck, waits) && !script.keeper.abandon(pathsToAbandon(stuck, waits))) {
        rewriteForgottenLines(script);
        script.add({ blocks: [], lines: [] });
        return { script, stuck };
      }
    }
  }

  #makeAll(edits: readonly LineEdit[], waits: Waits): Stuck {
    const round: Round = { waits, stuck: new Map(), edits: new RoundEdits(edits) };
    for (const edit of edits) if (this.#attempt(edit, round)?.kind === "cut") this.#bridge(edit, round);
    return round.stuck;
  }

  #attempt(edit: LineEdit, { waits, stuck, edits }: Round): Obstacle | undefined {
    const obstacle = isDone(this.script.state, edit) ? undefined : this.#make(edit, waits);
    if (obstacle === undefined) {
      waits.made(edit);
      stuck.delete(edit);
    } else stuck.set(edit, obstacle);
    if (obstacle?.kind === "cut") for (const follower of edits.followersOf(edit)) waits.follows(follower, edit);
    negateInitialLines(this.script, edit, this.#negated);
    return obstacle;
  }

  /** Only the edits that the paths need overtake this one. Others may depend on it, as `router ospf` does on `ip routing`. */
  #bridge(edit: LineEdit, round: Round): void {
    for (let obstacle = round.stuck.get(edit); obstacle?.kind === "cut"; obstacle = this.#attempt(edit, round)) {
      const start = this.script.commands.length;
      const bridges = round.edits.bridgesOf(obstacle.interruptions).filter((other) => other !== edit);
      for (const bridge of bridges) this.#attempt(bridge, round);
      if (this.script.commands.length === start) return;
    }
  }

  #make(edit: LineEdit, waits: Waits): Obstacle | undefined {
    const writes = this.#writes.get(edit.id) ?? 0;
    if (writes >= MAX_WRITES) return { kind: "impossible", reason: this.#conflictOf(edit) };
    const reason = whyUnreachable(this.script.task, this.goal, edit);
    if (reason !== undefined) return { kind: "impossible", reason };
    if (waits.awaitedBy(edit) !== undefined) return { kind: "waits" };
    const start = this.script.commands.length;
    const obstacle = makeEdit(this.script, edit);
    if (obstacle !== undefined) return obstacle;
    this.#writes.set(edit.id, writes + 1);
    this.#rewriteErased(start);
    return undefined;
  }

  #conflictOf({ id }: LineEdit): string {
    const other = [...this.script.commands]
      .reverse()
      .find(({ changes }) => changes.some(({ path }) => isAtOrBelow(id, formatInstancePath(path))));
    return `${JSON.stringify(other?.shown ?? "")} would undo that; the device cannot have both, so change one of the two lines`;
  }

  /** When each entry of a list waits for the next one, going backwards saves a round for each. */
  #retryFilters(stuck: Stuck, waits: Waits): void {
    const entries = [...stuck.keys()].filter((edit) => this.script.reader.read(edit)?.part?.role === "entry");
    this.#makeAll(entries.reverse(), waits);
  }

  /** Closes a gap at once, instead of in the next round. */
  #rewriteErased(start: number): void {
    const { script } = this;
    const { dialect, after } = script.task;
    const erased = script.commands
      .slice(start)
      .flatMap(({ changes }) => (script.lostBy(changes).length > 0 ? changes : []));
    const edits = erased.flatMap(({ action, path }) => {
      const node = findNode(after, path);
      const above = lineAt(this.goal, path)?.above;
      if (action === "set" || node === undefined || above === undefined) return [];
      return lineEdits({
        above,
        pattern: above.at(-1)?.pattern ?? dialect.root,
        before: NO_CHILDREN,
        after: childrenOf([node]),
      });
    });
    const ready = edits.filter((edit) => unreleasedSubnets(script, edit).length === 0);
    for (const edit of ready.sort(byPatterns))
      if (makeEdit(script, edit)?.kind === "harm") createHeld(script, edit, []);
  }

  /** An edit that depends on an impossible one gets no remedy, and no gap is opened in a policy that cannot be completed. */
  #remedy(stuck: Stuck, waits: Waits): boolean {
    const edits = [...stuck.keys()];
    const impossible = edits.filter((edit) => stuck.get(edit)?.kind === "impossible");
    // The device may refuse a line because the impossible one is missing.
    const refused = impossible.length === 0 ? [] : edits.filter((edit) => lacksPrerequisite(stuck.get(edit)));
    const cut = edits.filter((edit) => stuck.get(edit)?.kind === "cut");
    const withheld = waits.withDependents([...impossible, ...refused, ...cut]);
    const { reader, task, keeper } = this.script;
    const isPolicy = (line: PlacedLine): boolean => reader.read(line) !== undefined;
    const lacksDetour = task.refused.some(
      ({ text, changes }) => text === reader.source.peers?.holdNew || changes.some(isPolicy),
    );
    const free = edits.filter((edit) => waits.awaitedBy(edit) === undefined);
    const candidates = [...free, ...waits.innermostFirst(edits)].filter((edit) => !withheld.has(edit));
    const forGaps =
      lacksDetour || impossible.some(isPolicy) ? candidates.filter((edit) => !isPolicy(edit)) : candidates;
    keeper.objections.clear();
    // A remedy that fails only for the sake of a path is still better than the later ones.
    return REMEDIES.some(
      (remedy) =>
        this.#apply(remedy, remedy.opensGap ? forGaps : candidates, stuck) || keeper.abandon(keeper.objections),
    );
  }

  #apply(remedy: Remedy, edits: readonly LineEdit[], stuck: Stuck): boolean {
    const { script } = this;
    const first = script.commands.length;
    const remedied = getOrCreate(this.#remedied, remedy, () => new Map());
    for (const edit of edits) {
      const obstacle = stuck.get(edit);
      const count = remedied.get(edit.id) ?? 0;
      if (obstacle === undefined || !remedy.against.includes(obstacle.kind) || count >= MAX_REMEDIES) continue;
      const start = script.commands.length;
      if (isDone(script.state, edit) || !remedy.apply(this, edit, obstacle)) continue;
      remedied.set(edit.id, count + 1);
      this.#rewriteErased(start);
      negateInitialLines(script, edit, this.#negated);
      if (remedied.size * stuck.size <= MAX_RETRIED_EDITS) break;
    }
    return script.commands.length > first;
  }
}

function lacksPrerequisite(obstacle: Obstacle | undefined): boolean {
  return obstacle?.kind === "refused" && obstacle.blockers.length === 0;
}

function byPatterns(a: LineEdit, b: LineEdit): number {
  const others = [...b.above, b];
  const differences = [...a.above, a].map(({ pattern }, at) => pattern.rank - (others[at]?.pattern.rank ?? -1));
  return differences.find((each) => each !== 0) ?? a.above.length - b.above.length;
}
