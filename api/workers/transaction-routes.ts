/** The routes by which device workers read and advance the transaction journal. */
import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { type DeviceFacts, WRITE_KINDS, WRITE_STATES } from "../../contract/transaction-record.ts";
import type { GraphStore } from "../../graph/store.ts";
import { askFence, reportFacts } from "../../server/transactions/fence.ts";
import { AUTHORSHIPS } from "../../plan/apply/write-answers.ts";
import { legacyRoute } from "../http/route.ts";

const deviceSchema = z.strictObject({ transaction: z.string().min(1), device: z.string().min(1) });
const claimSchema = deviceSchema.extend({ claim: z.string().min(1) });
const fenceSchema = claimSchema.extend({ token: z.number().int(), write: z.enum(WRITE_KINDS) });

const text = z.string().exactOptional();
const flag = z.boolean().exactOptional();
const count = z.number().int().min(0).exactOptional();
const maybeText = z.string().optional();

const differenceSchema = z
  .object({ path: z.string(), expected: maybeText, found: maybeText })
  .transform(({ path, expected, found }) => ({ path, expected, found }));

const outcomeSchema = z
  .object({
    device: z.string(),
    kind: z.enum(["applied", "not-applied", "rolled-back", "compensated", "compensation-refused", "unknown"]),
    message: maybeText,
    observation: maybeText,
    differences: z.array(differenceSchema),
  })
  .transform(({ message, observation, ...rest }) => ({ ...rest, message, observation }));

const factsSchema: z.ZodType<Partial<DeviceFacts>> = z.strictObject({
  state: z.enum(WRITE_STATES).exactOptional(),
  edited: flag,
  commits: count,
  commit: z.enum(["unanswered", "timed-out", "rejected", "effective"]).exactOptional(),
  confirm: z.enum(["none", "unanswered"]).exactOptional(),
  cancelled: flag,
  compensations: count,
  authorship: z.array(z.object({ kind: z.enum(AUTHORSHIPS), count: z.number().int().min(1) })).exactOptional(),
  unseenUndone: flag,
  pendingBlocksLock: flag,
  before: text,
  written: text,
  madeUnmanaged: z.array(z.string()).exactOptional(),
  seen: text,
  adopted: text,
  baseline: text,
  warnings: z.array(z.string()).exactOptional(),
  failure: text,
  rejected: flag,
  trouble: text,
  troubles: count,
  blocked: z.enum(["no", "login", "conflict"]).exactOptional(),
  saving: z
    .union([
      z.object({ kind: z.literal("saved") }),
      z.object({ kind: z.enum(["failed", "disabled", "unsupported"]), message: z.string() }),
    ])
    .exactOptional(),
  outcome: outcomeSchema.exactOptional(),
});
const reportSchema = claimSchema.extend({ facts: factsSchema });

export function addTransactionRoutes(app: FastifyInstance, store: GraphStore): void {
  legacyRoute(app, "POST /internal/v1/claims", {
    role: "worker",
    summary: "Claim a device of a transaction",
    body: deviceSchema,
    handle: ({ body: { transaction, device } }) => store.transactions.claim(transaction, device),
  });

  legacyRoute(app, "POST /internal/v1/fence", {
    role: "worker",
    summary: "Ask for permission to write to a device",
    body: fenceSchema,
    handle: ({ body }) => askFence(store, body),
  });

  legacyRoute(app, "POST /internal/v1/reports", {
    role: "worker",
    summary: "Report the state of a device in a transaction",
    body: reportSchema,
    handle: ({ body: { facts, ...claim } }) => reportFacts(store, claim, facts),
  });
}
