/** Why the plan after the merge may differ from a preview. Neither a device nor the forge is contacted. */
import { shortCommit } from "../../../../contract/commit.ts";
import { digestOf } from "../../../../graph/canonical-json.ts";
import { readObservation } from "../../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { DesiredState } from "../../../../services/desired-state.ts";
import { basisReasons } from "../../../../services/ownership/basis.ts";
import type { CacheKind } from "../../../base/caches.ts";
import { appliedTo } from "../../../base/stored/origins.ts";
import { unversionedInputs } from "../../../intent/compliance/plan-gate.ts";
import { IN_SYNC } from "../../../inventory/devices/device-views.ts";
import { planRequirement } from "../../../delivery/plans/consent/plan-requirement.ts";
import { staleBecause } from "../../../delivery/plans/guards.ts";
import { readSection } from "../../../base/stored/plan-document.ts";
import { effectiveWrites } from "../../../base/stored/plan-scope.ts";
import { appliedSince, changedDeviceReason } from "../../../delivery/plans/staleness/stale-summary.ts";
import { UNNUMBERED } from "../../../../graph/plans/plan-view.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { readPresentInputs } from "../../../intent/services/lifecycle/outdated-services.ts";
import { heldIn, unappliedJobs } from "../branch-history.ts";
import { isIdle } from "../../../delivery/plans/carry/change-parts.ts";
import { jsonDigest } from "../../../base/json-digest.ts";
import { type CiContext, originOf } from "../ci-context.ts";
import { type CiJob, pullKey } from "../ci-log.ts";
import {
  changedAllocations,
  changedInputs,
  changedInventory,
  changedOutsideGit,
  writtenBasis,
} from "./changed-state.ts";
import { type Draft, readDraft, shownPreviews } from "./draft.ts";
import { type Reason, deviceReason, fewReasons } from "../../../../plan/review/reason.ts";
import { reasonsByCause } from "../../../../plan/review/brief/stale-reasons.ts";
import { followsEvent } from "../../../../graph/clock/event-order.ts";
import { areIndependent, leftOutBy, proposalFootprint } from "../../../delivery/commits/separate/footprint.ts";
import { groupBy } from "../../../../model/grouped.ts";
import { changedSteps } from "../../../delivery/procedures/procedure-staleness.ts";

type Reasons = Promise<readonly Reason[]>;

const REASONS: CacheKind<readonly Reason[]> = { name: "outdated-previews", bytes: ({ length }) => 200 + 600 * length };

export async function outdatedBecause(context: CiContext, draft: Draft): Reasons {
  const { store, caches } = context;
  const { job } = draft;
  const cached = (key: readonly unknown[], compute: () => Reasons): Reasons =>
    caches.load(REASONS, JSON.stringify([job.id, ...key]), async () => fewReasons(await compute()));
  const put = Math.max(0, ...appliedTo(store, [originOf(context, job.directory)]).map(({ revision }) => revision));
  const inventory = await inventoryDigest(store);
  const inputs = [await store.currentRevision(), put, inventory, await unversionedInputs(context)];
  const reasons = [...(await cached(inputs, () => changedDesiredState(context, draft, put, inventory)))];
  // The later steps of a procedure were planned on assumed configurations.
  for (const [{ device: id, section }] of groupBy(draft.sections, ({ device }) => device)) {
    const {
      status,
      observation,
      record = 0,
      time = "",
    } = (await store.condition({ kind: "device", id }, IN_SYNC)) ?? {};
    if (observation === undefined || !followsEvent({ record, time }, job.createdAfter, job.created)) continue;
    const read = { observation, hasDrift: status === "false" };
    reasons.push(...(await cached([section, read], () => changedDrift(context, job, section, read))));
  }
  return fewReasons([...reasons, ...(await unappliedSince(context, draft))]);
}

/** What happened between the last plan that the pull request showed and this job's, if their digests differ. */
export async function changesSincePreview(context: CiContext, job: CiJob): Promise<readonly string[]> {
  const compare = async (): Reasons => {
    const earlier = await readDraft(context, shownPreviews(context, job).at(-1));
    const own = await readDraft(context, job);
    if (earlier === undefined || own === undefined || earlier.digest === own.digest) return [];
    return fewReasons([
      ...(await outdatedBecause(context, earlier)),
      ...changedAllocations(earlier.body, own.body).map(stale),
    ]);
  };
  return reasonsByCause((await unlessPruned(compare())) ?? []);
}

export async function servicesAt(store: GraphStore, revision?: number): Promise<DesiredState["services"]> {
  const services = await store.services(revision === undefined ? undefined : { revision });
  return new Map(services.map((each) => [each.name, each]));
}

/** Covers what services and approval rules read of the devices. That changes without a revision. */
export async function inventoryDigest(store: GraphStore): Promise<string> {
  const devices = await store.devices();
  return digestOf(
    JSON.stringify(devices.map((each) => [each.name, each.labels, each.variables, each.providerConfigRef])),
  );
}

