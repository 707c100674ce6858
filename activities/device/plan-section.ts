/**
 * One device's section of a plan: what is wanted there against what was just observed, as ordered operations with their
 * causes, impact and findings. The goal comes rendered from the graph; the device process only compares.
 */
import { itemsOf } from "../../codec/items.ts";
import type { PlanTarget } from "../../contract/activities/observation.ts";
import type { OwnersDocument, ProposalDocument, WishDocument } from "../../contract/documents.ts";
import type { DevicePlanDirection } from "../../contract/plan-state.ts";
import type { PlanOptions } from "../../contract/workflows.ts";
import { parseGoal } from "../../goal/device-goal.ts";
import { parseCanonicalPath } from "../../model/values/canonical-value.ts";
import { type InstancePath, formatInstancePath, isWithin } from "../../model/path.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import type { Schema } from "../../model/schema.ts";
import { type DataTree, findNode } from "../../model/tree.ts";
import { applyOperations } from "../../plan/compare/apply-operations.ts";
import { type Attribution, attributeOperations } from "../../plan/attribute.ts";
import { type Comparison, type GoalOptions, compareGoal } from "../../plan/device/compare-device.ts";
import { type AcceptedDrift, type DriftRequest, acceptDrift, enforceDrift } from "../../plan/drift.ts";
import { type Finding, isUndecided } from "../../plan/finding.ts";
import { classifyOperations } from "../../plan/impact.ts";
import { type ManagementAccess, findManagementPath } from "../../plan/management-path.ts";
import { withoutReserved } from "../../plan/device/without-nodes.ts";
import { instancesAt } from "../../plan/narrow.ts";
import { type Operation, type OperationCause, impliedDeletes } from "../../plan/operation.ts";
import { orderOperations } from "../../plan/order/order.ts";
import { type EarlierGoal, tellRecorded, tellUndone } from "../../plan/recorded.ts";
import {
  type PlanSection,
  type SectionService,
  planSection,
  sectionDocument,
} from "../../plan/documents/plan-document.ts";
import { type DeviceChange, changeDrift, changeTarget } from "../../plan/target.ts";
import { findingsNewTo, judgeChange, refusedBy, validationFindings } from "../../plan/validation-findings.ts";
import { WhenRules } from "../../plan/compare/when-rules.ts";
import type { ConfigRead } from "../../providers/read.ts";
import type { Explanation } from "../../services/explanation.ts";
import type { DeviceKnowledge } from "../device-knowledge.ts";
import { type ReadDocument, must, readFormat } from "../documents.ts";
import { tellOwners } from "../owners.ts";
import { serviceLines } from "./service-lines.ts";
import { RefusedError } from "../to-application-failure.ts";
import { diagnosticsOf, readPolicyDocument, refuseFindings } from "../validation-policy.ts";

export interface SectionRequest {
  readonly target: PlanTarget;
  readonly direction: DevicePlanDirection;
  readonly options: PlanOptions;
  /** Drift plans only: what they are narrowed to. */
  readonly paths: readonly string[];
  readonly knowledge: DeviceKnowledge;
  readonly access: ManagementAccess;
  readonly observed: { readonly observation: string; readonly tree: DataTree; readonly read: ConfigRead };
  readonly read: ReadDocument;
}

export interface MadeSection {
  readonly operations: number;
  /** Findings that are for somebody to decide. */
  readonly undecided: number;
  /** Observation + operations. */
  readonly expected: DataTree;
  /** Only where the plan accepts drift: what desired state becomes. */
  readonly accepted?: AcceptedDrift;
  /** Those of the paths at which neither the device nor desired state has anything. */
  readonly emptyPaths: readonly string[];
  /** The section's canonical bytes, once the documents it names are stored. */
  readonly document: (digests: { readonly expectedState: string; readonly goalAfter: string }) => string;
}

