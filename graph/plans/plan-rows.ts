/** Turns rows of the tables `Plan`, `ChangeEvent`, `Approval` and `Outcome` into updates of the plan index. */
import type { PlanState } from "../../contract/plan-state.ts";
import type { Change } from "../apply/change.ts";
import type { ResultRow } from "../database/ladybug.ts";
import type { PlanRecord } from "../journal/plan-record.ts";
import type { RowReader } from "../reads/row-reader.ts";
import { APPROVALS, CHANGE_EVENTS, OUTCOME_SPANS, PLANS, META } from "../statements/reads.ts";
import type { OutcomeSpan, PlanLookup, PlanUpdate } from "./plan-index.ts";
import { type ApprovalView, type Moment, type PlanView, UNNUMBERED } from "./plan-view.ts";
import type { ChangeEvent } from "./change-events.ts";

export async function storedPlans(reader: RowReader): Promise<PlanUpdate> {
  const plans: PlanView[] = [];
  const [meta] = await reader.rows(META);
  for (const row of await reader.rows(PLANS)) {
    const view = await planOf(reader, row);
    plans.push(view.record === UNNUMBERED ? { ...view, notAfter: Number(meta?.["base"]) } : view);
  }
  const approvals: (ApprovalView & Moment)[] = [];
  for (const row of await reader.rows(APPROVALS)) approvals.push(await approvalOf(reader, row));
  const outcomes = (await reader.rows(OUTCOME_SPANS)).map((row) => spanOf(row, "oldest", "newest"));
  return { plans, events: await reader.forms<ChangeEvent>(CHANGE_EVENTS), approvals, outcomes };
}

export async function changedPlans(
  reader: RowReader,
  known: PlanLookup,
  changes: readonly Change[],
): Promise<PlanUpdate> {
  const rowsOf = (table: "Plan" | "ChangeEvent" | "Approval" | "Outcome"): readonly ResultRow[] =>
    changes.flatMap((change) => ("node" in change && change.node === table ? [...change.rows] : []));
  return {
    plans: await Promise.all(rowsOf("Plan").map((row) => planOf(reader, row, known.get(String(row["id"]))))),
    events: await reader.parseAll<ChangeEvent>(rowsOf("ChangeEvent")),
    approvals: await Promise.all(rowsOf("Approval").map((row) => approvalOf(reader, row))),
    outcomes: rowsOf("Outcome").map((row) => spanOf(row, "id", "id")),
  };
}

/** The row of a transition lacks the columns that never change. */
async function planOf({ parse }: RowReader, row: ResultRow, before?: PlanView): Promise<PlanView> {
  return {
    ...before,
    plan: before?.plan ?? (await parse<PlanRecord>(row["form"])),
    opened: before?.opened ?? String(row["opened"]),
    record: before?.record ?? Number(row["record"]),
    state: String(row["state"]) as PlanState,
    latest: await parse<PlanView["latest"]>(row["latest"]),
    changed: Number(row["changed"]),
  };
}

async function approvalOf({ parse }: RowReader, row: ResultRow): Promise<ApprovalView & Moment> {
  const form = await parse<Omit<ApprovalView, "kind">>(row["form"]);
  return { ...form, kind: row["kind"], record: Number(row["id"]) } as ApprovalView & Moment;
}

function spanOf(row: ResultRow, firstColumn: string, lastColumn: string): OutcomeSpan {
  return { plan: String(row["plan"]), first: Number(row[firstColumn]), last: Number(row[lastColumn]) };
}