/** `put` is the revision of the origin's last applied commit. */
async function changedDesiredState(context: CiContext, draft: Draft, put: number, inventory: string): Reasons {
  const { store } = context;
  const { job, body } = draft;
  const { revision = await store.currentRevision() } = job;
  if (revision < ((await store.prunedAt())?.revision ?? 0) || revision > (await store.currentRevision()))
    return [stale("the desired state that it was made from is no longer stored")];
  if (draft.header.procedure !== undefined) return changedSteps(context, draft.header.procedure);
  const origin = originOf(context, job.directory);
  const then = await servicesAt(store, revision);
  const basis = body && writtenBasis(body);
  const now = await store.desiredState({ devices: basis?.devices.map(({ device }) => device) ?? [], services: "all" });
  const changes = [
    ...(body ? changedInputs(body, then, now.services) : []),
    ...changedOutsideGit(origin, await servicesAt(store, Math.max(revision, put)), now.services),
    // A put can leave a service outdated, and repeating the job must still help.
    ...(inventory === job.inventory
      ? []
      : changedInventory(origin, body, now.services, await readPresentInputs(store))),
  ];
  const reasons = [...(basis ? basisReasons(now, basis) : []), ...changes.map(stale)];
  // A body cannot be judged against a state that it no longer fits.
  if (reasons.length > 0 || draft.isEmpty) return reasons;
  const change = body && { ...body, ...effectiveWrites(body, then) };
  return [
    ...(await staleBecause(context, { body: change })),
    ...(await changedRequirement(context, { ...draft, body: change })),
  ];
}

async function changedRequirement(context: CiContext, { header, sections, body }: Draft): Reasons {
  try {
    const stateCheck = header.noCheck ? "skip" : "run";
    const plan = { direction: header.direction, sections, body, isOwnershipOnly: false, stateCheck } as const;
    const { approval } = await planRequirement(context, context.approvalPolicy, plan);
    return jsonDigest([approval]) === jsonDigest([header.approval])
      ? []
      : [{ code: "approvals-changed", message: "the approvals that it needs have changed" }];
  } catch (error) {
    if (error instanceof RefusedError) return [{ code: "approvals-changed", message: error.message }];
    throw error;
  }
}

/** Only a new plan shows whether drift touches the change. */
async function changedDrift(
  { store, read }: CiContext,
  job: CiJob,
  digest: string,
  { observation, hasDrift }: { readonly observation: string; readonly hasDrift: boolean },
): Reasons {
  const section = await readSection(store, digest);
  const hadDrift = section.findings.some(({ kind }) => kind === "drift");
  if (!hasDrift || (isIdle(section) && !hadDrift))
    return hadDrift ? [deviceReason("stale", section.name, `the drift on ${section.name} was resolved`)] : [];
  const then = await readObservation(read, section.observation);
  const now = await readObservation(read, observation);
  if (then.moduleSet !== now.moduleSet)
    return [deviceReason("modules-changed", section.name, `the YANG modules of ${section.name} changed`)];
  if (then.content === now.content) return [];
  const planned = { record: job.createdAfter ?? UNNUMBERED, time: new Date(job.created).toISOString() };
  return [changedDeviceReason(section.name, await appliedSince(store, section.device, planned))];
}

/** The ids of the held commits that share no document with the preview. */
export async function independentCommits(context: CiContext, { job, header }: Draft): Promise<readonly string[]> {
  const held = await heldIn(context, job.directory);
  if (held.length === 0 || header.proposal === undefined) return [];
  const own = await proposalFootprint(context.store, header.proposal);
  return held.filter(({ footprint }) => areIndependent(own, footprint)).map(({ separate }) => separate.commit.link.id);
}

/** A commit that the preview lacks or left out. The plan after the merge leaves it out only while it is held. */
async function unappliedSince(context: CiContext, draft: Draft): Reasons {
  const { job, header } = draft;
  const unapplied = unappliedJobs(context, job.directory).filter(
    (each) => pullKey(each) !== pullKey(job) && each.procedure === undefined,
  );
  if (unapplied.length === 0) return [];
  if (header.procedure !== undefined) return commitBeforeProcedure(context, job, unapplied);
  const left = (await leftOutBy(context.store, header.proposal)).map(({ commit }) => commit.link.id);
  const ids = unapplied.map(({ commit }) => commit.id);
  const merged = ids.filter((id) => job.ancestors?.includes(id) === false);
  const absent = ids.filter((id) => left.includes(id) || merged.includes(id));
  const independent = absent.length === 0 ? [] : await independentCommits(context, draft);
  const id = absent.filter((each) => !independent.includes(each)).at(-1);
  if (id === undefined) return [];
  const why = merged.includes(id) ? "was merged and is not applied" : "is no longer scheduled";
  const message = `commit ${shortCommit(id)} ${why}, so this plan would include its changes`;
  return [{ code: "commit-missing", subject: { kind: "commit", name: id }, message }];
}

/** After its merge, the procedure would be refused, and that refusal would withdraw the plan of the earlier commit. */
async function commitBeforeProcedure(context: CiContext, job: CiJob, unapplied: readonly CiJob[]): Reasons {
  const held = (await heldIn(context, job.directory)).map(({ separate }) => separate.commit.link.id);
  const merged = unapplied.map(({ commit }) => commit.id).filter((id) => job.ancestors?.includes(id) === false);
  const id = merged.filter((each) => !held.includes(each)).at(-1);
  if (id === undefined) return [];
  const message = `commit ${shortCommit(id)} was merged and is not applied, so this procedure could not run yet`;
  return [{ code: "commit-missing", subject: { kind: "commit", name: id }, message }];
}

function stale(message: string): Reason {
  return { code: "stale", message };
}
