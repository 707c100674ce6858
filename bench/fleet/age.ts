/** The server's CPU time for frequent requests, with few and with many finished plans. */
import { join } from "node:path";
import { realFiles } from "../../graph/disk/files.ts";
import { openJournal } from "../../graph/journal/journal.ts";
import type { ApprovalEntry, PlanRecord } from "../../graph/journal/plan-record.ts";
import type { JournalEntry, OutcomeEntry } from "../../graph/journal/record.ts";
import { openStore } from "../../graph/store.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { dataPaths } from "../../runtime/paths.ts";
import { type Figure, boundedFigure, median } from "../figure.ts";
import type { FleetLab } from "./lab.ts";

const FEW_PLANS = 100;
const MANY_PLANS = 20_000;
const MAX_GROWTH = 1.5;
/** The kernel counts CPU time in steps of 10 ms. */
const REQUESTS = 200;
/** `status` lists the failures of the last week, and both sides must return the same. */
const AGE_MS = 30 * 86_400_000;
const ENDS = ["applied", "applied", "applied", "failed", "withdrawn"] as const;

export async function ageFigures(lab: FleetLab, runs: number): Promise<readonly Figure[]> {
  await lab.importAll();
  await lab.changeLeaf("per-device");
  const home = join(lab.folder, "data");
  await lab.restart(() => addPlans(home, 1, FEW_PLANS));
  const few = await requestCosts(lab, home, runs);
  await lab.restart(() => addPlans(home, FEW_PLANS, MANY_PLANS));
  const many = await requestCosts(lab, home, runs);
  return [...many].map(([path, milliseconds]) => {
    const base = few.get(path) ?? Number.NaN;
    return boundedFigure({
      name: `GET ${path}: ${MANY_PLANS} finished plans over ${FEW_PLANS}`,
      unit: "times",
      ours: milliseconds / base,
      atMost: MAX_GROWTH,
      note: `server CPU for a request: ${milliseconds.toFixed(2)} ms over ${base.toFixed(2)} ms`,
    });
  });
}

/** Milliseconds by path, with warm caches. */
async function requestCosts(lab: FleetLab, home: string, runs: number): Promise<ReadonlyMap<string, number>> {
  const access = await readApiAccess(home);
  if (access === undefined) throw new Error(`no server uses ${home}`);
  const headers = { authorization: `Bearer ${access.token}`, "x-tenure-actor": "bench" };
  const measure = async (path: string): Promise<number> => {
    const before = lab.worker().cpu;
    for (let sent = 0; sent < REQUESTS; sent++) {
      const response = await fetch(access.address + path, { headers });
      const text = await response.text();
      if (!response.ok) throw new Error(`GET ${path}: ${text}`);
    }
    return (1000 * (lab.worker().cpu - before)) / REQUESTS;
  };
  const device = lab.devices[0]?.simulator.name ?? "";
  const paths = [
    "/v1/status",
    "/v1/inbox",
    `/v1/devices/${device}`,
    "/v1/plans?limit=20",
    `/v1/plans?device=${device}&limit=20`,
  ];
  for (const path of paths) await measure(path);
  const costs = new Map<string, number>();
  for (const path of paths) {
    const samples: number[] = [];
    while (samples.length < runs) samples.push(await measure(path));
    costs.set(path, median(samples));
  }
  return costs;
}

/** Appends copies of the first plan to the journal of a stopped server. They share its documents. */
async function addPlans(dataFolder: string, present: number, wanted: number): Promise<void> {
  const clock = (): Date => new Date(Date.now() - AGE_MS);
  const journal = await openJournal({ folder: dataPaths(dataFolder).journal, files: realFiles, clock });
  try {
    const records: JournalEntry[] = [];
    for await (const record of journal.read(1)) records.push(record);
    const original = firstPlan(records);
    const entries: JournalEntry[] = [];
    for (let number = present; number < wanted; number++) entries.push(...copyOf(original, number));
    await journal.appendAll(entries);
  } finally {
    await journal.close();
  }
  // Otherwise the server would catch up while it is measured.
  const store = await openStore({ dataFolder });
  await store.audit.catchUp().finally(() => store.close());
}

interface Original {
  readonly record: PlanRecord;
  readonly approval: ApprovalEntry;
  readonly outcome: OutcomeEntry;
}

function firstPlan(entries: readonly JournalEntry[]): Original {
  const created = entries.find((each) => each.kind === "plan")?.body;
  const approval = entries.find((each) => each.kind === "approval")?.body;
  const outcome = entries.find((each) => each.kind === "outcome")?.body;
  if (created?.event !== "created" || !approval || !outcome) throw new Error("the journal has no applied plan");
  return { record: created.plan, approval, outcome };
}

function* copyOf({ record, approval, outcome }: Original, number: number): Generator<JournalEntry> {
  const plan = `p-${String(number).padStart(8, "0")}`;
  const state = ENDS[number % ENDS.length] ?? "applied";
  yield { kind: "plan", body: { event: "created", plan: { ...record, plan }, state: "waiting" } };
  if (state !== "withdrawn") yield { kind: "approval", body: { ...approval, plan, key: plan } };
  if (state === "applied") yield { kind: "outcome", body: { ...outcome, plan, key: plan } };
  const details = { actor: undefined, comment: undefined, reason: undefined, revision: undefined };
  yield { kind: "plan", body: { event: "state", plan, state, ...details } };
}
