/** Loads the documents that planning one device needs, calls the planner and stores the plan section. */
import type { ChecksDocument, OwnersDocument, ProposalDocument, WishDocument } from "../../contract/documents.ts";
import { renderGoal } from "../../codec/device-goal.ts";
import { storedNotes } from "../../plan/documents/cli-notes.ts";
import { type CodedText, coded } from "../../model/coded-text.ts";
import { type InstancePath, isInSubtree } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import {
  type PlanSection,
  type SectionInput,
  type CodedEffect,
  planSection,
  sectionDocument,
} from "../../plan/documents/plan-document.ts";
import { isAlreadyOnDevice, isKeptDrift, isUncompared, isUndecided, uncomparedText } from "../../plan/finding.ts";
import { changeFinding, isNewSecretKey } from "../../plan/device/scope/unmanaged-changes.ts";
import { compareUnmanaged } from "../../server/inventory/devices/accepted-unmanaged.ts";
import { instancesAt } from "../../plan/narrow.ts";
import { type DevicePlan, planDevice } from "../../plan/section/plan-device.ts";
import type { LoadedChange, PlanningInput } from "../../plan/section/planning-input.ts";
import { isUnexplained } from "../../plan/recorded.ts";
import type { OwnChange } from "../../contract/activities/observation.ts";
import type { PlanOptions } from "../../contract/workflows.ts";
import { inTurns } from "../../runtime/in-turns.ts";
import { contentText, loadTree, storeEdited, treeOfContent } from "../../graph/documents/content-trees.ts";
import { canonicalText, readFormat } from "../../graph/documents/typed-documents.ts";
import { ownerLookup, withOwners } from "../../server/delivery/plans/planning/missing-owners.ts";
import { RefusedError } from "../../server/base/refused-error.ts";
import { diagnosticsOf, readPolicyDocument, refuseFindings } from "../../server/intent/validation-policy.ts";
import { changeReader } from "../../services/resources/read-change.ts";
import { driftedCommunityProblem } from "../../services/resources/restricted-communities.ts";
import { withRunningParts } from "../../services/resources/running-parts.ts";
import type { DeviceDocuments } from "./device-documents.ts";
import { sectionChecks } from "./health/section-checks.ts";
import { attributions, causeOfAll, servicesOf } from "./proposal-causes.ts";
import { requireSafetySettings } from "./safety-settings.ts";
import { parseShortPath } from "../../codec/path/short-path.ts";
import { isWordPath } from "../../codec/path/word-path.ts";
import { entriesFor, sharedDocument } from "../../graph/documents/shared-documents.ts";
import type { PlannedSection } from "../../contract/planned-devices.ts";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { type PlannedCommands, gapEffects, plannedCommands } from "../../plan/cli/planned-commands.ts";
import { readOnlyAlternatives } from "../../plan/cli/read-only.ts";
import { changedLines } from "../../plan/cli/changed-lines.ts";
import { lostSecretWarnings, ownUndoWarnings, unaskedDeleteProblem } from "../../plan/cli/extra-lines.ts";
import { withDriftLines } from "../../plan/cli/drift-lines.ts";
import {
  NO_RISK,
  type SessionRisk,
  sessionGapProblem,
  withCutNamed,
  sessionEffects,
  withSessionImpact,
} from "../../plan/cli/access/session-guard.ts";
import { forbiddenGapProblem } from "../../plan/cli/order/gaps.ts";
import { refuseOtherNumbers } from "./counted-entries.ts";
import { refuseGuardedChanges } from "./change-guards.ts";
import { refuseUnsendableSecrets, unsendableSecrets } from "./clear-text-trial.ts";
import { storeAffectedRoutes } from "./affected-routes.ts";
import { storeLinkChange } from "./link-change.ts";
import { refuseAddressLoss } from "./address-loss.ts";
import { plannedRisk } from "./session-risk.ts";
import { refuseInexpressible } from "./request-trial.ts";
import { restorePlan } from "./restore-plan.ts";
import type { SectionRequest } from "./section-request.ts";
import { withOverrides } from "./device-session.ts";
import { statedAbsences } from "../../plan/apply/cli/filled-blocks.ts";
import { namedPath } from "../../codec/cli/reread/text-path.ts";
import { lockOutEffects } from "../../plan/section/own-login.ts";
import { type PlannedLogin, plannedSwitch } from "./planned-login.ts";
import { restoreNotes } from "../../plan/device-test/restore-note.ts";

