/** The workflow steps that store a plan and record its state. */
import type { GraphActivities } from "../../../../contract/activities.ts";
import type { StorePlanRequest, StoredPlan } from "../../../../contract/activities/plan.ts";
import type { ProposalDocument } from "../../../../contract/documents.ts";
import { emptyPlanState } from "../../../../contract/final-plan-state.ts";
import { journalledEnd } from "../../transactions/end-plan.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import { sharedDocument } from "../../../../graph/documents/shared-documents.ts";
import { planRequirement } from "../consent/plan-requirement.ts";
import { type PlanHeader, headerDocument, planHeader } from "../../../../plan/documents/plan-document.ts";
import type { PutNotes } from "../../../../plan/documents/difference.ts";
import { cliNotes } from "../../../../plan/documents/cli-notes.ts";
import { brokenReferences, hiddenLosses } from "../../../../plan/state/broken-references.ts";
import type { RevisionBody } from "../../../../services/desired-state.ts";
import { changedStatuses, statusChanges, withFiles } from "./status-changes.ts";
import { canonicalText, readFormat } from "../../../../graph/documents/typed-documents.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { redactedInstanceChanges } from "./instance-changes.ts";
import { recordOutcomes } from "../../transactions/record-outcomes.ts";
import { sourceChanges } from "../../../intent/sources/source-changes.ts";
import { revisionBody } from "../../../base/stored/stored-plan.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { recordDriftAtPlanning } from "./drift-at-planning.ts";
import { loadList } from "../../../../graph/documents/stored-list.ts";
import { rolloutTerms } from "../../transactions/rollout/rollout-terms.ts";
import { ownershipMode } from "../../changes/ownership-only.ts";
import { statedSource } from "../decisions/stated-source.ts";
import { commitOf, recordUnchanged } from "../../../base/stored/origins.ts";
import { actsWithoutApproval, supersedeAncestors } from "../../commits/superseded.ts";
import { mayCoverFiles } from "../../commits/covered-files.ts";
import { revertsPlan } from "../../commits/contradicted-documents.ts";
import { recordFiles } from "../../commits/record-files.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { missedChangeNotices } from "./missed-changes.ts";
import { unreadEffects } from "./unread-effects.ts";
import { unreadNotices } from "../../../base/stored/notices/unread-changes.ts";
import { planNeighbors } from "./plan-neighbors.ts";
import { routeContents } from "./route-warnings.ts";
import { findLinkProblems, linkNotices } from "./link-problems.ts";
import { readPlanLinks } from "../../../intent/links/plan-links.ts";
import { admitPlanned, admitPrepared } from "../guards.ts";
import type { SectionOutline } from "../pending-change.ts";
import { withInherited } from "../../commits/inherited-changes.ts";
import { openPlan } from "../lifecycle/open-plan.ts";
import { refuseIfPending } from "./already-pending.ts";
import { isCarriedBy } from "../holds/held-changes.ts";
import { planForWorkflow } from "../plan-for-workflow.ts";
import { recordLeftOut } from "../../commits/separate/record-left-out.ts";
import { endSeparate } from "../../commits/separate/ended-commits.ts";
import { assumedContext } from "../../procedures/preview/assumed-context.ts";
import { storePreview } from "../../procedures/preview/preview-chain.ts";
import { withdrawalReasons } from "../lifecycle/replacement.ts";

