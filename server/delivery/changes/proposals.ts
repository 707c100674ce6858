/** Compiles and validates a submission, and stores the result as a proposal. */
import type { GraphActivities } from "../../../contract/activities.ts";
import type { CompiledProposal, ProposalRequest } from "../../../contract/activities/plan.ts";
import type { ProposalDocument, SubmissionDocument, WishDocument } from "../../../contract/documents.ts";
import type { Submission } from "../../../contract/workflows.ts";
import { FailureType } from "../../../contract/failure.ts";
import { RefusedError } from "../../base/refused-error.ts";
import type { DesiredState, RevisionBody } from "../../../services/desired-state.ts";
import { type CompiledSubmission, schemasFor } from "../../inventory/compile-context.ts";
import { compilePut } from "./put.ts";
import { compilePortEdit } from "./port-edit.ts";
import type { PutTerms } from "./put-state.ts";
import { compileRemove, compileRemoveDefinition } from "./removal.ts";
import { compileRollback } from "./rollback.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { findingsOf, judgeProposal, refuseByPolicy } from "../../intent/validation-policy.ts";
import { compileRevert } from "./revert.ts";
import { redacted } from "../../inventory/devices/import/imported-changes.ts";
import { loadList, storeList } from "../../../graph/documents/stored-list.ts";
import { compileStoredEdit } from "./edit.ts";
import { withUnsentNodes } from "./unsent-nodes.ts";
import { inGroups } from "../../base/in-groups.ts";
import { refuseDesiredChanges } from "./ownership-only.ts";
import { knownDrift } from "./known-drift.ts";
import { definitionChanges } from "../plans/planning/definition-changes.ts";
import { redactedInstanceChanges } from "../plans/planning/instance-changes.ts";
import { changedStatuses } from "../plans/planning/status-changes.ts";
import { planTarget } from "./plan-target.ts";
import { compileDecommission } from "../../inventory/devices/lifecycle/decommission-proposal.ts";
import { admit } from "../plans/guards.ts";
import { differingHoldWarnings } from "../plans/holds/put-warnings.ts";
import { effectiveWrites } from "../../base/stored/plan-scope.ts";
import { documentsOf, fileOf } from "../../../services/instance-details.ts";
import { decryptedSubmission } from "../../base/stored/stored-submission.ts";
import { redactedRefusal } from "./redacted-refusal.ts";
import type { PlannedInstance } from "../../../plan/documents/plan-document.ts";
import { hiddenParameters } from "../../intent/services/hidden-parameters.ts";
import { compileSeparately } from "../commits/separate/compile-separately.ts";
import type { JudgedSubmission } from "../commits/separate/needs-held.ts";
import type { DocumentScope } from "../commits/separate/separate-commits.ts";
import { updateDialect } from "../../inventory/dialects/update-dialect.ts";
import { assumedContext } from "../procedures/preview/assumed-context.ts";
import { assumedConfiguration } from "../procedures/preview/preview-chain.ts";
import { refuseOtherDevices } from "../procedures/round-put.ts";
import { type Notice, storedNotices } from "../../base/stored/notices.ts";
import { REDACTED } from "../../../model/redacted.ts";

/** More than a search attribute holds. */
const MAX_NAMED_SERVICES = 400;

/** `throwIfCancelled` ends a compilation that nobody waits for any more. */
export function proposalSteps(
  server: ServerContext,
  throwIfCancelled: () => void = () => undefined,
): Pick<GraphActivities, "compileProposal" | "planTarget"> {
  return {
    async compileProposal(request) {
      const { submission } = request;
      const context = await assumedContext(server, request.base);
      const compiled = await compileSeparately(context, submission, (documentScope) =>
        admitted(context, request, { documentScope, throwIfCancelled }),
      );
      return storeProposal(context, submission, compiled);
    },
    async planTarget(request) {
      const base = request.options?.preview?.base;
      if (base === undefined) return planTarget(server, request);
      await updateDialect(server, request.device);
      const target = await planTarget(await assumedContext(server, base), request);
      const assumed = await assumedConfiguration(server, base, request.device);
      return assumed === undefined ? target : { ...target, assumed };
    },
  };
}

interface Compilation {
  readonly documentScope: DocumentScope | undefined;
  readonly throwIfCancelled: () => void;
}

async function admitted(
  context: ServerContext,
  request: ProposalRequest,
  compilation: Compilation,
): Promise<JudgedSubmission> {
  const proposed = await withUnsentNodes(context, request.submission, await compile(context, request, compilation));
  compilation.throwIfCancelled();
  const compiled = await admit(context, proposed, request);
  const policy = context.validationPolicy;
  const judged = await judgeProposal(
    {
      ...compiled,
      treesOf: (device, writes) => context.goals.trees(device, writes),
      exemptionsOf: async (id) => context.quirksOf(await context.device(id)).exemptions,
    },
    policy,
  );
  if (policy !== undefined) refuseByPolicy(policy, judged);
  return { ...compiled, judged };
}