export async function makeSection(request: SectionRequest): Promise<MadeSection> {
  const { target, observed, read } = request;
  const { profile, device } = request.knowledge;
  const { schema } = observed.tree;
  const decided = request.paths.map((path) => formatInstancePath(pathOf(schema, path)));
  const compareOptions: GoalOptions = { defaultsMode: observed.read.basicMode, device, decided };
  const [goalBefore, goalAfter] = await Promise.all([
    goalTree(read, schema, target.goalBefore),
    goalTree(read, schema, target.goalAfter),
  ]);
  const proposal =
    target.proposal === undefined
      ? undefined
      : await readFormat<ProposalDocument>(read, target.proposal, "tenure-proposal/1");
  const wish =
    target.wish === undefined ? undefined : await readFormat<WishDocument>(read, target.wish, "tenure-wish/1");
  const policy = await readPolicyDocument(read, target.validationPolicy);
  const whens = new WhenRules(observed.tree, policy);
  const raw = wantedOperations(request, { goalBefore, goalAfter, wish, whens }, compareOptions);
  const { softReferences, sessionReset, wholeDevice } = profile.quirks;
  const ordered = orderOperations(schema, raw.operations, { observed: observed.tree, softReferences });
  const complete = whens.withDeletes(ordered.operations);
  const otherwise = request.options.includeDrift === "include" ? undefined : causeOfAll(proposal);
  const attributes = attributions(schema, proposal, target.device.id);
  const caused = attributeOperations(complete, attributes, otherwise ?? { kind: "drift" });
  const differs = caused.length > 0 || raw.findings.some(({ kind }) => kind === "drift");
  const earlier = differs ? await earlierGoal(request, compareOptions) : undefined;
  const recorded = earlier === undefined ? caused : tellRecorded(caused, earlier);
  const attributed =
    target.owners === undefined || recorded.length === 0
      ? recorded
      : tellOwners(recorded, await readFormat<OwnersDocument>(read, target.owners, "tenure-owners/1"));
  const told = earlier === undefined ? raw.findings : tellUndone(schema, raw.findings, earlier);
  const expected = applyOperations(observed.tree, attributed);
  const management = attributed.length === 0 ? { paths: [], findings: [] } : managementOf(request, expected);
  const operations = classifyOperations(attributed, {
    managementPaths: management.paths,
    sessionReset: new Set(sessionReset),
    wholeDevice: new Set(wholeDevice),
  });
  const { accepted } = raw;
  const [from, becomes, to] =
    accepted === undefined ? [observed.tree, expected, goalAfter] : [goalBefore, accepted.goal, observed.tree];
  const judged = judgeChange(from, becomes, policy);
  // What desired state has already (enforce) and what the device has already (accept) nobody is asked for anew; but a
  // plan for some paths may make what neither has.
  if (policy !== undefined && (request.direction === "change" || request.paths.length > 0)) {
    const errors = request.direction === "change" ? refusedBy(judged) : findingsNewTo(to, refusedBy(judged));
    refuseFindings(policy, diagnosticsOf(target.device.name, errors));
  }
  return {
    operations: operations.length,
    undecided: raw.findings.filter(isUndecided).length,
    expected,
    ...(accepted === undefined ? {} : { accepted }),
    emptyPaths: request.paths.filter(
      (path) => instancesAt(pathOf(schema, path), [goalBefore, observed.tree]).length === 0,
    ),
    document: ({ expectedState, goalAfter: goalAfterDigest }) =>
      sectionDocument(
        planSection({
          device: target.device.id,
          name: target.device.name,
          goalBefore: target.goalBefore,
          goalAfter: goalAfterDigest,
          observation: observed.observation,
          expectedState,
          moduleSet: target.device.moduleSet ?? "",
          profile: request.knowledge.knowledge,
          ...(target.validationPolicy === undefined ? {} : { validationPolicy: target.validationPolicy }),
          datastore: datastoreOf(observed.read.datastore),
          defaultsMode: observed.read.basicMode,
          completeness: "complete",
          operations,
          services: proposal === undefined ? [] : servicesOf(proposal, target.device.id),
          findings: [
            ...withoutGone(told, attributed),
            ...ordered.findings,
            ...validationFindings(judged, policy),
            ...management.findings,
          ],
        }),
      ),
  };
}