interface GuardedPlan extends DevicePlan {
  readonly risk: SessionRisk;
  readonly commands?: DeviceCommands | undefined;
}

interface DeviceCommands {
  readonly planned: PlannedCommands;
  readonly wish: WishDocument | undefined;
}

const SHOWN_ERRORS = 20;

export async function makeSection(request: SectionRequest): Promise<PlannedSection> {
  const { target, observed, documents } = request;
  const proposal = await proposalFor(request);
  const input = await planningInput(request, proposal);
  const plan = await withUnmanagedChanges(request, input, await explainedPlan(request, input));
  if (request.purpose === "plan") {
    if (plan.operations.length > 0) await requireSafetySettings("change", input.profile, observed.tree.schema);
    refuseUnsendable(request, plan);
    const unasked = unaskedDeleteProblem(target.device.name, input, plan.operations);
    if (unasked !== undefined) throw new RefusedError(unasked, []);
    await refuseDriftedCommunities(request, input, plan);
    if (input.policy !== undefined) refuseFindings(input.policy, diagnosticsOf(target.device.name, plan.violations));
    // An operation may carry a secret that is stored in clear text, and is applied from its ciphertext.
    if (plan.operations.length > 0) await documents.seal(target.device, input.profile, input.goalAfter);
  }
  if (
    request.purpose !== "plan" &&
    plan.operations.length === 0 &&
    plan.findings.some(isUncompared) &&
    !plan.findings.some(isUndecided)
  )
    throw new RefusedError(uncomparedText(target.device.name), []);
  const undecided = plan.findings.filter(isUndecided).length;
  const emptyPaths = request.paths.filter(
    (path) =>
      instancesAt(pathOf(path, input.goalBefore, observed.tree), [input.goalBefore, observed.tree]).length === 0,
  );
  const taken: WishDocument | undefined = plan.accepted && {
    format: "tenure-wish/1",
    device: target.device.id,
    ...plan.accepted.change,
  };
  const { digest: section, document } = await storeSection(request, await withSessionRisk(request, plan), proposal);
  const links = await storeLinkChange(request, plan, document);
  // Last, because a failed listing may end the session.
  const routes = await storeAffectedRoutes(request, plan, document);
  return {
    section,
    ...(routes === undefined ? {} : { routes }),
    ...(links === undefined ? {} : { links }),
    operations: plan.operations.length,
    observation: observed.observation,
    ...(undecided === 0 ? {} : { undecided }),
    ...(emptyPaths.length === 0 ? {} : { emptyPaths }),
    ...(taken === undefined ? {} : { accepted: await documents.put(canonicalText(taken)) }),
  };
}

async function withUnmanagedChanges(
  { target, observed, documents }: SectionRequest,
  { profile }: PlanningInput,
  plan: DevicePlan,
): Promise<DevicePlan> {
  if (target.unmanaged === undefined) return plan;
  const { changes: found } = await compareUnmanaged(
    (digest) => documents.get(digest),
    { accepted: target.unmanaged.accepted, scopeReport: observed.scope.scopeReport },
    () => Promise.resolve({ schema: observed.tree.schema, quirks: profile.quirks }),
  );
  const changes = found.filter((each) => !isNewSecretKey(plan.findings, each));
  return changes.length === 0 ? plan : { ...plan, findings: [...plan.findings, ...changes.map(changeFinding)] };
}

/** Planning takes no lock, so drift may be what another plan wrote since the goal was loaded. */
async function explainedPlan(request: SectionRequest, input: PlanningInput): Promise<DevicePlan> {
  const { target, documents, purpose, direction } = request;
  const plan = await planFor(request, input);
  if (purpose !== "plan" || direction !== "change" || !plan.findings.some(isUnexplained)) return plan;
  const concurrent = await documents.concurrentChanges(target);
  if (concurrent.length === 0) return plan;
  const loaded = await loadChanges(request, concurrent, input.goalBefore);
  return planFor(request, { ...input, ownChanges: [...(input.ownChanges ?? []), ...loaded] });
}

