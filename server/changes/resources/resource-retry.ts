/**
 * Plans a waiting resource once an import or an edit has met its precondition. A put that meets it includes the
 * resource in its own plan.
 */
import { setTimeout } from "node:timers/promises";
import type { Logger } from "pino";
import { type CompileContext } from "../compile-context.ts";
import { compilePut } from "../put.ts";
import { type RetryScope, narrowOptions, originalOptions } from "./retry-options.ts";
import { type ChangeContext, startChange } from "../start-change.ts";
import type { SubmissionDocument } from "../../../contract/documents.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import type { Proposal } from "../../../services/ownership/propose.ts";
import { waitingDevices } from "../../../services/resources/conditions.ts";
import { grouped } from "../../../model/grouped.ts";
import type { ServerContext } from "../../server-context.ts";

interface RetryOptions extends ChangeContext {
  readonly context: CompileContext & Partial<Pick<ServerContext, "policies">>;
  readonly logger: Logger;
}

const POLL_MS = 2_000;
const RETRIED = "Retried";

/** Returns the function that stops it. */
export function watchWaitingResources(options: RetryOptions): () => Promise<void> {
  const stop = new AbortController();
  const ended = watch(options, stop.signal);
  return () => {
    stop.abort();
    return ended;
  };
}

async function watch(options: RetryOptions, signal: AbortSignal): Promise<void> {
  const { store } = options;
  let seen: number | undefined;
  while (await setTimeout(POLL_MS, true, { signal }).catch(() => false)) {
    try {
      const revision = await store.currentRevision();
      if (revision === seen || options.context.policies?.alert() !== undefined) continue;
      seen = revision;
      for (const [put, waiting] of grouped(await notYetRetried(store), (each) => String(each.revision)))
        await planDue(options, waiting, Number(put));
    } catch (error) {
      options.logger.warn({ err: error }, "cannot retry waiting resources; trying again at the next revision");
    }
  }
}

async function planDue(options: RetryOptions, waiting: readonly ServiceState[], revision: number): Promise<void> {
  const { store } = options;
  const submission: SubmissionDocument = {
    format: "tenure-submission/1",
    files: [],
    retry: waiting.map(({ name }) => name),
  };
  const { proposal } = await compilePut(options.context, submission);
  const due = waiting.filter(({ name }) => proposal.body.services.some((each) => each.name === name));
  if (due.length === 0) return;
  const document = await store.documents.put(canonicalJson(submission));
  // The author stays the same, so that rules against self-approval hold.
  const actor = (await store.revision(revision))?.actor ?? "tenure";
  const kept = narrowOptions(await originalOptions(store, revision), await scopeOf(store, proposal));
  const { plan } = await startChange(
    options,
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