/** What was wanted when the device was last seen to have all of it, and how the device differs from that; undefined where that is wanted now. */
async function earlierGoal(
  { target: { earlier }, observed: { tree }, read }: SectionRequest,
  options: GoalOptions,
): Promise<EarlierGoal | undefined> {
  if (earlier === undefined) return undefined;
  const goal = await goalTree(read, tree.schema, earlier.goal);
  return { since: earlier.since, operations: compareGoal(goal, tree, options).operations };
}

interface Goals {
  readonly goalBefore: DataTree;
  readonly goalAfter: DataTree;
  readonly wish: WishDocument | undefined;
  readonly whens: WhenRules;
}

interface Wanted {
  readonly operations: readonly Operation[];
  readonly findings: readonly Finding[];
  readonly accepted?: AcceptedDrift;
}

function wantedOperations(request: SectionRequest, goals: Goals, options: GoalOptions): Wanted {
  const observed = request.observed.tree;
  const { whens } = goals;
  const towards = (desired: DataTree, shown: DataTree): Comparison => {
    const possible = whens.possible(desired);
    const { operations, findings } = compareGoal(possible.tree, shown, options);
    return { operations, findings: [...possible.findings, ...findings] };
  };
  switch (request.direction) {
    case "change": {
      if (request.options.includeDrift === "include") return towards(goals.goalAfter, observed);
      const before = whens.possible(goals.goalBefore);
      const wish = withAwakened(goals, before.findings);
      const { operations, findings } = towards(changeTarget(observed, wish), observed);
      const alone = new Set(findings.flatMap((each) => (each.kind === "left-alone" ? [each.path] : [])));
      const drift = changeDrift(before.tree, observed, wish, options).filter(
        (each) => each.kind !== "left-alone" || !alone.has(each.path),
      );
      return { operations, findings: [...findings, ...drift] };
    }
    case "enforce":
      return enforceDrift({ ...driftOf(request, goals), compare: towards });
    case "accept": {
      // Nothing is written to the device.
      const accepted = acceptDrift({
        ...driftOf(request, goals),
        compare: (desired, shown) => compareGoal(desired, shown, { ...options, towards: "desired-state" }),
        possible: (goal) => withoutReserved(whens.possible(goal).tree, request.knowledge.profile.quirks),
      });
      return { operations: [], findings: accepted.findings, accepted };
    }
  }
}

/** The change, with the nodes of desired state that waited for a condition which it makes true again. */
function withAwakened({ goalAfter, wish, whens }: Goals, found: readonly Finding[]): DeviceChange {
  const change: DeviceChange = wish ?? { put: [], remove: [] };
  const waitingIn = (findings: readonly Finding[]): readonly string[] =>
    findings.flatMap((each) => (each.kind === "when-false" ? [each.path] : []));
  const waited = waitingIn(found);
  if (waited.length === 0) return change;
  const waiting = new Set(waitingIn(whens.possible(goalAfter).findings));
  const awake = new Set(waited.filter((path) => !waiting.has(path)));
  const known = new Set(change.put.map(({ path }) => path));
  const more = awake.size === 0 ? [] : itemsOf(goalAfter);
  return {
    put: [...change.put, ...more.filter(({ path }) => !known.has(path) && isWithin(path, awake))],
    remove: change.remove,
  };
}

/** Drift that goes by itself because of an operation is no drift that is left. */
function withoutGone(findings: readonly Finding[], operations: readonly Operation[]): readonly Finding[] {
  const gone = new Set(operations.flatMap(impliedDeletes).map(({ path }) => formatInstancePath(path)));
  if (gone.size === 0) return findings;
  return findings.map((each) =>
    each.kind === "drift" && each.op === "delete" && isWithin(each.path, gone) ? { ...each, scope: "touched" } : each,
  );
}

function driftOf({ observed, paths, knowledge }: SectionRequest, goals: Goals): Omit<DriftRequest, "compare"> {
  return {
    goal: goals.goalBefore,
    observed: observed.tree,
    paths: paths.map((path) => pathOf(observed.tree.schema, path)),
    softReferences: knowledge.profile.quirks.softReferences,
  };
}