async function planFor(request: SectionRequest, input: PlanningInput): Promise<DevicePlan> {
  if (input.leavesOut === undefined) return inTurns(planDevice(input));
  if (input.restores !== undefined) return restorePlan(request, input);
  const plan = await inTurns(planDevice(input));
  if (plan.operations.length === 0) return plan;
  await request.documents.seal(request.target.device, input.profile, input.goalAfter);
  const leavesOut = await unsendableSecrets(request, plan);
  return leavesOut.length === 0 ? plan : inTurns(planDevice({ ...input, leavesOut }));
}

/** A goal is parsed only if there is drift to explain. */
async function loadChanges(
  { documents }: SectionRequest,
  changes: readonly OwnChange[],
  similar: DataTree,
): Promise<readonly LoadedChange[]> {
  const load = async (digest: string): Promise<() => DataTree> => {
    const text = await documents.get(digest);
    return () => treeOfContent(similar.schema, text, { similar });
  };
  const loaded: LoadedChange[] = [];
  for (const { undoes, matches, differs } of changes)
    loaded.push({
      undoes,
      matches: await load(matches),
      differs: differs === undefined ? undefined : await load(differs),
    });
  return loaded;
}

/** A plan that includes drift is meant to undo out-of-band changes. */
async function refuseDriftedCommunities(
  { target, observed, documents }: SectionRequest,
  { includeDrift, goalBefore }: PlanningInput,
  { operations }: DevicePlan,
): Promise<void> {
  if (includeDrift || operations.length === 0 || dialectOf(observed.tree.schema) === undefined) return;
  const wish = await optional<WishDocument>(documents, target.wish, "tenure-wish/1");
  const trees = { running: observed.tree, desired: goalBefore };
  const problem = driftedCommunityProblem(target.device.name, wish?.communities ?? [], operations, trees);
  if (problem !== undefined) throw new RefusedError(problem, []);
}

async function withSessionRisk(request: SectionRequest, plan: DevicePlan): Promise<GuardedPlan> {
  if (request.purpose !== "plan" || plan.operations.length === 0) return { ...plan, risk: NO_RISK };
  const commands = await deviceCommands(request, plan);
  await refuseUnsendableSecrets(request, plan);
  await refuseInexpressible(request, plan);
  const sequence = request.write?.sequence === undefined ? undefined : commands?.planned;
  const risk = withCutNamed(await plannedRisk(request, plan.expected, sequence?.gaps), sequence?.cuts ?? []);
  return {
    ...plan,
    risk,
    commands,
    operations: withSessionImpact(plan.operations, risk),
    effects: [...plan.effects, ...sessionEffects(risk)],
  };
}

/** Undefined unless it is a CLI device. */
async function deviceCommands(
  { observed, target, documents }: SectionRequest,
  plan: DevicePlan,
): Promise<DeviceCommands | undefined> {
  if (dialectOf(observed.tree.schema) === undefined) return undefined;
  const wish = await optional<WishDocument>(documents, target.wish, "tenure-wish/1");
  const writesSetup = target.restores === "replacement";
  const planned = plannedCommands(observed.tree, plan.expected, { written: wish?.written, writesSetup });
  if (planned.kind === "error") {
    const shown = planned.diagnostics.slice(0, SHOWN_ERRORS).map(({ message }) => message);
    const more = planned.diagnostics.length - shown.length;
    throw new RefusedError(
      `${shown.join("; ")}${more > 0 ? ` (and ${more} more)` : ""}. Nothing was sent.`,
      planned.diagnostics.slice(0, SHOWN_ERRORS),
    );
  }
  return planned.value && { planned: planned.value, wish };
}

/** The proposal, with the explanations of this device only. */
async function proposalFor({ target, documents }: SectionRequest): Promise<ProposalDocument | undefined> {
  if (target.proposal === undefined) return undefined;
  const proposal = await sharedDocument<ProposalDocument>((digest) => documents.get(digest), target.proposal);
  const own = [target.device.id];
  return {
    ...proposal,
    explanations: entriesFor(proposal.explanations, own),
  };
}