async function compile(
  context: ServerContext,
  request: ProposalRequest,
  { documentScope, throwIfCancelled }: Compilation,
): Promise<CompiledSubmission> {
  const { submission, scope: roles } = request;
  const { limitsSecretRefs } = submission;
  switch (submission.kind) {
    case "put": {
      const document = await decryptedSubmission(context.store, submission.document);
      const unread = await loadList(context.store, request.unread ?? []);
      // A retry compiles only documents that a person has approved.
      const agent = document.retry === undefined ? request.agent : undefined;
      const terms: PutTerms = {
        driftOf: (id) => knownDrift(context, id),
        commit: submission.commit,
        documentScope,
        hiddenOf: async (service) => (await hiddenParameters(context))(documentsOf(service), service.targets),
        roles,
        throwIfCancelled,
        unread,
      };
      const limited = { ...context, agent, limitsSecretRefs };
      if (document.portEdit !== undefined) return compilePortEdit(limited, document.portEdit, terms);
      const compiled = await compilePut(limited, document, terms).catch(async (error: unknown) => {
        throw error instanceof RefusedError ? await redactedRefusal(context, document, error) : error;
      });
      const [silent] = unread;
      if (silent && asksOnlyRepair(document) && compiled.proposal.body.services.length === 0)
        throw new RefusedError(`${silent.name}: ${silent.message}`, [], FailureType.unreachable, {
          remedy: silent.remedy,
        });
      refuseOtherDevices(compiled, document.onlyDevice);
      await refuseDesiredChanges(context, compiled, submission.adopt === true);
      return withNotices(compiled, await differingHoldWarnings(context, submission, request));
    }
    case "remove":
      return compileRemove(context, submission);
    case "remove-definition":
      return compileRemoveDefinition(context, submission.definition);
    case "decommission":
      return compileDecommission(context.store, submission.devices);
    case "edit":
      return compileStoredEdit(context, submission.document, { ...request, limitsSecretRefs });
    case "rollback":
      return compileRollback(context, submission);
    case "revert":
      return compileRevert(context, submission.plan);
  }
}

function withNotices(compiled: CompiledSubmission, added: readonly Notice[]): CompiledSubmission {
  if (added.length === 0) return compiled;
  const notices = [...added, ...(compiled.terms?.notices ?? [])];
  return { ...compiled, terms: { ...compiled.terms, notices } };
}

const PROPOSAL_KINDS = {
  put: "put",
  edit: "edit",
  remove: "remove",
  "remove-definition": "remove",
  decommission: "remove",
  rollback: "rollback",
  revert: "rollback",
} as const;

async function storeProposal(
  context: ServerContext,
  submission: Submission,
  compiled: JudgedSubmission,
): Promise<CompiledProposal> {
  const { proposal, state, judged } = compiled;
  const { services } = proposal.body;
  const instances = await redactedInstanceChanges(context, proposal.body, state.services);
  const body = await storeBody(context, proposal.body, instances);
  const names = new Map([...state.devices.values()].map((device) => [device.device, device.name]));
  const wishes = await inGroups(proposal.wishes, async (intent) => ({
    device: intent.device,
    name: names.get(intent.device) ?? intent.device,
    wish: await context.store.documents.put(
      canonicalText({ format: "tenure-wish/1", ...intent } satisfies WishDocument),
    ),
  }));
  const validated = findingsOf(judged);
  const findings = [...(compiled.warnings ?? []), ...(validated?.findings ?? [])];
  const { notices = [], ...terms } = compiled.terms ?? {};
  const document: ProposalDocument = {
    format: "tenure-proposal/1",
    kind: PROPOSAL_KINDS[submission.kind],
    ...(submission.kind === "rollback" ? { to: submission.to } : {}),
    services: services.map(({ name, kind }) => ({ name, effect: kind === "put" ? "put" : "removed" })),
    ...(await definitionChanges(context, proposal.body, state)),
    ...(instances.length === 0 ? {} : { instances }),
    ...terms,
    ...storedNotices(notices),
    explanations: await redacted(context, await schemasFor(context, state), proposal.explanations),
    wishes,
    statuses: changedStatuses(proposal.body, submission, state.services).map(({ service, status }) => ({
      service,
      status: status.kind,
      ...(status.kind === "inconsistent" && fileOf(state.services.get(service))),
    })),
    ...validated,
    ...(findings.length === 0 ? {} : { findings }),
    body,
  };
  return {
    proposal: await context.store.documents.put(canonicalText(document)),
    body,
    devices: await storeList(context.store, proposal.devices),
    services: services
      .map((write) => write.name)
      .sort()
      .slice(0, MAX_NAMED_SERVICES),
    empty: changesNothing(proposal.body, state),
    ...(proposal.repairOnly && { hasOptionalDevices: true }),
  };
}

/** Parameters are JSON text within the JSON, so none of their values matches. */
const DIGESTS = /(?<=")[0-9a-f]{64}(?=")/gu;

/** The body holds the parameters. It is encrypted unless the plan shows all of them anyway. */
function storeBody({ store }: ServerContext, body: RevisionBody, shown: readonly PlannedInstance[]): Promise<string> {
  const text = canonicalText(body);
  return shown.some(({ after }) => after && JSON.stringify(after.parameters).includes(REDACTED))
    ? store.documents.putEncrypted(text, [...new Set(text.match(DIGESTS))])
    : store.documents.put(text);
}

/** Putting an unchanged instance is no change, unless a node, link, definition or status changes. */
function changesNothing(body: RevisionBody, state: DesiredState): boolean {
  const { definitions, removedDefinitions, removedDevices } = body;
  const writes = [
    ...Object.values(effectiveWrites(body, state.services)),
    definitions,
    removedDefinitions,
    removedDevices,
  ];
  return writes.every((list) => (list ?? []).length === 0);
}

/** A put of single files that changes no service asked for nothing but their repair. */
function asksOnlyRepair({ repair, directories, refresh, allTargets }: SubmissionDocument): boolean {
  const namesFiles = directories === undefined && refresh === undefined && allTargets !== true;
  return repair === undefined || (namesFiles && repair !== false);
}
