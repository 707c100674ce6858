import { z } from "zod";
import { AUTHORSHIPS } from "../../../plan/apply/write-answers.ts";
import type { Lesson } from "../../documents.ts";
import { CONTACT_FAILURES } from "../../failure.ts";
import { type ReportedFacts, WRITE_KINDS, WRITE_STATES } from "../../transaction-record.ts";
import { strings } from "../common.ts";
import type { Output } from "../schema.ts";
import { reasonFacts } from "../reasons.ts";
import { readSource } from "../running/views.ts";
import { stateReportSchema } from "../../../plan/state/state-schema.ts";

export const claimRequest = z.strictObject({ transaction: z.string().min(1), device: z.string().min(1) });
const claim = claimRequest.extend({ claim: z.string().min(1) });
export const fenceRequest = claim.extend({ token: z.number().int(), write: z.enum(WRITE_KINDS) });

const text = z.string().exactOptional();
const flag = z.boolean().exactOptional();
const count = z.number().int().min(0).exactOptional();
const maybeText = z.string().optional();
const failureType = z.enum(CONTACT_FAILURES).optional();

const difference = z
  .object({ path: z.string(), expected: maybeText, found: maybeText, lines: text })
  .transform(({ expected, found, ...rest }) => ({ ...rest, expected, found }));

const outcome = z
  .object({
    device: z.string(),
    kind: z.enum(["applied", "not-applied", "rolled-back", "compensated", "compensation-refused", "unknown"]),
    message: maybeText,
    failureType,
    observation: maybeText,
    differences: z.array(difference),
    shown: text,
    undo: strings.exactOptional(),
  })
  .transform(({ message, observation, ...rest }) => ({ ...rest, message, observation }));

const commandRecord = z.object({
  accepted: z.int().min(0),
  sent: z.int().min(0),
  isRefused: flag,
  reads: z.array(z.object({ after: z.int().min(0), observation: z.string() })),
});

const facts: z.ZodType<ReportedFacts> = z.strictObject({
  state: z.enum(WRITE_STATES).exactOptional(),
  edited: flag,
  commits: count,
  commit: z.enum(["unanswered", "timed-out", "rejected", "effective"]).exactOptional(),
  confirm: z.enum(["none", "unanswered"]).exactOptional(),
  cancelled: flag,
  compensations: count,
  authorship: z.array(z.object({ kind: z.enum(AUTHORSHIPS), count: z.number().int().min(1) })).exactOptional(),
  rehearsed: flag,
  unseenUndone: flag,
  secretsUnconfirmed: flag,
  commands: commandRecord.exactOptional(),
  undos: z.array(commandRecord.extend({ before: z.string(), effects: z.string() })).exactOptional(),
  walkStart: text,
  undoRefusals: strings.exactOptional(),
  commitId: z.string().exactOptional(),
  pendingBlocksLock: flag,
  hidesSessions: flag,
  savesByCommit: flag,
  savers: strings.exactOptional(),
  failedVerification: flag,
  login: z.enum(["before", "after"]).exactOptional(),
  before: text,
  written: text,
  madeUnmanaged: strings.exactOptional(),
  seen: text,
  adopted: text,
  learned: text,
  baseline: text,
  stateReport: stateReportSchema.exactOptional(),
  failedReads: count,
  warnings: strings.exactOptional(),
  failure: text,
  failureReason: reasonFacts.extend({ failureType }).exactOptional(),
  rejected: flag,
  trouble: text,
  troubles: count,
  blocked: z.enum(["no", "login", "conflict"]).exactOptional(),
  saving: z
    .union([
      z.object({ kind: z.literal("saved") }),
      z.object({ kind: z.enum(["failed", "withheld", "disabled", "unsupported"]), message: z.string() }),
    ])
    .exactOptional(),
  outcome: outcome.exactOptional(),
  sessions: z
    .strictObject({
      locking: z
        .strictObject({ key: z.uuid(), id: z.int(), login: z.string().optional(), holder: z.string() })
        .exactOptional(),
      released: strings.exactOptional(),
      obstacles: z.record(z.string(), z.string()).exactOptional(),
    })
    .exactOptional(),
});
export const reportRequest = claim.extend({ facts });

const fingerprint = z.strictObject({ keyId: z.string(), hmac: z.string() });
export const learnedBehaviour: z.ZodType<Lesson, Lesson> = z.strictObject({
  secrets: z.array(z.strictObject({ path: z.string(), desired: fingerprint, shown: fingerprint })).exactOptional(),
  refusedDeletes: z.array(z.strictObject({ path: z.string(), message: z.string() })).exactOptional(),
  gone: strings.exactOptional(),
});

export const SUBSCRIPTION_STATES = ["connecting", "subscribed", "retrying", "unsupported"] as const;

const subscriptionReport = z.strictObject({
  device: z.string(),
  state: z.enum(SUBSCRIPTION_STATES),
  lastEvent: maybeText.describe("A new value for each notification and each new subscription."),
  changedBy: maybeText.describe("The user that the last notification named."),
  error: maybeText,
});
export type SubscriptionReport = Output<typeof subscriptionReport>;

/** A worker's whole state, so that a lost request or a restart of the server loses no notification. */
export const workerReport = z.strictObject({
  worker: z.string().min(1),
  sites: strings.describe("The empty string stands for devices without a site. No sites: the worker is stopping."),
  subscriptions: z.array(subscriptionReport),
});
export type WorkerReport = Output<typeof workerReport>;

const sealed = z.strictObject({
  kind: z.literal("sealed"),
  type: z.literal("string"),
  keyId: z.string(),
  hmac: z.string(),
});

export const readReport = z.strictObject({
  device: z.string().regex(/^[\w-]+$/u),
  source: readSource,
  plan: maybeText.describe("The plan whose expected state was read."),
  undo: z.literal(true).optional().describe("It is the state before that plan, after an undo."),
  ageMs: z.number().describe("Since the read began."),
  lost: z.int().min(0).describe("The number of earlier reports that did not reach the server."),
  kept: z
    .strictObject({
      moduleSet: z.string(),
      profile: z.string(),
      keyId: z.string(),
      content: z.string(),
      scopeReport: maybeText,
      deactivated: maybeText,
      unmanaged: z.array(sealed).optional(),
      facts: z.strictObject({ model: maybeText, release: maybeText, user: maybeText, change: maybeText }),
    })
    .optional()
    .describe("Absent if the unmanaged nodes could not be stored."),
});