async function planningInput(request: SectionRequest, proposal: ProposalDocument | undefined): Promise<PlanningInput> {
  const { target, observed, documents, options, direction, access } = request;
  const { profile, device } = request.knowledge;
  const { schema } = observed.tree;
  const load = (digest: string): Promise<DataTree> =>
    loadTree((each) => documents.get(each), schema, digest, observed.tree);
  const goalBefore = await load(target.goalBefore);
  const wish = await optional<WishDocument>(documents, target.wish, "tenure-wish/1");
  const goalAfter = target.goalAfter === target.goalBefore ? goalBefore : await load(target.goalAfter);
  const change = wish
    ? withRunningParts(wish, { running: observed.tree, desired: goalAfter }, profile)
    : { put: [], remove: [] };
  const includeDrift = options.includeDrift === "include";
  const stated = wish?.stated?.filter(({ repair }) => !(includeDrift && repair)) ?? [];
  const known = attributions(schema, proposal, { ...wish, stated });
  const earlier = target.earlier && { since: target.earlier.since, text: await documents.get(target.earlier.goal) };
  const owners =
    request.purpose === "plan"
      ? await optional<OwnersDocument>(documents, target.owners, "tenure-owners/1")
      : undefined;
  return {
    direction,
    includeDrift,
    restores: direction === "accept" ? undefined : target.restores,
    leavesOut: leavesLinesOut(request, proposal) ? [] : undefined,
    paths: request.paths.map((path) => pathOf(path, goalBefore, observed.tree)),
    allowDeleteUnmanaged: options.allowDeleteUnmanaged ?? [],
    protocol: target.device.provider,
    profile,
    device,
    access,
    ...(request.purpose === "plan" && {
      readChange: changeReader(profile, owners && ownerLookup(owners), request.write?.sequence),
    }),
    policy: await readPolicyDocument((digest) => documents.get(digest), target.validationPolicy),
    observed: { ...observed.read, tree: observed.tree },
    goalBefore,
    goalAfter,
    goalNow: target.goalNow === undefined ? undefined : await load(target.goalNow),
    change,
    ownChanges: await loadChanges(request, target.ownChanges ?? [], goalBefore),
    earlier: earlier && {
      since: earlier.since,
      goal: () => treeOfContent(schema, earlier.text, { similar: goalBefore }),
    },
    seal: (tree) => documents.redact(target.device, profile, tree),
    attributions: known,
    cause: proposal && causeOfAll(proposal, known),
  };
}

/** For a plan that returns to an earlier configuration. A read-only device is refused as a whole. */
function leavesLinesOut(
  { purpose, direction, target, observed, write }: SectionRequest,
  proposal: ProposalDocument | undefined,
): boolean {
  if (purpose !== "plan" || dialectOf(observed.tree.schema) === undefined || write === undefined) return false;
  const goesBack = target.restores !== undefined || proposal?.kind === "rollback";
  return direction === "enforce" || (direction === "change" && goesBack);
}

function refuseUnsendable(
  { write, target, knowledge: { profile } }: SectionRequest,
  { operations, scopeErrors }: DevicePlan,
): void {
  const [first] = scopeErrors;
  if (first !== undefined) {
    const more = scopeErrors.length > 1 ? ` (and ${scopeErrors.length - 1} more)` : "";
    throw new RefusedError(`${first.message}${more}. Nothing was sent.`, scopeErrors.slice(0, SHOWN_ERRORS));
  }
  if (write === undefined && operations.length > 0) {
    const why =
      profile.shell === undefined ? "it advertises no writable datastore" : `profile ${profile.name} cannot write`;
    const alternatives = readOnlyAlternatives(target.device.name, profile);
    throw new RefusedError(`the device is read-only: ${why}. Nothing was sent. ${alternatives}`, []);
  }
}

