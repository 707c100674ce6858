/** Submissions become proposals; goals before and after one are rendered for planning. */
import type { GraphActivities } from "../../contract/activities.ts";
import type { CompiledProposal } from "../../contract/activities/plan.ts";
import type { PlanTarget } from "../../contract/activities/observation.ts";
import type { ProposalDocument, SubmissionDocument, WishDocument } from "../../contract/documents.ts";
import type { Submission } from "../../contract/workflows.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import { isStoreError } from "../../graph/store-error.ts";
import type { DesiredDevice, DesiredState, RevisionBody } from "../../services/desired-state.ts";
import { statusesEqual } from "../../services/status.ts";
import {
  type CompiledSubmission,
  compilePut,
  compileRemove,
  schemasFor,
  compileRemoveDefinition,
} from "./compile-submission.ts";
import { compileRollback } from "./compile-rollback.ts";
import { canonicalText, readFormat } from "../../graph/documents/typed-documents.ts";
import { ownersOf } from "../plans/missing-owners.ts";
import { seenRevision } from "../devices/record-condition.ts";
import { RefusedError } from "../refused-error.ts";
import type { ServerContext } from "../server-context.ts";
import {
  type JudgedDevice,
  applyWrites,
  findingsOf,
  judgeProposal,
  policyDocument,
  refuseByPolicy,
} from "../validation-policy.ts";
import { instancesEqual } from "../../services/ownership/instance-differences.ts";
import { compileRevert } from "./compile-revert.ts";
import { servicesOfDriftPlan, targetChecks } from "../plans/target-checks.ts";
import { redacted } from "../devices/import/imported-changes.ts";
import { storeList } from "../../graph/documents/stored-list.ts";
import { compileStoredEdit } from "./compile-edit.ts";
import { withUnsentNodes } from "./unsent-nodes.ts";
import { entriesFor, sharedDocument } from "../../graph/documents/shared-documents.ts";
import { inGroups } from "../in-groups.ts";

export function proposalSteps(context: ServerContext): Pick<GraphActivities, "compileProposal" | "planTarget"> {
  return {
    async compileProposal({ submission, actor }) {
      const compiled = await withUnsentNodes(context, submission, await compile(context, submission, actor));
      const policy = context.validationPolicy;
      const judged = await judgeProposal(
        {
          ...compiled,
          schemas: await schemasFor(context, compiled.state),
          exemptionsOf: async (id) => context.quirksOf(await context.device(id)).exemptions,
        },
        policy,
      );
      if (policy !== undefined) refuseByPolicy(policy, judged);
      return storeProposal(context, submission, { ...compiled, judged });
    },

    async planTarget({ device, proposal, options }): Promise<PlanTarget> {
      const record = await context.device(device);
      const desired = await context.imported(record);
      refuseOtherModules(record, desired);
      const items = new Map([...desired.items].map(([path, each]) => [path, each.item]));
      const goalBefore = await context.desiredGoal(desired);
      const revision = await context.store.currentRevision();
      const validationPolicy =
        context.validationPolicy === undefined
          ? undefined
          : await context.store.documents.put(policyDocument(context.validationPolicy));
      const base = {
        ...{ device: await context.referenceOf(record), goalBefore, revision, proposal },
        ...(validationPolicy === undefined ? {} : { validationPolicy }),
      };
      if (proposal === undefined) {
        const earlier = await earlierGoal(context, desired, revision);
        const moved = earlier !== undefined && earlier.goal !== goalBefore;
        const owned = ownersOf(desired);
        return {
          ...(options &&
            (await targetChecks(context, record, await servicesOfDriftPlan(context, desired, options), options))),
          ...{ ...base, goalAfter: goalBefore, wish: undefined },
          ...(moved ? { earlier } : {}),
          ...(owned === undefined ? {} : { owners: await context.store.documents.put(canonicalText(owned)) }),
        };
      }
      const document = await sharedDocument<ProposalDocument>(context.read, proposal);
      const body = await sharedDocument<RevisionBody>(context.read, document.body);
      applyWrites(items, entriesFor(body.devices, [device])[0]);
      return {
        ...base,
        ...(await targetChecks(
          context,
          record,
          { services: body.services.filter((each) => each.kind === "put"), ifWritten: [] },
          options,
        )),
        goalAfter: await context.goalOf(desired.moduleSet, items.values()),
        wish: entriesFor(document.wishes, [device])[0]?.wish,
      };
    },
  };
}

