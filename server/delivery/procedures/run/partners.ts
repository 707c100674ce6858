/** With `each`, a device is drained only while the devices that take its traffic answer and have a routing session. */
import { sessionOf } from "../../../../analysis/health/change-reach.ts";
import type { LinkEnd } from "../../../../analysis/links/find-links.ts";
import type { List } from "../../../../contract/list.ts";
import type { StateOutcome } from "../../../../contract/workflows/state.ts";
import { loadList } from "../../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { visibleText } from "../../../../model/visible-text.ts";
import { dependsOnDevice, isIsolated, lacksUplink } from "../../../../plan/procedure/isolated-partner.ts";
import { isUndo } from "../../../../plan/procedure/steps.ts";
import type { Subjects } from "../../../../plan/state/expected-state.ts";
import { type Routing, requiredTableProblem } from "../../../../plan/state/required-tables.ts";
import type { DeviceTables, StateTable, TableName } from "../../../../plan/state/tables.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { networkLinks } from "../../../intent/links/network-links.ts";
import { runningRouting } from "../../../intent/state/running-routing.ts";
import { tablesRead } from "../../../intent/state/stored-tables.ts";
import { requestOf } from "../../../base/stored/stored-procedure.ts";
import { type ProcedureRun, presentSteps, roundDevice } from "./procedure-run.ts";
import { reservedReasons } from "./reservations.ts";
import { tablesOf } from "./state-check.ts";
import { namesOf } from "./step-changes.ts";
import { inheritedPlans } from "./temporary-steps.ts";
import { uncheckedTables } from "./unusable-baseline.ts";

/** Covers a group of four redundant devices. Reading all the others in every round would be quadratic. */
const REACH = 3;
/** The test of a partner looks only at its sessions. */
const COUNT_TABLES = ["bgp-received", "bgp-sent", "routes"];

interface LostPartner {
  readonly name: string;
  readonly problem: string;
}

/** The devices before and after this one, in the order of `each`. */
export function partnersAt<Device>(devices: readonly Device[], index: number): readonly Device[] {
  return [...devices.slice(Math.max(0, index - REACH), index), ...devices.slice(index + 1, index + 1 + REACH)];
}

/** Their ids. Empty if the device is drained already: its undrain must not wait for a partner. */
export async function presentPartners(store: GraphStore, run: ProcedureRun): Promise<readonly string[]> {
  return inheritedPlans(run).length > 0 ? [] : roundPartners(store, run);
}

export async function roundPartners(store: GraphStore, run: ProcedureRun): Promise<readonly string[]> {
  const { partners = [] } = (await requestOf(store, run.view.plan)).rounds[run.progress.round] ?? {};
  const records = await Promise.all(partners.map((id) => store.device(id)));
  return records.flatMap((record) => (record === undefined || record.state === "removed" ? [] : record.id));
}

/** The ids of the partners, and of the device with whose sessions theirs are compared. */
export async function partnersToRead(store: GraphStore, run: ProcedureRun): Promise<readonly string[]> {
  const partners = await presentPartners(store, run);
  const own = await comparedDevice(store, run);
  return own === undefined ? partners : [...partners, own];
}

/** The round's device, if the round drains it. Not for an undo: the change may be what has isolated a partner. */
async function comparedDevice(store: GraphStore, run: ProcedureRun): Promise<string | undefined> {
  const isUndoing = run.progress.isGoingBack || run.isRevert;
  const drains = presentSteps(run).some((step) => step.kind === "change" && isUndo(step));
  return drains && !isUndoing ? await roundDevice(store, run) : undefined;
}

/** A partner may also be drained by another procedure, which started while this one was stopped or held. */
export async function partnerProblem(
  context: ServerContext,
  run: ProcedureRun,
  reads: List<StateOutcome>,
): Promise<string | undefined> {
  const { store } = context;
  const [reserved] = await reservedReasons(context, run.view.plan.plan, await presentPartners(store, run));
  if (reserved !== undefined) return reserved.message;
  const own = await comparedDevice(store, run);
  const partners = (await loadList(store, reads)).filter(({ device }) => device !== own);
  const drained = own === undefined ? undefined : { device: own, tables: await tablesOf(store, reads, own) };
  const lost = await firstLost(context, run, partners, drained);
  return lost && `${lost.problem}. To work without ${lost.name}, write a procedure for one device`;
}

/** The same test after a check has failed under the drain. The drained device counts with the sessions that it had before. */
export async function lostPartner(
  context: ServerContext,
  run: ProcedureRun,
  reads: List<StateOutcome>,
): Promise<string | undefined> {
  const { store } = context;
  const device = (await roundDevice(store, run)) ?? "";
  const tables = await tablesOf(store, run.progress.baseline ?? [], device);
  return (await firstLost(context, run, await loadList(store, reads), { device, tables }))?.problem;
}

/** Without `drained`, a partner only has to answer. */
async function firstLost(
  context: ServerContext,
  run: ProcedureRun,
  partners: readonly StateOutcome[],
  drained: Pick<DeviceTables, "device" | "tables"> | undefined,
): Promise<LostPartner | undefined> {
  const { store } = context;
  for (const read of partners) {
    if (read.kind === "failed") return noTraffic(store, read.device, `it could not be read: ${read.message}`);
    if (drained === undefined) continue;
    const { tables } = await tablesRead(store, read);
    const routing = await runningRouting(context, read.device);
    const cause =
      sessionProblem({ tables, routing }, drained.tables, uncheckedTables(run, drained.device)) ??
      (await dependence(context, { device: read.device, tables }, drained));
    if (cause !== undefined) return noTraffic(store, read.device, cause);
  }
  return undefined;
}

function sessionProblem(
  partner: { readonly tables: readonly StateTable[]; readonly routing: Routing },
  device: readonly StateTable[],
  unchecked: readonly TableName[],
): string | undefined {
  const unread = requiredTableProblem(partner.tables, partner.routing, [...unchecked, ...COUNT_TABLES]);
  if (unread !== undefined) return `Tenure ${unread}`;
  const checked = partner.routing.protocols.filter((protocol) => !unchecked.includes(protocol));
  if (isIsolated(partner.tables, device, checked)) return "it reports no routing session that is up";
  return lacksUplink(partner.tables, device) ? "all its external BGP sessions are down" : undefined;
}

async function dependence(
  context: ServerContext,
  partner: Pick<DeviceTables, "device" | "tables">,
  drained: Pick<DeviceTables, "device" | "tables">,
): Promise<string | undefined> {
  const { links } = await networkLinks(context, [drained.device]);
  const shared = links.filter(({ far }) => far.device === partner.device);
  const isDependent = dependsOnDevice(
    { tables: partner.tables, toOther: subjectsOf(shared.map(({ far }) => far)) },
    { tables: drained.tables, toOther: subjectsOf(shared.map(({ near }) => near)) },
  );
  return isDependent ? `its only routing sessions that are up lead to ${shared[0]?.near.name ?? ""}` : undefined;
}

function subjectsOf(ends: readonly LinkEnd[]): Subjects {
  return {
    interfaces: ends.flatMap(({ port, peer }) => (peer === undefined ? port.name : [])),
    sessions: ends.flatMap(({ peer }) => (peer === undefined ? [] : sessionOf(peer))),
  };
}

async function noTraffic(store: GraphStore, partner: string, cause: string): Promise<LostPartner> {
  const [name = ""] = await namesOf(store, [partner]);
  return { name, problem: visibleText(`${name} may carry no traffic, because ${cause}`) };
}