function pathOf(schema: Schema, text: string): InstancePath {
  const parsed = parseCanonicalPath(schema, text);
  if (parsed.kind === "ok") return parsed.value.path;
  throw new RefusedError(parsed.diagnostics.map((each) => each.message).join("; "), parsed.diagnostics);
}

/** The way in as it is and as it will be: an ACL that the plan binds to the interface is as much a part of it. */
function managementOf({ knowledge, access, observed }: SectionRequest, expected: DataTree): Management {
  const { profile } = knowledge;
  const hints = { userLeafs: profile.userLeafs, softReferences: profile.quirks.softReferences };
  const now = findManagementPath(observed.tree, access, hints);
  const named = profile.managementPaths.flatMap((path) => pathOrNothing(observed.tree.schema, path));
  // Whoever wrote the profile knows where it comes in, whatever address that has.
  const isNamed = named.some((path) => findNode(observed.tree, path) !== undefined);
  const missing = now.missing.filter((each) => each === "user" || !isNamed);
  return {
    paths: [...named, ...now.paths, ...findManagementPath(expected, access, hints).paths],
    findings: missing.length === 0 ? [] : [{ kind: "management-path-unknown", path: "/", missing }],
  };
}

interface Management {
  readonly paths: readonly InstancePath[];
  readonly findings: readonly Finding[];
}

function pathOrNothing(schema: Schema, text: string): readonly InstancePath[] {
  const parsed = parseInstancePath(schema, text);
  return parsed.kind === "ok" ? [parsed.value.path] : [];
}

async function goalTree(read: ReadDocument, schema: Schema, digest: string): Promise<DataTree> {
  return must("goal", parseGoal(schema, await read(digest), { source: "goal" }));
}

function datastoreOf(name: string): PlanSection["datastore"] {
  return name === "candidate" || name === "startup" ? name : "running";
}

function attributions(schema: Schema, proposal: ProposalDocument | undefined, device: string): readonly Attribution[] {
  if (proposal === undefined) return [];
  const effects = new Map(proposal.services.map((service) => [service.name, service.effect]));
  return proposal.explanations.flatMap((explanation): readonly Attribution[] => {
    const cause = explanation.device === device ? causeOf(explanation, effects) : undefined;
    if (cause === undefined) return [];
    const parsed = parseCanonicalPath(schema, explanation.path);
    return parsed.kind === "ok" ? [{ path: parsed.value.path, cause }] : [];
  });
}

/** Of what a change brings along without an explanation of its own: a node that waited for a condition which is true from now on. */
function causeOfAll(proposal: ProposalDocument | undefined): OperationCause | undefined {
  if (proposal?.to !== undefined) return { kind: "rollback", revision: proposal.to };
  const service = proposal?.services[0];
  return service && { kind: service.effect === "put" ? "service-put" : "service-remove", service: service.name };
}

/** Undefined where the explanation is of something that stays, or of ownership alone. */
function causeOf(
  explanation: Explanation,
  effects: ReadonlyMap<string, "put" | "removed">,
): OperationCause | undefined {
  switch (explanation.kind) {
    case "kept":
    case "taken":
    case "missing":
    case "relinked":
    case "left-alone":
      return undefined;
    case "restored":
    case "undone":
      return { kind: "rollback", revision: explanation.revision };
    case "set":
    case "created":
    case "overrides":
    case "removed":
    case "swept":
    case "case-ended":
      return effects.get(explanation.service) === "removed"
        ? { kind: "service-remove", service: explanation.service }
        : { kind: "service-put", service: explanation.service };
  }
}

function servicesOf(proposal: ProposalDocument, device: string): readonly SectionService[] {
  const own = proposal.services.map((service) => ({
    service: service.name,
    effect: service.effect,
    lines: serviceLines(
      proposal.explanations.filter(
        (each) => each.device === device && "service" in each && each.service === service.name,
      ),
    ),
  }));
  const named = new Set(own.map((each) => each.service));
  const affected = proposal.statuses
    .filter((each) => !named.has(each.service))
    .map((each) => ({ service: each.service, effect: "affected" as const, lines: [] }));
  return [...own, ...affected];
}
