/** Plans one device: ordered operations with their causes and impact, the expected state, and findings. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { formatInstancePath, isWithin } from "../../model/path.ts";
import type { Steps } from "../../model/steps.ts";
import type { DataTree } from "../../model/tree.ts";
import type { ValidationFinding } from "../../model/validation/finding.ts";
import { withExemptions } from "../../model/validation/policy.ts";
import { ensureValidated } from "../../model/validation/revalidate.ts";
import { attributeOperations } from "../attribute.ts";
import { applyOperations } from "../compare/apply-operations.ts";
import { WhenRules } from "../compare/when-rules.ts";
import { type Comparison, compareGoal } from "../device/compare-device.ts";
import { DesiredScope } from "../device/scope/desired-scope.ts";
import { withoutImportedState } from "../device/imported-state.ts";
import { endangeredNodes } from "../device/scope/unmanaged-guard.ts";
import type { CodedEffect } from "../documents/plan-document.ts";
import type { AcceptedDrift } from "../drift.ts";
import type { FilterChange, RoutingChange } from "../filters/filter-change.ts";
import type { Finding } from "../finding.ts";
import { classifyOperations } from "../impact.ts";
import { type Operation, impliedDeletes } from "../operation.ts";
import type { Dependency } from "../order/dependencies.ts";
import { orderOperations } from "../order/order.ts";
import {
  type EarlierGoal,
  earlierGoal,
  isUnexplained,
  tellOwnChange,
  tellRecorded,
  tellUndone,
  tellUnsent,
} from "../recorded.ts";
import { findingsNewTo, judgeChange, refusedBy, validationFindings } from "../validation-findings.ts";
import { overlapsAny, sectionEffects } from "./effects.ts";
import { type Management, managementOf } from "./management-access.ts";
import type { PlanningInput } from "./planning-input.ts";
import { readFindings, unmanagedDeletes, unmanagedExclusions, unmanagedWrites } from "./scope-checks.ts";
import { unsentWrites } from "./unsent-writes.ts";
import { type Planning, wantedOperations } from "./wanted-operations.ts";
import { type Corrections, withoutUnwritable } from "../cli/left-out/leave-out.ts";

export interface DevicePlan extends Comparison {
  /** The running configuration after the operations. */
  readonly expected: DataTree;
  readonly effects: readonly CodedEffect[];
  /** Absent if the change was not read. */
  readonly routing?: readonly RoutingChange[] | undefined;
  readonly filters?: readonly FilterChange[] | undefined;
  /** Set if the plan accepts drift. */
  readonly accepted: AcceptedDrift | undefined;
  /** Violations for which the validation policy refuses the plan. */
  readonly violations: readonly ValidationFinding[];
  /** Requested nodes that cannot be sent, and unmanaged nodes deleted without permission. Such a plan must not be offered. */
  readonly scopeErrors: readonly Diagnostic[];
}

export function* planDevice(input: PlanningInput): Steps<DevicePlan> {
  const { observed, profile } = input;
  const planning = prepare(input);
  // It is needed at the end anyway. Done now, it spares each search for false conditions a walk of the whole tree.
  ensureValidated(observed.tree);
  yield;
  const { accepted, ...all } = wantedOperations(planning);
  const { restores, leavesOut: barred } = input;
  const wanted: Corrections = barred
    ? withoutUnwritable(observed.tree, all, { restores, roles: profile.roles, barred })
    : all;
  yield;
  const first = order(planning, wanted.operations);
  const expected = applyOperations(observed.tree, first.operations);
  yield;
  const meaning = first.operations.length === 0 ? undefined : input.readChange?.(observed.tree, expected);
  yield;
  // Only the expected configuration shows which resources use a new object.
  const dependencies = first.operations.length > 1 ? (meaning?.dependencies() ?? []) : [];
  const ordered = dependencies.length === 0 ? first : order(planning, wanted.operations, dependencies);
  const { operations, findings } = yield* attribute(planning, wanted, ordered);
  yield;
  const endangered = endangeredNodes(
    { planned: observed.tree, expected, operations },
    observed.unmanaged ?? [],
    input.protocol,
  );
  const management: Management =
    operations.length === 0
      ? { access: input.access, paths: [], findings: [] }
      : managementOf(input, expected, operations);
  yield;
  const validation = validate(planning, expected, accepted);
  yield;
  const uncomputed = accepted === undefined ? (meaning?.uncomputed(operations) ?? []) : [];
  return {
    operations: classifyOperations(operations, {
      managementPaths: [
        ...management.paths,
        ...(meaning?.managementPaths(management.access, management.paths, overlapsAny(operations)) ?? []),
      ],
      newPeers: meaning?.filters.newPeers,
      sessionReset: new Set(profile.quirks.sessionReset),
      wholeDevice: new Set(profile.quirks.wholeDevice),
    }),
    findings: [
      ...findings,
      ...validation.findings,
      ...management.findings,
      ...planning.scope.findings(accepted?.goal ?? input.goalAfter, new Set(endangered.keys())),
      ...readFindings(input),
    ],
    expected,
    effects: [
      ...(meaning === undefined ? [] : sectionEffects(meaning, operations)),
      ...(wanted.skipped ?? []),
      ...uncomputed,
    ],
    routing: meaning?.filters.routing,
    filters: meaning?.filters.filters,
    accepted,
    violations: validation.violations,
    scopeErrors: [
      ...unmanagedWrites(input, planning.scope),
      ...unmanagedExclusions(input, planning.scope),
      ...unsentWrites(input, { operations, findings }),
      ...unmanagedDeletes(endangered, input.allowDeleteUnmanaged, expected.schema),
    ],
  };
}