async function storeSection(
  request: SectionRequest,
  plan: GuardedPlan,
  proposal: ProposalDocument | undefined,
): Promise<{ readonly digest: string; readonly document: PlanSection }> {
  const { target, observed, documents, write } = request;
  const owners =
    plan.operations.length === 0 || proposal !== undefined
      ? undefined
      : await optional<OwnersDocument>(documents, target.owners, "tenure-owners/1");
  const operations = owners === undefined ? plan.operations : withOwners(plan.operations, owners);
  const assigned = await optional<ChecksDocument>(documents, target.checks, "tenure-checks/1");
  const { cli, effects = [] } = await commandsOf(request, plan);
  const { credentials, effects: loginEffects = [] } = await loginOf(request, plan);
  const section = planSection({
    device: target.device.id,
    name: target.device.name,
    goalBefore: target.goalBefore,
    goalAfter: plan.accepted === undefined ? target.goalAfter : await documents.put(renderGoal(plan.accepted.goal)),
    observation: observed.observation,
    expectedState: await storeEdited((text) => documents.put(text), observed.tree, contentText(plan.expected)),
    moduleSet: target.device.moduleSet ?? "",
    profile: request.knowledge.knowledge,
    ...(target.validationPolicy === undefined ? {} : { validationPolicy: target.validationPolicy }),
    ...(write === undefined ? {} : { write }),
    ...(savesDrift(request, plan) && { savesDrift: true }),
    datastore: datastoreOf(observed.read.datastore),
    defaultsMode: observed.read.basicMode,
    completeness: "complete",
    operations,
    ...(cli && { cli }),
    ...(credentials && { credentials }),
    effects: [...loginEffects, ...plan.effects, ...effects, ...unsavedEffects(request, plan)],
    ...sectionChecks(assigned, {
      schema: observed.tree.schema,
      profile: request.knowledge.profile,
      before: observed.tree,
      after: plan.expected,
      decisionMs: request.decisionMs ?? Infinity,
      operations,
      address: request.access.address,
      effects: plan.effects,
      filters: plan.filters,
      ...(plan.routing && { routing: plan.routing }),
      stateCheck: stateCheckOf(request),
      isDrain: request.options.isDrain,
      checkTiming: request.options.checkTiming,
    }),
    services: proposal === undefined ? [] : servicesOf(proposal, target.device.id),
    findings: plan.findings,
  });
  return { digest: await documents.put(sectionDocument(withLines(section, request, plan))), document: section };
}

/** A device test undoes its own change, and a restore is a way back. */
function stateCheckOf({ purpose, options, target }: SectionRequest): PlanOptions["stateCheck"] {
  return purpose === "plan" && (options.test ?? target.restores) === undefined ? options.stateCheck : undefined;
}

/** The startup configuration is not read, because many devices cannot show it. So it may lack any drift. */
function savesDrift(
  { purpose, write, saveMethod, options }: SectionRequest,
  { operations, findings, accepted }: DevicePlan,
): boolean {
  const changes = operations.length > 0 || (accepted === undefined && isAlreadyOnDevice({ operations, findings }));
  const saves = purpose === "plan" && changes && write?.saving === "saved" && saveMethod !== "by-commit";
  // A device test restores the drift that it overwrites.
  return saves && findings.some((each) => isKeptDrift(each) || (options.test !== undefined && each.kind === "drift"));
}

/** Accepting drift sends nothing, not even a save. Tenure cannot tell whether the person at the device has saved. */
function unsavedEffects({ saveMethod, target }: SectionRequest, { accepted }: DevicePlan): readonly CodedEffect[] {
  const { put = [], remove = [] } = accepted?.change ?? {};
  if (saveMethod === "by-commit" || put.length + remove.length === 0) return [];
  const remedy = saveMethod === "none" ? "Save it on the device" : `Run: tenure device save ${target.device.name}`;
  const message = `accepting does not save the change, so a reboot may lose it. ${remedy}`;
  return [{ kind: "unsaved", ...coded("unsaved-drift", [], message), operations: [] }];
}

async function loginOf(request: SectionRequest, { operations, expected }: DevicePlan): Promise<PlannedLogin> {
  const { purpose, target, documents, access, knowledge, observed } = request;
  const switched = await plannedSwitch(target, operations.length, (digest) => documents.get(digest));
  if (switched !== undefined) return switched;
  if (purpose !== "plan" || operations.length === 0) return {};
  return { effects: lockOutEffects(access, knowledge.profile.userLeafs, observed.tree, expected) };
}

