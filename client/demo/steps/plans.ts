/** Steps around plans: they are made, read, approved by digest, and end. */
import { z } from "zod";
import { checkFact } from "../fact.ts";
import type { Stage, Step } from "../stage.ts";

export const planSummarySchema = z.object({
  plan: z.string(),
  digest: z.string().regex(/^[0-9a-f]{64}$/),
  direction: z.string(),
  state: z.string(),
  operations: z.number(),
});

/** Takes a plan that was just made; it must wait for approval. */
export function takeNewPlan(
  stage: Stage,
  plan: z.infer<typeof planSummarySchema>,
  direction: "change" | "enforce",
): void {
  checkFact("direction of the new plan", { expected: direction, found: plan.direction });
  checkFact("state of the new plan", { expected: "waiting", found: plan.state });
  stage.takePlan(plan);
}

const operationSchema = z.object({
  op: z.string(),
  path: z.string(),
  before: z.unknown().optional(),
  after: z.unknown().optional(),
});
const sectionSchema = z.object({ name: z.string(), operations: z.array(operationSchema) });
const planShowSchema = z.object({
  digest: z.string(),
  sectionDocuments: z.array(sectionSchema),
});

/** `plan show`: exactly these operations, as `DEVICE: OP PATH: BEFORE -> AFTER`. */
export function planSays(...expected: readonly string[]): Step {
  return async (stage) => {
    const inHand = stage.planInHand();
    const shown = await stage.tenure(["plan", "show", inHand.plan], planShowSchema);
    checkFact("digest of the plan that is shown", { expected: inHand.digest, found: shown.digest });
    const found = shown.sectionDocuments.flatMap(({ name, operations }) =>
      operations.map(
        ({ op, path, before, after }) => `${name}: ${op} ${short(path)}: ${show(before)} -> ${show(after)}`,
      ),
    );
    checkFact("the operations of the plan", { expected, found });
    await stage.print(["plan", "show", inHand.plan]);
  };
}

/** `/module:a/b[name='x']/c` without the module, as people say it. */
export function short(path: string): string {
  return path.replaceAll(/\/[\w.-]+:/g, "/");
}

function show(value: unknown): string {
  if (value === undefined) return "nothing";
  return typeof value === "string" ? value : JSON.stringify(value);
}

const planDetailSchema = planSummarySchema.extend({
  revision: z.number().optional(),
  reason: z.string().optional(),
  outcomes: z.array(z.object({ name: z.string(), kind: z.string() })),
});

export interface Ending {
  readonly state: "applied" | "aborted";
  /** Outcome of each device. */
  readonly devices: Readonly<Record<string, string>>;
  /** Revision that desired state became; undefined where it stays as it is. */
  readonly revision: number | undefined;
}

/** The person (or `--yes`) approves the digest; `tenure approve` waits for the end. */
export function approve(expected: Ending): Step {
  return async (stage) => apply(stage, await askForApproval(stage), expected);
}

/** Returns the command that approves the plan in hand. */
export async function askForApproval(stage: Stage): Promise<readonly string[]> {
  const { plan, digest } = stage.planInHand();
  await stage.narrator.ask(`Approve plan ${plan} with digest ${digest.slice(0, 12)}..?`);
  return ["approve", plan, "--digest", digest];
}

export function reject(comment: string): Step {
  return async (stage) => {
    const words = ["plan", "reject", stage.planInHand().plan, "--comment", comment];
    const { state } = await stage.tenure(words, z.object({ state: z.string() }));
    checkFact("the final state of the plan", { expected: "rejected", found: state });
    stage.narrator.say("Plan rejected. Nothing was sent.");
  };
}

export function retry(expected: Ending): Step {
  return (stage) => apply(stage, ["plan", "retry", stage.planInHand().plan], expected);
}

async function apply(stage: Stage, words: readonly string[], expected: Ending): Promise<void> {
  const exit = expected.state === "applied" ? 0 : 1;
  const { state, reason, revision, outcomes, operations } = await stage.tenure(words, planDetailSchema, { exit });
  const devices = Object.fromEntries(outcomes.map(({ name, kind }) => [name, kind]));
  checkFact("the final state of the plan", { expected, found: { state, devices, revision } });
  if (reason !== undefined) stage.narrator.say(reason);
  const results = operations === 0 ? ["no device changed"] : outcomes.map(({ name, kind }) => `${name} ${kind}`).sort();
  const desired = revision === undefined ? "is unchanged" : `is at revision ${String(revision)}`;
  stage.narrator.say(`Plan ${state}: ${results.join(", ")}. Desired state ${desired}.`);
}
