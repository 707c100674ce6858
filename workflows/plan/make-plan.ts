/** Planning: every device is read and compared with what it shall become; the plan is stored under its digest. */
import { ApplicationFailure } from "@temporalio/workflow";
import type { CompiledProposal, StoredPlan } from "../../contract/activities/plan.ts";
import { originLocks } from "../../contract/commit.ts";
import type { PlanAndApplyInput, PlanOptions, Submission } from "../../contract/workflows.ts";
import type { PlanJob } from "../../contract/workflows/fleet.ts";
import { type FailureDetails, FailureType } from "../../contract/failure.ts";
import type { TransactionDevice } from "../../contract/workflows/transaction.ts";
import { graph } from "../activity-proxies.ts";
import type { PlanRun } from "./plan-run.ts";
import { type List, headOf, isStored } from "../../contract/list.ts";
import { type PlannedDevices, type UnreadDevice, groupPlanned } from "../../contract/planned-devices.ts";
import { readEach } from "../read/read-devices.ts";
import { sortNaturally } from "../../model/natural-order.ts";
import { namesText } from "../../plan/text/value-text.ts";

export interface MadePlan {
  readonly stored: StoredPlan;
  readonly devices: List<TransactionDevice>;
  /** Devices without a section, because they could not be read. Only a per-device plan has any. */
  readonly unreachable: List<UnreadDevice>;
  readonly body: string | undefined;
  readonly keys: readonly string[];
}

/** Throws an ApplicationFailure that names the device when an all-or-nothing plan cannot read one, or any plan none. */
export async function makePlan(run: PlanRun, draft?: true): Promise<MadePlan> {
  const { input } = run;
  const { options } = input;
  const { source, direction, paths, proposal, sections, unreachable, accepted, routes, links, emptyPath } =
    await readPlan(run, input.source);
  const [silent] = byName(unreachable);
  if (silent !== undefined && options.policy === "all-or-nothing")
    throw unreachableFailure(silent, unreachable, sections.length > 0 && mayBePerDevice(source, options));
  if (sections.length === 0 && silent !== undefined)
    throw ApplicationFailure.nonRetryable(
      `none of the plan's devices could be read; ${silent.name}: ${silent.message}`,
      FailureType.unreachable,
      { diagnostics: [], omitted: 0, remedy: silent.remedy } satisfies FailureDetails,
    );

  if (emptyPath !== undefined && input.follows === undefined)
    throw ApplicationFailure.nonRetryable(
      `${emptyPath} exists neither in desired state nor on the plan's devices. Run: tenure show DEVICE`,
      FailureType.refused,
    );

  let body = source.kind === "change" ? source.body : undefined;
  const keys = source.kind === "change" ? source.keys : [];
  if (source.kind === "drift" && source.direction === "accept") {
    const compiled = await graph.compileAccept({ plan: input.plan, devices: accepted });
    body = compiled.empty ? undefined : compiled.body;
  }
  const stored = await graph.storePlan({
    plan: input.plan,
    actor: input.actor,
    direction,
    options,
    proposal,
    body,
    paths,
    sections,
    unreachable,
    ...(routes && { routes }),
    ...(links && { links }),
    submission: source.kind === "change" ? source.submission : undefined,
    follows: input.follows,
    ...(draft && { draft }),
  });
  for (const { device, name } of headOf(unreachable)) run.names.set(device, name);
  run.stored = stored;
  run.approvals = stored.approvals;
  return { stored, body, keys, devices: sections, unreachable };
}

type Source = PlanAndApplyInput["source"];

const PER_DEVICE =
  "To change the other devices now, and these when they return, repeat the command with --policy per-device";
const NAMED_DEVICES = 20;

function byName(devices: List<UnreadDevice>): readonly UnreadDevice[] {
  return sortNaturally(headOf(devices), ({ name }) => name);
}

function unreachableFailure(first: UnreadDevice, all: List<UnreadDevice>, hasAlternative: boolean): ApplicationFailure {
  const names = byName(all).map(({ name }) => name);
  const which =
    all.length === 1 ? "" : `${String(all.length)} devices are unreachable: ${namesText(names, NAMED_DEVICES)}. `;
  return ApplicationFailure.nonRetryable(
    `${which}${first.name}: ${first.message}${hasAlternative ? `. ${PER_DEVICE}` : ""}`,
    FailureType.unreachable,
    { diagnostics: [], omitted: 0, remedy: first.remedy } satisfies FailureDetails,
  );
}

function mayBePerDevice(source: Source, { preview, step }: PlanOptions): boolean {
  if (source.kind !== "change" || (preview ?? step) !== undefined) return false;
  return source.submission?.kind !== "put" || source.submission.adopt !== true;
}

type ReadPlan = PlannedDevices & Pick<PlanJob, "direction" | "paths" | "proposal"> & { readonly source: Source };

/** A repair never blocks a change: if a device cannot be read, the plan is made again without the repairs on it. */
async function readPlan(run: PlanRun, source: Source): Promise<ReadPlan> {
  const { plan, actor, options, timing } = run.input;
  const change = source.kind === "change" ? source : undefined;
  const { direction, paths } = source.kind === "drift" ? source : { direction: "change" as const, paths: [] };
  const { proposal, submission, recompile } = change ?? {};
  const decisionMs = timing.confirmWindowMs - timing.reserveMs;
  const planned = await readEach(
    { kind: "plan", plan, direction, proposal, options, paths, decisionMs, ...(recompile && { reportsUnread: true }) },
    source.devices,
  );
  for (const { device, name } of headOf(planned)) run.names.set(device, name);
  const read = isStored(planned) ? await graph.groupPlanned({ planned, paths }) : groupPlanned(planned, paths);
  if (recompile === undefined || submission === undefined || read.unreachable.length === 0)
    return { ...read, source, direction, paths, proposal };
  const compiled = await graph.compileProposal({
    ...recompile,
    submission,
    actor,
    agent: options.agent,
    unread: read.unreachable,
  });
  return readPlan(run, changeSource(compiled, submission, options));
}

export function changeSource(
  { proposal, body, devices, empty }: CompiledProposal,
  submission: Submission,
  { test }: PlanOptions,
): Extract<Source, { readonly kind: "change" }> {
  const keys = originLocks(submission.kind === "put" ? submission.commit : undefined);
  return { kind: "change", proposal, body: empty || test !== undefined ? undefined : body, devices, keys, submission };
}
