/** The results of the runs that contact or read devices. */
import { z } from "zod";
import { MONITORED_KINDS } from "../../../plan/documents/monitored-kinds.ts";
import { strings } from "../common.ts";
import type { Output } from "../schema.ts";
import { deviceError, deviceReference } from "./views.ts";

const failure = deviceError.extend({ device: z.string() }).meta({ id: "DeviceFailure" });

function outcome<Kind extends string, Shape extends z.ZodRawShape>(kind: Kind, id: string, shape: Shape) {
  return z
    .object({
      kind: z.literal(kind),
      device: z.string(),
      ...shape,
      unmanaged: z.int().exactOptional().describe("The number of unmanaged nodes."),
      scopeReport: z.string().exactOptional().describe("The digest of the document that lists them."),
    })
    .meta({ id });
}

const failedRead = outcome("failed", "FailedRead", deviceError.shape);

const importOutcome = z.discriminatedUnion("kind", [
  outcome("imported", "ImportedDevice", {
    revision: z.int(),
    items: z.int(),
    /** Added or with another value; a type that changes alone is counted under `retyped`. */
    changed: z.int(),
    removed: z.int(),
    retyped: z.int().describe("Nodes of which only the type changed."),
    unfit: z.int().describe("Removed nodes that the device's new modules do not allow."),
    /** Services that become another status, or require what the device lacks or contradicts. */
    affectedServices: strings,
    evidence: z.int().describe("Nodes that a service requires and the device lacks or contradicts."),
    report: z.string().describe("The digest of the document that lists all changes."),
    unrestorable: z
      .int()
      .exactOptional()
      .describe("The number of new CLI lines that no plan can write to a replacement. The report lists them."),
    secretsGuessedBy: z
      .string()
      .exactOptional()
      .describe("In a first import: the profile, if it only guesses which lines have secrets."),
  }),
  outcome("unchanged", "UnchangedDevice", { items: z.int() }),
  outcome("drift", "DriftedImport", {
    differences: z.int().describe("The nodes in which the device differs. They did not become desired state."),
    report: z.string().describe("The digest of the document that lists them, and the unfit nodes."),
    imported: z
      .object({
        revision: z.int(),
        changed: z.int().describe("Newly readable nodes, and nodes that are now encrypted."),
        unfit: z.int().describe("Removed nodes that the device's new modules do not allow."),
        affectedServices: strings,
      })
      .exactOptional()
      .describe("Present if the import changes desired state, as for new modules."),
  }),
  failedRead,
]);

const driftOutcome = z.discriminatedUnion("kind", [
  outcome("in-sync", "InSyncDevice", { revision: z.int() }),
  outcome("drift", "DriftedDevice", {
    revision: z.int(),
    operations: z.int(),
    undecided: z.int().exactOptional().describe("Differences that need a decision, such as changed secrets."),
    section: z.string().describe("The digest of the plan section that would correct the drift."),
  }),
  failedRead,
]);

const resourceStatus = z
  .object({
    kind: z.enum(MONITORED_KINDS),
    name: z.string().describe("An interface name or a peer address."),
    vrf: z.string().optional(),
    up: z.boolean(),
    state: z.string().describe("`missing` for a declared resource that the device does not report."),
    services: strings.describe("The services that declare it."),
    expected: z.enum(["up", "down"]).optional(),
  })
  .meta({ id: "ResourceStatus" });
export type ResourceStatusView = Output<typeof resourceStatus>;

const deviceState = z
  .object({
    device: z.string(),
    name: z.string(),
    resources: z.array(resourceStatus),
    unsupported: z.array(z.enum(MONITORED_KINDS)).describe("Kinds for which the device has no state model."),
    values: z.array(z.object({ path: z.string(), value: z.unknown() })),
    unreadable: strings,
    error: deviceError.optional(),
  })
  .meta({ id: "OperationalState" });
export type DeviceStateView = Output<typeof deviceState>;

export const answerView = z
  .object({
    text: z.string().describe("The device's output, without secrets. It may contain control characters."),
    omittedLines: z.int().optional().describe("The lines at its end that exceed the limit."),
    noReply: z.literal(true).optional().describe("It is the output of a ping that got no reply."),
  })
  .meta({ id: "Answer" });
export type AnswerView = Output<typeof answerView>;

const execResult = z
  .object({
    answers: z.array(
      z.object({
        answer: z.string().describe("The digest for GET /v1/answers/{answer}."),
        devices: strings.describe("The names of the devices that gave this answer."),
      }),
    ),
    failures: z.array(failure.extend({ name: z.string() })),
  })
  .meta({ id: "ExecResult" });

/** By the kind of run, which is the first part of its id. */
export const runResults = {
  device: z.object({ device: deviceReference, modules: z.int(), profile: z.string() }).meta({ id: "ContactResult" }),
  inventory: z.object({ failures: z.array(failure) }).meta({ id: "InventoryResult" }),
  probe: z
    .object({ report: z.string().describe("The digest of the report that GET /v1/probes/{probe} returns.") })
    .meta({ id: "ProbeResult" }),
  import: z.object({ outcomes: z.array(importOutcome) }).meta({ id: "ImportResult" }),
  discovery: z
    .object({
      outcomes: z.array(
        z.object({
          device: z.string(),
          findings: z.string().describe("The digest for GET /v1/discoveries/{findings}."),
        }),
      ),
    })
    .meta({ id: "DiscoveryResult" }),
  pull: z.object({ files: z.string().describe("The digest for GET /v1/pulls/{files}.") }).meta({ id: "PullResult" }),
  drift: z.object({ outcomes: z.array(driftOutcome) }).meta({ id: "DriftResult" }),
  state: z.object({ devices: z.array(deviceState) }).meta({ id: "StateResult" }),
  exec: execResult,
};
export type RunKind = keyof typeof runResults;
export type RunResult<Kind extends RunKind> = Output<(typeof runResults)[Kind]>;
export type StateReport = RunResult<"state">;
