/** Finds the operations and gaps of a change that may cut Tenure's own session. */
import { lineAt, stateOf } from "../../../codec/cli/predict/state.ts";
import type { CodedEffect } from "../../documents/plan-document.ts";
import { coded } from "../../../model/coded-text.ts";
import { type InstancePath, formatInstancePath } from "../../../model/path.ts";
import { PathIndex } from "../../../model/paths/path-index.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { AccessRules } from "../../device/profile/cli-access.ts";
import { findManagementPath } from "../../management-path.ts";
import { type Operation, pathsOf } from "../../operation.ts";
import { type Gap, linesText } from "../order/gaps.ts";
import {
  type PlacedLine,
  allLines,
  distinctLines,
  linesFrom,
  missingFrom,
  pathOf,
  shownLine,
} from "../placed-lines.ts";
import { withReferredLines } from "../references.ts";
import { CarrierRules } from "./carrier-rules.ts";
import { dependenciesOf } from "./dependencies.ts";
import { type SessionRoute, type TracedRoute, withoutLength } from "./session-route.ts";

export interface SessionRisk {
  /** The lines that are known to carry the session. */
  readonly carriers: readonly PlacedLine[];
  /** The changed lines that may cut it, and need the management option. */
  readonly changed: readonly InstancePath[];
  /** Set if a changed line may cut it. */
  readonly message?: string;
  /** The first changed line that may end it before the change is complete. */
  readonly cut?: InstancePath;
}

export const NO_RISK: SessionRisk = { carriers: [], changed: [] };

export function sessionRisk(rules: AccessRules, route: SessionRoute, before: DataTree, after: DataTree): SessionRisk {
  if (route.kind === "local") return NO_RISK;
  const present = new CarrierRules(rules, linesOf(before));
  const dependencies = dependenciesOf(route, present);
  if (dependencies.length === 0) return NO_RISK;
  const added = new CarrierRules(rules, missingFrom(before, linesOf(after)));
  const direct = dependencies.flatMap((each) => present.matching(each)).map(({ line }) => line);
  const threats = dependencies.flatMap((each) => added.matching(each)).filter(({ rule }) => rule.existing !== true);
  const followed = (tree: DataTree): readonly PlacedLine[] =>
    withReferredLines(tree, direct).filter((line) => !present.isHarmless(line));
  const carriers = followed(before);
  const lines = [
    ...missingFrom(after, carriers),
    ...threats.map(({ line }) => line),
    ...missingFrom(before, followed(after)),
  ];
  const changed = distinctLines(lines);
  const path = route.kind === "traced" ? routeText(route) : `has an unknown path (${route.reason})`;
  const isOnlyWarning = route.kind === "unknown" && route.mayBeLocal === true;
  return {
    carriers: route.kind === "traced" ? carriers : [],
    changed: isOnlyWarning ? [] : changed.map(pathOf),
    ...(changed.length > 0 && { message: `Tenure's session ${path}, and the plan changes ${linesText(changed)}` }),
  };
}

/** For a profile without access rules: the lines of an interface that have the session's address. */
export function addressRisk(tree: DataTree, address: string | undefined): SessionRisk {
  const { paths } = findManagementPath(tree, { address, user: "" }, { userLeafs: [], softReferences: [] });
  const state = stateOf(tree);
  const lines = paths.flatMap((path) => lineAt(state, path) ?? []).flatMap(linesFrom);
  const hasAddress = (line: PlacedLine): boolean =>
    shownLine(line)
      .split(" ")
      .some((word) => withoutLength(word) === address);
  return { carriers: lines.filter(hasAddress), changed: [] };
}

export function joinedRisks(...risks: readonly SessionRisk[]): SessionRisk {
  const messages = risks.flatMap(({ message }) => message ?? []);
  return {
    carriers: risks.flatMap(({ carriers }) => carriers),
    changed: risks.flatMap(({ changed }) => changed),
    ...(messages.length > 0 && { message: messages.join(". ") }),
  };
}

/** Its only value is the cut: the route depends on the worker, and the classes of the operations show the lines at risk. */
export function sessionEffects({ message, cut }: SessionRisk): readonly CodedEffect[] {
  if (message === undefined) return [];
  const values = cut === undefined ? [] : [formatInstancePath(cut)];
  return [{ kind: "session", ...coded("session-at-risk", values, message), operations: [] }];
}

export function withSessionImpact(operations: readonly Operation[], { changed }: SessionRisk): readonly Operation[] {
  if (changed.length === 0) return operations;
  const index = indexOf(changed);
  return operations.map((operation) =>
    pathsOf(operation).some((path) => index.overlaps(path)) ? { ...operation, impact: "management-path" } : operation,
  );
}

/** No option allows such a gap: the commands that end it could not arrive. */
export function sessionGaps(gaps: readonly Gap[], { carriers }: SessionRisk): readonly Gap[] {
  const ids = new Set(carriers.map(idOf));
  return gaps.filter(({ paths }) => paths.some((path) => ids.has(formatInstancePath(path))));
}

export function sessionGapProblem(gaps: readonly Gap[], risk: SessionRisk): string | undefined {
  const [gap] = sessionGaps(gaps, risk);
  if (gap === undefined) return undefined;
  return `the change would cut Tenure's session before it is complete: ${gap.message}. Split the plan: first move the session to another port, route or peer, then make this change, then move it back`;
}

/** Adds the first command that may end the session: one that interrupts a path, with a line that is a risk. */
export function withCutNamed(risk: SessionRisk, cuts: readonly Gap[]): SessionRisk {
  const index = indexOf(risk.changed);
  const cut = cuts.find(({ cause }) => index.overlaps(cause));
  if (cut === undefined || risk.message === undefined) return risk;
  const message = `${risk.message}. The session may end before the change is complete: ${cut.message}`;
  return { ...risk, message, cut: cut.cause };
}

export function linesOf(tree: DataTree): readonly PlacedLine[] {
  return allLines(stateOf(tree).top.pattern, tree.roots);
}

function idOf(line: PlacedLine): string {
  return formatInstancePath(pathOf(line));
}

function indexOf(paths: readonly InstancePath[]): PathIndex<true> {
  const index = new PathIndex<true>();
  for (const path of paths) index.add(path, true);
  return index;
}

function routeText({ source, routes }: TracedRoute): string {
  const ways = routes
    .filter(({ address }) => address === source)
    .map(({ ports, protocol, prefix }) => `${ports.join(" and ")} (${protocol} route ${prefix})`);
  return `from ${source} returns through ${ways.join(" or ")}`;
}
