/** Reads what the devices received, and what the product says, in the terms of a week. */
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { StatusView } from "../../../contract/api/system/views.ts";
import type { PlanHeader, PlanSection } from "../../../plan/documents/plan-document.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { LEAFS, nodesIn, placeOf } from "../notation.ts";
import type { Product } from "../product.ts";
import { CLI, DEVICES } from "../reference.ts";
import type { Table } from "../tables.ts";
import type { Report } from "./laws.ts";
import type { Change, Write } from "./reference.ts";

/** Since `clearLogs`, in each device's order. */
export function writesTo({ devices, cli }: Product): Write[] {
  const edits = Object.entries(devices).flatMap(([name, device]) => editsOf(name, device));
  return [...edits, ...cli.edits().map(lineWrite)];
}

/** A change has one leaf on a device, so each edit is a request of its own. */
function editsOf(name: string, device: Simulator): Write[] {
  const requests = device.rpcs().filter(({ operation }) => ["edit-config", "commit"].includes(operation));
  const isUncommitted = requests.flatMap(({ operation }, index) =>
    operation === "commit" ? [] : [requests[index + 1]?.operation !== "commit"],
  );
  return device
    .edits()
    .filter(({ operation, path }) => operation !== "none" && !(operation === "merge" && path === "/lab:link"))
    .map(({ path, value }, index) => ({ place: placeOf(name, path), value, isTrial: isUncommitted[index] === true }));
}

/** A change has one line on the CLI device. */
export function lineWrite(commands: readonly string[]): Write {
  const text = commands.map((line) => line.trim()).join("; ");
  const [, port, value] = /^interface Ethernet(\d); description (\d+)(?:; exit)?$/u.exec(text) ?? [];
  return { place: `${CLI} ${LEAFS[Number(port)] ?? text}`, value };
}

export function runningNodes({ devices, cli }: Product): Table<string> {
  const tables = Object.entries(devices).map(([name, device]) => nodesIn(name, device.configXml("running")));
  return Object.assign({}, cli.nodes(), ...tables);
}

export async function desiredNodes({ api }: Product): Promise<Table<string>> {
  const read = async (name: string) => nodesIn(name, await api.getText(`/devices/${name}/config`, { as: "xml" }));
  return Object.assign({}, ...(await Promise.all(DEVICES.map(read))));
}

/** By place, `OLD -> NEW` as the review has it: in an operation, or in the warning for a device that was not read. */
export async function reviewOf({ api }: Product, digest: string): Promise<Table<string>> {
  const header = await api.get<PlanHeader>(`/documents/${digest}`);
  const shown: Record<string, string> = {};
  for (const section of Object.values(header.sections)) {
    const { name, operations } = await api.get<PlanSection>(`/documents/${section}`);
    for (const each of operations)
      shown[placeOf(name, each.path)] = each.op === "replace" ? `${each.before} -> ${each.after}` : each.op;
  }
  for (const notice of header.notices ?? []) {
    const [, names, text = ""] = /^(.+), in desired state: (.*)$/u.exec(notice) ?? [];
    const leaf = /link (\w) /u.exec(text)?.[1] ?? LEAFS[Number(/Ethernet(\d)/u.exec(text)?.[1])];
    const values = Array.from(text.matchAll(/"(\d+)"/gu), ([, value]) => value);
    for (const name of names?.split(", ") ?? []) shown[`${name} ${leaf}`] = values.join(" -> ") || text;
  }
  return shown;
}

export interface ChangePlans {
  /** The first plan and those that replaced it, oldest first. */
  readonly whole: readonly PlanSummary[];
  readonly late: readonly PlanSummary[];
}

/** The plans that follow a plan after it has entered desired state are those of late devices. */
export function plansOf({ plan }: Change, all: readonly PlanSummary[]): ChangePlans {
  const whole = all.filter((each) => each.plan === plan);
  const late: PlanSummary[] = [];
  for (const earlier of whole)
    (earlier.revision === undefined ? whole : late).push(...all.filter(({ follows }) => follows === earlier.plan));
  for (const earlier of late) late.push(...all.filter(({ follows }) => follows === earlier.plan));
  return { whole, late };
}

export function reportOf(product: Product, { whole, late }: ChangePlans, view: StatusView): Report {
  const { openPlans, pendingPlans = [], failedPlans = [], owed = [], spoiled = [] } = view;
  const isOwn = ({ plan }: { readonly plan: string }): boolean =>
    [...whole, ...late].some((each) => each.plan === plan);
  const isWaiting = ({ state }: PlanSummary): boolean => state === "waiting";
  const { id, status, reason = "" } = whole.at(-1)!.change!;
  return {
    status,
    isSaveWithheld:
      status === "needs-attention"
        ? /drift that nobody approved|before it was saved/u.test(reason)
        : status === "cancelled" && reason.includes("desired state no longer ha"),
    isListed: [...openPlans, ...pendingPlans, ...failedPlans, ...owed, ...spoiled].some(isOwn),
    missingWorkflows: workflowsOf(id, status, [...whole, ...late]).filter((each) => !product.hasRunningWorkflow(each)),
    owed: owed.filter(isOwn),
    spoiled: spoiled.filter(isOwn).map(({ message }) => message),
    state: whole.at(-1)!.state,
    waiting: [
      ...whole.filter(isWaiting).map(() => ({ device: undefined })),
      ...late.filter(isWaiting).map(({ devices }) => ({ device: devices[0] })),
    ],
  };
}

/** Those without which the change would not go on. */
export function workflowsOf(change: string, status: string, plans: readonly PlanSummary[]): string[] {
  if (!["scheduled", "applying", "pending"].includes(status)) return [];
  const open = plans.filter(({ state }) => state === "held" || state === "applying");
  return [`deliver/${change}`, ...open.map(({ plan }) => `plan/${plan}`)];
}