export function planSteps(server: ServerContext): Pick<GraphActivities, "storePlan" | "recordPlanState"> {
  return {
    async storePlan(listed): Promise<StoredPlan> {
      const { preview, step } = listed.options;
      const context = await assumedContext(server, preview?.base);
      const sections = await loadList(context.store, listed.sections);
      const request = { ...listed, sections, unreachable: await loadList(context.store, listed.unreachable) };
      // A repeat gets the stored plan, because the approval policy may have changed since.
      const present = await context.store.plan(request.plan);
      if (present !== undefined)
        return planForWorkflow(context, present.plan, { unreachable: request.unreachable.length });
      const unreadDevices = await Promise.all(request.unreachable.map(({ device }) => context.device(device)));
      const unread = unreadDevices.map(({ name }) => name);
      const anyDevice = (sections[0] ?? request.unreachable[0])?.device;
      await admitPrepared(context, { body: request.body, sections, anyDevice });
      const named = await reviewSections(context, request);
      const routes = await loadList(context.store, listed.routes ?? []);
      const planLinks = await readPlanLinks(context, await loadList(context.store, listed.links ?? []));
      const links = await findLinkProblems(request, planLinks);
      const neighbors = await planNeighbors(context, request, planLinks);
      const body =
        request.body === undefined ? undefined : await sharedDocument<RevisionBody>(context.read, request.body);
      const { changes: unreadChanges, breaks } = await unreadEffects(context, request.unreachable, body);
      await admitPlanned(context, { request, sections: named, unread, breaks, routes, links, ...neighbors.contents });
      const { test, agent, window, expectLoss, expectGain } = request.options;
      const ownershipOnly = ownershipMode(request.submission);
      const effects = await effectsOf(context, request);
      const leaving = await decommissionedDevices(context, request);
      const terms = await proposalTerms(context, request);
      // Of these, only the proposal's warnings can make two plans different changes.
      const notices = [
        ...(terms.notices ?? []),
        ...linkNotices(links),
        ...unreadNotices(unreadChanges, new Map(unreadDevices.map(({ id, name }) => [id, name]))),
        ...(request.direction === "change" ? await missedChangeNotices(context.store, named) : []),
      ];
      const requirement = await planRequirement(context, context.approvalPolicy, {
        direction: request.direction,
        sections,
        unreachable: request.unreachable,
        body,
        isOwnershipOnly: ownershipOnly !== undefined,
        stateCheck: request.options.stateCheck,
      });
      const header = planHeader({
        direction: request.direction,
        policy: request.options.policy,
        scope:
          request.direction === "change"
            ? { kind: "proposal" }
            : { kind: "devices", devices: [...named.map((each) => each.name), ...unread], paths: request.paths },
        allowUnrelated: request.options.unrelated === "allow",
        includeDrift: request.options.includeDrift === "include",
        ...(request.proposal === undefined ? {} : { proposal: request.proposal }),
        ...(request.body === undefined ? {} : { revisionBody: request.body }),
        ...requirement,
        ...(test === undefined ? {} : { test }),
        ...(expectLoss === undefined ? {} : { expectLoss }),
        ...(expectGain === undefined ? {} : { expectGain }),
        ...(request.options.stateCheck === "skip" && { noCheck: true }),
        ...neighbors.header,
        ...(agent === undefined ? {} : { agent }),
        ...(window === undefined ? {} : { window }),
        ...(ownershipOnly === undefined ? {} : { ownershipOnly }),
        ...(leaving.length === 0 ? {} : { decommissioned: leaving.map(({ name }) => name).sort() }),
        ...effects,
        ...(await rolloutTerms(context.store, request)),
        ...terms,
        ...(notices.length === 0 ? {} : { notices }),
        ...(unread.length === 0 ? {} : { unread }),
        sections: Object.fromEntries(named.map((each) => [each.name, each.section])),
      });
      const digest = await context.store.documents.put(headerDocument(header));
      const contents = await context.store.documents.put(
        canonicalText({
          format: "tenure-plan-contents/1",
          sections: request.sections,
          unreachable: request.unreachable,
          paths: request.paths,
          options: request.options,
          submission: request.submission,
          ...neighbors.contents,
          ...(unread.length > 0 && { unreadChanges }),
          ...(await routeContents(context.store, routes, expectLoss)),
        }),
      );
      const plan: PlanRecord = {
        plan: request.plan,
        digest,
        direction: request.direction,
        policy: request.options.policy,
        author: request.actor,
        agent,
        proposal: request.proposal,
        body: request.body,
        contents,
        operations: request.sections.reduce((sum, each) => sum + each.operations, 0),
        approval: requirement.approval,
        follows: request.follows?.plan,
        followsAs: request.follows?.kind,
        isAutomatic: request.follows?.isAutomatic,
        lateDevice: request.options.late?.device,
        step,
      };
      const stored = await planForWorkflow(context, plan, { unreachable: request.unreachable.length });
      if (preview !== undefined) return { ...stored, preview: await storePreview(context.store, plan, preview.base) };
      if (request.draft === true) return { ...stored, contents };
      // An empty plan ends as applied without an approval. Only a person can refresh a plan.
      if (agent !== undefined && stored.nothingToDo && request.follows === undefined)
        throw new RefusedError(
          "the request changes nothing, so no plan was made; only a person can repair overrides and drift",
          [],
        );
      await refuseIfPending(context, request, stored);
      // It can be approved from here on. A decision that arrives early waits in the workflow.
      await openPlan(context.store, plan, stored.nothingToDo ? emptyPlanState(stored) : PlanState.waiting, async () => {
        if (actsWithoutApproval(context.store, { actor: request.actor, agent }))
          await recordSubmission(context, request);
      });
      return stored;
    },

    async recordPlanState({ plan, state, decision, revision, outcomes, reason, causes, retry }) {
      // A plan that failed during planning has no record; its workflow reports the error.
      const view = await server.store.plan(plan);
      if (view === undefined) return;
      // A transaction journals its own outcomes, and recovery may have newer ones.
      const own = outcomes.filter(({ transaction }) => transaction === undefined);
      await recordOutcomes(server, { plan: view.plan, state }, { outcomes: own, revision, retry });
      // `failed` says that nothing changed, but an error can end the workflow after devices were written.
      const isInterrupted =
        state === PlanState.failed && view.state !== PlanState.failed && view.plan.direction !== "export";
      const end = isInterrupted ? await journalledEnd(server.store, view, state) : { state, revision };
      await server.store.recordPlanState({
        plan,
        ...end,
        actor: decision?.actor,
        comment: decision?.comment,
        // Only a rejection is always signed: a refresh withdraws its predecessor by a signal.
        ...(state === PlanState.rejected && statedSource(decision)),
        reason,
        reasons: state === PlanState.withdrawn && decision !== undefined ? withdrawalReasons(decision) : causes,
      });
    },
  };
}