/** Adds the lines of a CLI device. */
function withLines(section: PlanSection, { observed }: SectionRequest, plan: DevicePlan): PlanSection {
  if (dialectOf(observed.tree.schema) === undefined) return section;
  const operations = section.operations.map((each, at) => {
    const lines = changedLines(observed.tree, plan.expected, plan.operations[at]?.path ?? []);
    return { ...each, ...(lines && { lines }) };
  });
  return { ...section, operations, findings: withDriftLines(section.findings, observed.tree) };
}

/** The commands of a CLI device. An atomic commit has no gaps between them. */
async function commandsOf(request: SectionRequest, plan: GuardedPlan): Promise<Pick<SectionInput, "cli" | "effects">> {
  const { observed, knowledge, target, write } = request;
  if (plan.commands === undefined) return {};
  const { planned, wish } = plan.commands;
  const unsafe = forbiddenGapProblem(planned.gaps) ?? sessionGapProblem([...planned.gaps, ...planned.cuts], plan.risk);
  if (write?.sequence !== undefined && unsafe !== undefined) throw new RefusedError(`${unsafe}. Nothing was sent.`, []);
  const { gaps: _gaps, undoGaps: _undoGaps, cuts: _cuts, affected, ...cli } = planned;
  const profile = withOverrides(knowledge.profile, target.device);
  await refuseOtherNumbers(request.connection, observed.tree, wish?.counted);
  await refuseGuardedChanges(request.connection, profile, observed.tree, plan.expected);
  await refuseAddressLoss(request.connection, profile, observed.tree, plan.expected);
  const { shell, options } = profile;
  const untested = shell?.untested === true && options?.["writeUntested"] !== "true";
  const gaps = write?.sequence === undefined ? [] : gapEffects(planned, plan.operations);
  const effects = [...gaps, ...affected.map((text) => ({ kind: "policy", ...text, operations: [] }))];
  const absent = shell?.fillsBlocks === false ? [] : statedAbsences(wish?.clear ?? [], plan.operations);
  const warnings = [
    ...cli.warnings,
    ...rollbackWarnings(request, plan),
    ...(request.options.test === undefined ? [] : restoreNotes(observed.tree, plan.expected)),
    ...lostSecretWarnings(observed.tree, plan.operations),
  ];
  const notes = storedNotes({ unsure: cli.unsure, warnings });
  return { cli: { ...cli, ...notes, ...(absent.length > 0 && { absent }), ...(untested && { untested }) }, effects };
}

function rollbackWarnings(
  { write, observed, target: { device } }: SectionRequest,
  plan: DevicePlan,
): readonly CodedText[] {
  if (write?.commitClass !== "direct") return ownUndoWarnings([observed.tree, plan.expected], plan.operations);
  if (device.commitClass !== "two-phase") return [];
  const message = `the device had a rollback timer, and now has none. For the remedy, run: tenure device set ${device.name}`;
  return [coded("lost-rollback-timer", [], message)];
}

async function optional<T extends { readonly format: string }>(
  documents: DeviceDocuments,
  digest: string | undefined,
  format: T["format"],
): Promise<T | undefined> {
  return digest === undefined ? undefined : readFormat<T>((each) => documents.get(each), digest, format);
}

/** Words may be copied from drift in a model that only the device uses. */
function pathOf(text: string, goal: DataTree, observed: DataTree): InstancePath {
  const used = [...goal.roots.keys(), ...(isWordPath(text.trim()) ? observed.roots.keys() : [])];
  const parsed = parseShortPath(goal.schema, text, {
    hasData: (root) => used.some((key) => isInSubtree(`/${key}`, root)),
  });
  if (parsed.kind === "error")
    throw new RefusedError(parsed.diagnostics.map((each) => each.message).join("; "), parsed.diagnostics);
  const { path } = parsed.value;
  const named = namedPath(goal.schema, path);
  return named === undefined || instancesAt(path, [goal, observed]).length > 0 ? path : named.path;
}

function datastoreOf(name: string): PlanSection["datastore"] {
  return name === "candidate" || name === "startup" ? name : "running";
}
