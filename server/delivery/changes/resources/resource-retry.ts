/**
 * Plans a waiting resource once an import or an edit has met its precondition. A put that meets it includes the
 * resource in its own plan.
 */
import { compilePut } from "../put.ts";
import { type RetryScope, narrowOptions, originalOptions } from "./retry-options.ts";
import { startChange } from "../start-change.ts";
import type { SubmissionDocument } from "../../../../contract/documents.ts";
import { canonicalJson } from "../../../../graph/canonical-json.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import type { Proposal } from "../../../../services/ownership/propose.ts";
import { waitingDevices } from "../../../../services/resources/conditions.ts";
import { grouped } from "../../../../model/grouped.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";

const RETRIED = "Retried";

/** Returns the function that stops it. */
export function watchWaitingResources(context: RequestContext): () => Promise<void> {
  const { store, tasks } = context;
  let seen: number | undefined;
  return tasks.start("waiting-resources", async () => {
    const revision = await store.currentRevision();
    if (revision === seen || context.policies?.alert() !== undefined) return;
    // A failure waits for the next revision, because its plan may have been started.
    seen = revision;
    for (const [put, waiting] of grouped(await notYetRetried(store), (each) => String(each.revision)))
      await planDue(context, waiting, Number(put));
  }).stop;
}

async function planDue(context: RequestContext, waiting: readonly ServiceState[], revision: number): Promise<void> {
  const { store } = context;
  const submission: SubmissionDocument = {
    format: "tenure-submission/1",
    files: [],
    retry: waiting.map(({ name }) => name),
  };
  const { proposal } = await compilePut(context, submission);
  const due = waiting.filter(({ name }) => proposal.body.services.some((each) => each.name === name));
  if (due.length === 0) return;
  const document = await store.documents.put(canonicalJson(submission));
  // The author stays the same, so that rules against self-approval hold.
  const actor = (await store.revision(revision))?.actor ?? "tenure";
  const kept = narrowOptions(await originalOptions(store, revision), await scopeOf(store, proposal));
  const { plan } = await startChange(
    context,
    { kind: "put", document },
    { change: { ...kept, mode: "plan" }, actor, isAutomatic: true },
  );
  for (const { name } of due) {
    await store.recordCondition({
      subject: { kind: "service", name },
      type: RETRIED,
      status: "true",
      reason: "PreconditionMet",
      message: `planned again as ${plan}`,
      path: undefined,
      revision,
      observation: undefined,
    });
  }
}

async function scopeOf(store: GraphStore, { body, devices }: Proposal): Promise<RetryScope> {
  const ids = new Set(devices);
  const written = new Set(
    body.devices.filter(({ put, remove }) => put.length + remove.length > 0).map(({ device }) => device),
  );
  const planned = (await store.devices()).filter(({ id }) => ids.has(id));
  const services = body.services.filter((each) => each.kind === "put");
  return { services, planned, changed: planned.filter(({ id }) => written.has(id)) };
}

/** One plan for each put, so that a rejected plan does not return. */
async function notYetRetried(store: GraphStore): Promise<ServiceState[]> {
  const services: ServiceState[] = [];
  for (const service of (await store.services()).filter((each) => waitingDevices(each).length > 0)) {
    const conditions = await store.conditions({ kind: "service", name: service.name });
    if (!conditions.some(({ type, revision }) => type === RETRIED && revision === service.revision))
      services.push(service);
  }
  return services;
}