/** Undefined where nothing can be told: history is pruned, the device had other modules then, or nothing was recorded since. */
async function earlierGoal(
  context: ServerContext,
  { device, moduleSet }: DesiredDevice,
  current: number,
): Promise<PlanTarget["earlier"]> {
  const since = await seenRevision(context.store, device);
  if (since === undefined || since >= current) return undefined;
  if (since >= (await context.store.newestRevision({ kind: "device", id: device }))) return undefined;
  const then = await context.store.desiredDevice(device, { revision: since }).catch((error: unknown) => {
    if (isStoreError(error, "pruned")) return undefined;
    throw error;
  });
  if (then?.moduleSet !== moduleSet) return undefined;
  return { since, goal: await context.desiredGoal(then) };
}

/** Two module sets have no common difference: what becomes of desired state is decided by an import first. */
function refuseOtherModules({ name, moduleSet }: DeviceRecord, desired: DesiredDevice): void {
  if (moduleSet === desired.moduleSet) return;
  throw new RefusedError(
    `the YANG modules of ${name} changed since its last import. Review with: tenure import ${name} --preview; then run: tenure import ${name}`,
    [],
  );
}

async function compile(context: ServerContext, submission: Submission, actor: string): Promise<CompiledSubmission> {
  switch (submission.kind) {
    case "put": {
      const document = await readFormat<SubmissionDocument>(context.read, submission.document, "tenure-submission/1");
      return compilePut(context, document);
    }
    case "remove":
      return compileRemove(context, submission.service);
    case "remove-definition":
      return compileRemoveDefinition(context, submission.definition);
    case "edit":
      return compileStoredEdit(context, submission.document, actor);
    case "rollback":
      return compileRollback(context, submission);
    case "revert":
      return compileRevert(context, submission.plan);
  }
}

const PROPOSAL_KINDS = {
  put: "put",
  edit: "edit",
  remove: "remove",
  "remove-definition": "remove",
  rollback: "rollback",
  revert: "rollback",
} as const;

async function storeProposal(
  context: ServerContext,
  submission: Submission,
  compiled: CompiledSubmission & { readonly judged: readonly JudgedDevice[] },
): Promise<CompiledProposal> {
  const { proposal, state, judged } = compiled;
  const { services, definitions, removedDefinitions = [] } = proposal.body;
  const body = await context.store.documents.put(canonicalText(proposal.body));
  const names = new Map([...state.devices.values()].map((device) => [device.device, device.name]));
  const wishes = await inGroups(proposal.wishes, async (wish) => ({
    device: wish.device,
    name: names.get(wish.device) ?? wish.device,
    wish: await context.store.documents.put(canonicalText({ format: "tenure-wish/1", ...wish } satisfies WishDocument)),
  }));
  const validated = findingsOf(judged);
  const findings = [...(compiled.warnings ?? []), ...(validated?.findings ?? [])];
  const document: ProposalDocument = {
    format: "tenure-proposal/1",
    kind: PROPOSAL_KINDS[submission.kind],
    ...(submission.kind === "rollback" ? { to: submission.to } : {}),
    services: services.map(({ name, kind }) => ({ name, effect: kind === "put" ? "put" : "removed" })),
    definitions: [
      ...definitions.map(({ name, version }) => ({ name, version, effect: "put" as const })),
      ...removedDefinitions.map((name) => ({
        name,
        version: state.definitions.get(name)?.version ?? "",
        effect: "removed" as const,
      })),
    ],
    explanations: await redacted(context, await schemasFor(context, state), proposal.explanations),
    wishes,
    statuses: proposal.body.statuses.map(({ service, status }) => ({ service, status: status.kind })),
    ...validated,
    ...(findings.length === 0 ? {} : { findings }),
    body,
  };
  return {
    proposal: await context.store.documents.put(canonicalText(document)),
    body,
    devices: await storeList(context.store, proposal.devices),
    services: services.map((write) => write.name).sort(),
    definitions: [
      ...new Set([
        ...definitions.map((each) => each.name),
        ...removedDefinitions,
        ...services.flatMap((write) => (write.kind === "put" ? [write.definition.name] : [])),
      ]),
    ].sort(),
    empty: changesNothing(proposal.body, state),
  };
}

/** A put of an instance exactly as it stands changes nothing, unless an item, link, definition or status does. */
function changesNothing(body: RevisionBody, state: DesiredState): boolean {
  const quiet = body.devices.every(
    (each) => each.put.length + each.remove.length + each.putLinks.length + each.removeLinks.length === 0,
  );
  return (
    quiet &&
    body.definitions.length === 0 &&
    (body.removedDefinitions ?? []).length === 0 &&
    body.statuses.every(({ service, status }) => {
      const present = state.services.get(service);
      return present !== undefined && statusesEqual(present.status, status);
    }) &&
    body.services.every((write) => {
      const present = state.services.get(write.name);
      return write.kind === "put" && present !== undefined && instancesEqual(present, write);
    })
  );
}
