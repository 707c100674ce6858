/** Judges the lost prefixes of a default check with the reads of all its devices, and with the changes themselves. */
import { entriesFor } from "../../../graph/documents/shared-documents.ts";
import { readPrefixName } from "../../../plan/state/prefix-names.ts";
import { type DeviceChange, type WatchedDevice, isUnrelated } from "../../../plan/state/shared-blame.ts";
import { StateRead } from "../../../plan/state/state-read.ts";
import {
  type StateReport,
  TABLES_FORMAT,
  type TablesDocument,
  hasLostPrefix,
  reportAfter,
} from "../../../plan/state/state-report.ts";
import { lostRoutes, unrelatedPrefixes } from "../../../plan/state/unrelated-losses.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import { type PlanContents, planContents } from "../../base/stored/stored-plan.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { routingFacts } from "./routing-facts.ts";
import { checkDocuments } from "./stored-tables.ts";

type ReadTwice = StateReport & { readonly before: string; readonly after: string };

interface Judgement {
  readonly contents: PlanContents | undefined;
  readonly reports: readonly StateReport[];
  /** The lost ones. */
  readonly prefixes: readonly string[];
}

/** It may still have any prefix. */
const UNREAD_NEIGHBOR: WatchedDevice = { before: new StateRead([]), after: new StateRead([]), managedPeers: [] };

/** The same reports, without the losses that the change has not caused. */
export async function judgeLosses(
  context: ServerContext,
  plan: string,
  reports: readonly StateReport[],
): Promise<readonly StateReport[]> {
  const read = reports.filter(isReadTwice);
  if (!read.some(hasLostPrefix)) return reports;
  const load = checkDocuments(context);
  const tablesIn = async (digest: string): Promise<TablesDocument["tables"]> =>
    (await load<TablesDocument>(digest, TABLES_FORMAT)).tables;
  const devices: WatchedDevice[] = [];
  const unplugged: string[] = [];
  const view = await context.store.plan(plan);
  const contents = view && (await planContents(context.store, view.plan));
  const neighbors = reports.flatMap(({ device, witness }) =>
    witness ? [] : (contents?.neighborhood?.devices[device]?.neighbors ?? []),
  );
  if (!new Set(neighbors).isSubsetOf(new Set(read.map(({ device }) => device)))) devices.push(UNREAD_NEIGHBOR);
  const pairs: (Pick<WatchedDevice, "before" | "after"> & { readonly report: StateReport })[] = [];
  for (const report of read) {
    const before = new StateRead(await tablesIn(report.before));
    const after = new StateRead(await tablesIn(report.after));
    pairs.push({ report, before, after });
    await breathe();
    if (report.reach) unplugged.push(...unrelatedPrefixes({ before, after }, report.reach).unplugged);
  }
  // A changed device that was not read may be the cause of anything.
  const knowsChanges = reports.every((report) => report.witness === true || isReadTwice(report));
  const lost = knowsChanges ? [...new Set(pairs.flatMap(lostRoutes).map(({ name }) => name))] : [];
  const prefixes = lost.map((name) => readPrefixName(name).prefix);
  for (const { report, before, after } of pairs) {
    const change = report.witness ? undefined : await changeOf(context, report, { contents, reports, prefixes });
    devices.push({ before, after, managedPeers: Object.keys(report.peers ?? {}), change });
  }
  const excused = [...unplugged, ...lost.filter((name) => isUnrelated(readPrefixName(name), devices))];
  const judged: StateReport[] = [];
  for (const report of reports) {
    if (!isReadTwice(report) || !hasLostPrefix(report)) judged.push(report);
    else {
      const after = { digest: report.after, tables: await tablesIn(report.after) };
      const { awaited, failedReads } = report;
      judged.push({ ...(await reportAfter(report, { ...after, excused }, load)), awaited, failedReads });
    }
  }
  return judged;
}

function isReadTwice(report: StateReport): report is ReadTwice {
  return report.before !== undefined && report.after !== undefined;
}

async function changeOf(
  context: ServerContext,
  { device, reach, peers = {} }: StateReport,
  { contents, reports, prefixes }: Judgement,
): Promise<DeviceChange> {
  const [listed] = entriesFor(contents?.sections ?? [], [device]);
  if (listed === undefined) throw new Error(`the plan has no section for ${device}`);
  const isChanged = (id: string | undefined): boolean => reports.some((each) => each.device === id && !each.witness);
  return {
    linkPorts: contents?.neighborhood?.devices[device]?.ports ?? [],
    cuts: reach?.cuts,
    changedPeers: Object.keys(peers).filter((address) => isChanged(peers[address])),
    ...(await routingFacts(context, listed.section, prefixes)),
  };
}
