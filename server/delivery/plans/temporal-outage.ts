/** Words an outage of Temporal. The rollback timers come from the transaction journal, which does not need it. */
import type { Alert } from "../../../contract/api/system/views.ts";
import type { TransactionRecord } from "../../../contract/transaction-record.ts";
import { grouped } from "../../../model/grouped.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { timestampText } from "../../../plan/text/time-text.ts";

type Context = Pick<RequestContext, "store" | "temporal" | "timeZone">;

export async function temporalAlerts({
  store: { transactions },
  temporal,
  timeZone,
}: Context): Promise<readonly Alert[]> {
  if (!(await temporal.isDown())) return [];
  const details = [...grouped(transactions.list(), ({ plan }) => plan)].flatMap(([plan, records]) =>
    rollbackTexts(records, transactions.now(), timeZone).map((text) => `Plan ${plan}: ${text}.`),
  );
  return [
    {
      code: "temporal-unavailable",
      severity: "error",
      message: `Temporal at ${temporal.address} does not answer. No plan can proceed.`,
      details,
      remedy: "Check the Temporal server and its database. Interrupted work resumes automatically.",
    },
  ];
}

/** Follows "waiting for". Undefined while Temporal answers. */
export async function temporalWait(
  { store: { transactions }, temporal, timeZone }: Context,
  plan: string,
): Promise<string | undefined> {
  if (!(await temporal.isDown())) return undefined;
  const records = transactions.list().filter((each) => each.plan === plan);
  return ["Temporal, which does not answer", ...rollbackTexts(records, transactions.now(), timeZone)].join("; ");
}

/** Gives the earliest time of each group. No device is read, so an expired timer is not called a rollback. */
export function rollbackTexts(records: readonly TransactionRecord[], now: number, zone?: string): readonly string[] {
  const timers = records.flatMap(({ devices, timing }) =>
    Object.values(devices).flatMap(({ reference, state, commit, cancelled, sentAt, rollbackBy }) => {
      const isPending = (state === "sent" || state === "verified") && commit !== "rejected" && cancelled !== true;
      if (!isPending || rollbackBy === undefined) return [];
      return [{ name: reference.name, at: Math.min(rollbackBy, (sentAt ?? rollbackBy) + timing.confirmWindowMs) }];
    }),
  );
  timers.sort((a, b) => a.at - b.at);
  return [...grouped(timers, ({ at }) => (at > now ? "running" : "expired"))].map(([kind, group]) => {
    const names = namesText(group.map(({ name }) => name).sort(compareNames));
    const time = timestampText(group[0]?.at ?? now, zone);
    return kind === "running"
      ? `${names} will roll back from ${time} unless confirmed`
      : `${names} may have rolled back since ${time}`;
  });
}