/** Records the unchanged files and commit of a submission, and supersedes the plans of earlier commits. */
async function recordSubmission(context: ServerContext, request: StorePlanRequest): Promise<void> {
  const commit = commitOf(request.submission);
  const isUnchanged = request.body === undefined;
  const leftOut = await recordLeftOut(context.store, request);
  if (isUnchanged && commit !== undefined) await recordUnchanged(context.store, commit);
  if (isUnchanged && commit?.unmerged !== true) await recordFiles(context, request.submission, { leftOut });
  if (commit === undefined) return;
  if (isUnchanged && commit.unmerged !== true) await endSeparate(context, commit, leftOut);
  const parts = { ...request, body: await revisionBody(context.store, request.body) };
  await supersedeAncestors(context, commit, request.plan, {
    leftOut: leftOut.map((each) => each.commit.link.id),
    reverts: (view) => revertsPlan(context, request.submission, view.plan),
    waitsFor: (view) => isCarriedBy(context, view, parts),
    coversFiles: (view) => mayCoverFiles(context.store, request.submission, view),
  });
}

function decommissionedDevices(
  context: ServerContext,
  { submission }: StorePlanRequest,
): Promise<readonly DeviceRecord[]> {
  const ids = submission?.kind === "decommission" ? submission.devices : [];
  return Promise.all(ids.map((id) => context.device(id)));
}

/** Records the drift that each section shows and returns its outline. One pass, because sections can be large. */
async function reviewSections(
  context: ServerContext,
  { direction, options, sections }: StorePlanRequest,
): Promise<readonly SectionOutline[]> {
  const outlines: SectionOutline[] = [];
  for (const { device, section, operations } of sections) {
    const { name } = await context.device(device);
    const document = await storedSection(context.store, section);
    // A late device is compared with an earlier desired configuration, which says nothing about drift.
    if ((options.agent ?? options.late) === undefined) await recordDriftAtPlanning(context, direction, document);
    const { impact, write, cli, effects } = document;
    const sessionRisk = effects?.find(({ kind }) => kind === "session")?.message;
    const breaks = [...brokenReferences(effects ?? []), ...hiddenLosses(cliNotes(cli).warnings)];
    outlines.push({ device, name, section, operations, impact, write, sessionRisk, breaks, unsure: cli?.unsure });
  }
  return outlines;
}

/** The plan's changes to service instances and their status. */
async function effectsOf(
  context: ServerContext,
  { body: digest, submission }: StorePlanRequest,
): Promise<Pick<PlanHeader, "affected" | "instances" | "compliance" | "sources">> {
  if (digest === undefined) return {};
  const { read, store } = context;
  const body = JSON.parse(await read(digest)) as RevisionBody;
  const names = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  const written = [...body.services.map(({ name }) => name), ...body.statuses.map(({ service }) => service)];
  const { services } = await store.desiredState({ devices: [], services: [...new Set(written)] });
  const affected = await withFiles(
    context,
    body,
    statusChanges({ statuses: changedStatuses(body, submission, services) }, names),
  );
  const changes = await redactedInstanceChanges(context, body, services);
  const instances = await withInherited(context, commitOf(submission), changes);
  const compliance = body.basis.compliance?.accepted;
  // A rollback returns to earlier inputs, which is no change in a source.
  const sources = submission?.kind === "put" ? await sourceChanges(store, body, services, names) : [];
  return {
    ...(affected.length === 0 ? {} : { affected }),
    ...(instances.length === 0 ? {} : { instances }),
    ...(sources.length === 0 ? {} : { sources }),
    ...(compliance && { compliance }),
  };
}

async function proposalTerms(
  context: ServerContext,
  { proposal, options }: StorePlanRequest,
): Promise<
  Pick<PlanHeader, "definitions" | "importedLater" | "notRestored" | "unchanged" | "upgrades" | keyof PutNotes>
> {
  if (proposal === undefined) return {};
  const { definitions, explanations, unchanged, upgrades, notCorrected, undone, notices, withoutFile } =
    await readFormat<ProposalDocument>(context.read, proposal, "tenure-proposal/1");
  const removed = explanations.flatMap((each) =>
    each.kind === "left-alone" && each.services !== undefined ? [[each.name, each.services] as const] : [],
  );
  const later = explanations.flatMap((each) =>
    each.kind === "left-alone" && each.importedAt !== undefined ? [[each.name, each.importedAt] as const] : [],
  );
  return {
    ...(definitions.length === 0 ? {} : { definitions }),
    // A late device reuses the proposal. What that said of the rest of the network is out of date.
    ...(unchanged && options.late === undefined && { unchanged }),
    ...(upgrades && { upgrades }),
    ...(notCorrected && options.late === undefined && { notCorrected }),
    ...(undone && { undone }),
    ...(withoutFile && { withoutFile }),
    ...(notices && { notices }),
    ...(removed.length === 0 ? {} : { notRestored: Object.fromEntries(removed) }),
    ...(later.length === 0 ? {} : { importedLater: Object.fromEntries(later) }),
  };
}