function prepare(input: PlanningInput): Planning {
  const { observed, profile, device } = input;
  const scope = new DesiredScope(profile, observed.unmanaged ?? [], [input.goalBefore, input.goalAfter]);
  const goalBefore = managedPart({ input, scope }, input.goalBefore);
  // Naming a version decides for its secrets, as naming their paths does.
  const isVersion = input.restores !== undefined && input.direction === "change";
  const secrets = isVersion ? device.memory.secrets.map(({ path }) => path) : [];
  return {
    input,
    scope,
    goalBefore,
    goalAfter: input.goalAfter === input.goalBefore ? goalBefore : managedPart({ input, scope }, input.goalAfter),
    goalNow: input.goalNow && managedPart({ input, scope }, input.goalNow),
    whens: new WhenRules(observed.tree, withExemptions(input.policy, profile.quirks.exemptions)),
    options: {
      defaultsMode: observed.basicMode,
      device,
      decided: [...input.paths.map(formatInstancePath), ...secrets],
    },
  };
}

function managedPart({ input, scope }: Pick<Planning, "input" | "scope">, goal: DataTree): DataTree {
  const { protocol, goalBefore: stored, observed } = input;
  return withoutImportedState(input.seal(scope.index.prune(goal)), { protocol, stored, running: observed.tree });
}

function order(
  { input, whens }: Planning,
  operations: readonly Operation[],
  dependencies: readonly Dependency[] = [],
): Comparison {
  const observed = input.observed.tree;
  const { softReferences } = input.profile.quirks;
  const ordered = orderOperations(observed.schema, operations, { observed, softReferences, dependencies });
  return { ...ordered, operations: whens.withDeletes(ordered.operations) };
}

function* attribute(planning: Planning, wanted: Comparison, ordered: Comparison): Steps<Comparison> {
  const { input, options } = planning;
  const observed = input.observed.tree;
  const otherwise = (input.includeDrift ? undefined : input.cause) ?? { kind: "drift" };
  let operations = attributeOperations(ordered.operations, input.attributions, otherwise);
  yield;
  let { findings } = wanted;
  const compared = (since: number, goal: () => DataTree): EarlierGoal =>
    earlierGoal(observed.schema, since, compareGoal(managedPart(planning, goal()), observed, options));
  const hasDifferences = operations.length > 0 || findings.some(isUnexplained);
  const earlier = input.earlier && hasDifferences ? compared(input.earlier.since, input.earlier.goal) : undefined;
  if (earlier !== undefined && input.direction !== "change") {
    operations = tellRecorded(operations, earlier);
    findings = tellUndone(observed.schema, findings, earlier);
  }
  findings = withoutGone(findings, operations);
  if (earlier !== undefined) findings = tellUnsent(observed.schema, findings, earlier);
  for (const { undoes, matches, differs } of input.ownChanges ?? []) {
    if (!findings.some(isUnexplained)) break;
    yield;
    findings = tellOwnChange(
      observed.schema,
      findings,
      compared(undoes, matches),
      differs && compared(undoes, differs),
    );
  }
  return { operations, findings: [...findings, ...ordered.findings] };
}

function validate(
  planning: Planning,
  expected: DataTree,
  accepted: AcceptedDrift | undefined,
): Pick<DevicePlan, "findings" | "violations"> {
  const { observed, policy, profile, direction, paths } = planning.input;
  const [from, becomes, to] =
    accepted === undefined
      ? [observed.tree, expected, planning.goalAfter]
      : [planning.goalBefore, managedPart(planning, accepted.goal), observed.tree];
  const judged = judgeChange(from, becomes, withExemptions(policy, profile.quirks.exemptions));
  const findings = validationFindings(judged, policy);
  // A drift plan for a whole device ends in a state that one side already has. A narrowed one may create a new state.
  if (policy === undefined || (direction !== "change" && paths.length === 0)) return { findings, violations: [] };
  return { findings, violations: direction === "change" ? refusedBy(judged) : findingsNewTo(to, refusedBy(judged)) };
}

/** Drift that goes by itself because of an operation is no drift that is left. */
function withoutGone(findings: readonly Finding[], operations: readonly Operation[]): readonly Finding[] {
  const gone = new Set(operations.flatMap(impliedDeletes).map(({ path }) => formatInstancePath(path)));
  if (gone.size === 0) return findings;
  return findings.map((each) =>
    each.kind === "drift" && each.op === "delete" && isWithin(each.path, gone) ? { ...each, scope: "touched" } : each,
  );
}
