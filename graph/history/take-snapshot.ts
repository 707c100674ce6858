/**
 * Writes the state that an image holds down in documents, for the day on which the records that led to it are dropped.
 * What ended before is not in it: closed spans, tombstones that nothing names, plans that are over. The same image gives
 * the same documents, so that a snapshot can be recomputed from itself.
 */
import type { PlanState } from "../../contract/plan-state.ts";
import { compareText } from "../../model/compare-text.ts";
import type { Evidence, Inconsistency, ServiceLink } from "../../services/desired-state.ts";
import { type DefinitionForm, type ServiceForm, WHOLE_DEVICE, type WholeDeviceForm, itemId } from "../apply/forms.ts";
import type { EdgeName, NodeName } from "../apply/change.ts";
import { type Digest, canonicalJsonInTurns } from "../canonical-json.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import type { ConditionEntry, RevisionEntry } from "../journal/record.ts";
import type { PlanRecord } from "../journal/plan-record.ts";
import type { DeviceRecord } from "../journal/device-record.ts";
import type { ParameterRow } from "../database/ladybug.ts";
import { keptPlans } from "./kept-plans.ts";
import type { ApprovalView, DecisionView, OutcomeView, PlanView, Recorded } from "../reads.ts";
import { OPEN_END } from "../schema/migrations.ts";
import type { GraphImage } from "../start/image.ts";
import { loadText } from "../database/stored-text.ts";
import type {
  SnapshotDevice,
  SnapshotDocument,
  SnapshotKeys,
  SnapshotManifest,
  SnapshotPlan,
  SnapshotPlans,
  SnapshotRevisions,
  SnapshotServices,
} from "./snapshot-documents.ts";
import { type NodeEncoding, revisionsOfNodes, snapshotNodes } from "./snapshot-nodes.ts";
import { overlapped } from "./overlapped.ts";
import { changeEntryId } from "../journal/change-record.ts";
import type { ChangeEvent } from "../plans/change-events.ts";

export interface SnapshotInput {
  readonly image: GraphImage;
  readonly documents: DocumentStore;
  /** Times of the records that left a key. */
  readonly times: ReadonlyMap<number, string>;
  /** The record that the image ends with. */
  readonly record: number;
  readonly digest: Digest;
  /** Keys, decisions and closed plans from before this time are left out: ISO 8601, UTC. */
  readonly keysSince: string;
  /** Default: `copied`. */
  readonly encoding?: NodeEncoding;
  /** Takes each document and answers its digest. `history`: what the document mentions may be gone. */
  readonly store: (text: string, mentions: "needed" | "history") => Promise<Digest>;
}

export interface Snapshot {
  readonly manifest: Digest;
  readonly revision: number;
  readonly revisionTime: string | undefined;
}

/** Errors: `document-missing`, `document-damaged` for long texts that the image names. */
export async function takeSnapshot(input: SnapshotInput): Promise<Snapshot> {
  const reader = readerOf(input);
  const put = async (document: SnapshotDocument) =>
    input.store(
      await canonicalJsonInTurns(document),
      document.format === "tenure-snapshot-revisions/1" ? "history" : "needed",
    );
  const revisions = new Map(reader.nodes("Revision").map((row) => [Number(row["id"]), row]));
  const revision = [...revisions.keys()].reduce((a, b) => Math.max(a, b), 0);
  /** Revisions that something in the snapshot names. */
  const named = new Set([revision]);

  const devices: SnapshotManifest["devices"][number][] = [];
  const stored = overlapped(deviceDocuments(reader, named), async (each) => ({
    device: each.device.id,
    document: await put(each),
  }));
  for await (const device of stored) devices.push(device);
  const manifest: SnapshotManifest = {
    format: "tenure-snapshot/1",
    record: input.record,
    digest: input.digest,
    revision,
    keysSince: input.keysSince,
    devices,
    deviceFormat: reader.encoding === "listed" ? undefined : "tenure-snapshot-device/2",
    services: await put(await servicesDocument(reader, named)),
    plans: await put(await plansDocument(reader, input.keysSince, named)),
    conditions: await put({
      format: "tenure-snapshot-conditions/1",
      conditions: await Promise.all(
        sorted(reader.nodes("Condition")).map((row) => reader.form<ConditionEntry & Recorded>(row)),
      ),
    }),
    keys: await put(keysDocument(reader, input, named)),
    revisions: await put(await revisionsDocument(reader, revisions, named)),
  };
  const time = revisions.get(revision)?.["time"];
  return { manifest: await put(manifest), revision, revisionTime: time === undefined ? undefined : String(time) };
}

/* ---- rows ---- */

interface RowReader {
  readonly image: GraphImage;
  readonly encoding: NodeEncoding;
  nodes(node: NodeName): readonly ParameterRow[];
  /** Edges that stand. */
  edges(edge: EdgeName): readonly ParameterRow[];
  form<T>(row: ParameterRow, column?: "form" | "latest"): Promise<T>;
}

function readerOf({ image, documents, encoding = "copied" }: SnapshotInput): RowReader {
  return {
    image,
    encoding,
    nodes: (node) => image.nodes(node),
    edges: (edge) => image.edges(edge).filter((row) => (row["valid_to"] ?? OPEN_END) === OPEN_END),
    form: async <T>(row: ParameterRow, column: "form" | "latest" = "form") =>
      JSON.parse(await loadText(String(row[column]), documents)) as T,
  };
}

function stands(row: ParameterRow): boolean {
  return row["valid_to"] === OPEN_END;
}

/** By key, as numbers where keys are numbers. */
function sorted(rows: readonly ParameterRow[]): readonly ParameterRow[] {
  return [...rows].sort((a, b) => {
    const [left, right] = [a["id"] ?? "", b["id"] ?? ""];
    return typeof left === "number" && typeof right === "number"
      ? left - right
      : compareText(String(left), String(right));
  });
}

/* ---- devices ---- */

interface DeviceRows {
  readonly links: ParameterRow[];
  readonly evidence: ParameterRow[];
}

async function* deviceDocuments(reader: RowReader, named: Set<number>): AsyncGenerator<SnapshotDevice> {
  const devices = new Map<string, DeviceRows>();
  for (const row of reader.nodes("Device")) devices.set(String(row["id"]), { links: [], evidence: [] });
  const rowsOf = (id: unknown): DeviceRows => {
    const rows = devices.get(String(id));
    if (rows === undefined) throw new Error(`device ${String(id)} is missing`);
    return rows;
  };

  const linked = new Set<string>();
  for (const link of [...reader.edges("owns"), ...reader.edges("dependsOn")]) {
    linked.add(String(link["to"]));
    rowsOf(link["device"]).links.push(link);
  }
  const evidence = new Map(reader.nodes("Evidence").map((row) => [row["id"], row]));
  for (const { from, to } of reader.edges("evidenceOf")) {
    const row = evidence.get(from);
    if (row !== undefined && linked.has(String(to))) rowsOf(row["device"]).evidence.push(row);
  }

  for (const row of sorted(reader.nodes("Device"))) yield deviceDocument(reader, row, rowsOf(row["id"]), named);
}

async function deviceDocument(
  reader: RowReader,
  device: ParameterRow,
  rows: DeviceRows,
  named: Set<number>,
): Promise<SnapshotDevice> {
  const id = String(device["id"]);
  const whole = reader.image.newestVersion(itemId(id, WHOLE_DEVICE));
  const moduleSet = whole && { ...(await reader.form<WholeDeviceForm>(whole)), from: Number(whole["valid_from"]) };
  if (moduleSet !== undefined) named.add(moduleSet.from);
  const links: SnapshotDevice["links"][number][] = [];
  for (const row of rows.links) {
    const { device: _device, ...link } = await reader.form<ServiceLink>(row);
    const from = Number(row["valid_from"]);
    named.add(from);
    if (link.existedBefore !== undefined) named.add(link.existedBefore.since);
    links.push({ ...link, from });
  }
  const linked = new Set(links.map(({ path }) => path));
  const nodes = await snapshotNodes(reader.image.nodeStore, id, linked, reader.encoding);
  for (const revision of await revisionsOfNodes(nodes)) named.add(revision);
  const evidence: SnapshotDevice["evidence"][number][] = [];
  for (const row of rows.evidence) {
    const { device: _device, ...found } = await reader.form<Evidence>(row);
    const [revision, index] = String(row["id"]).split("/").map(Number);
    if (revision === undefined || index === undefined) throw new Error(`invalid evidence row ${String(row["id"])}`);
    named.add(revision);
    evidence.push({ ...found, revision, index });
  }
  return {
    ...nodes,
    device: await reader.form<DeviceRecord>(device),
    written: Number(device["revision"]),
    moduleSet,
    links: links.sort(
      (a, b) => compareText(a.service, b.service) || compareText(a.path, b.path) || compareText(a.relation, b.relation),
    ),
    evidence: evidence.sort((a, b) => a.revision - b.revision || a.index - b.index),
  };
}

/* ---- services ---- */

async function servicesDocument(reader: RowReader, named: Set<number>): Promise<SnapshotServices> {
  const services: SnapshotServices["services"][number][] = [];
  for (const row of reader.nodes("ServiceVersion").filter(stands)) {
    const form = await reader.form<ServiceForm>(row);
    const from = Number(row["valid_from"]);
    const because: readonly Inconsistency[] = form.status.kind === "inconsistent" ? form.status.because : [];
    for (const revision of [from, form.revision, ...because.map((each) => each.revision)]) named.add(revision);
    services.push({ name: String(row["service"]), ...form, from });
  }
  const targets = reader.edges("targets").map((row) => {
    const from = Number(row["valid_from"]);
    named.add(from);
    return { service: String(row["from"]), device: String(row["to"]), from };
  });
  const definitions = await Promise.all(
    reader
      .nodes("Definition")
      .filter(stands)
      .map((row) => reader.form<DefinitionForm>(row)),
  );
  for (const definition of definitions) named.add(definition.revision);
  return {
    format: "tenure-snapshot-services/1",
    services: services.sort((a, b) => compareText(a.name, b.name)),
    targets: targets.sort((a, b) => compareText(a.service, b.service) || compareText(a.device, b.device)),
    definitions: definitions.sort((a, b) => compareText(a.name, b.name)),
  };
}

/* ---- plans, keys, revisions ---- */

async function plansDocument(reader: RowReader, since: string, named: Set<number>): Promise<SnapshotPlans> {
  const all: SnapshotPlan[] = [];
  for (const row of sorted(reader.nodes("Plan")))
    all.push({
      plan: await reader.form<PlanRecord>(row),
      state: String(row["state"]) as PlanState,
      opened: String(row["opened"]),
      latest: await reader.form<PlanView["latest"]>(row, "latest"),
      record: Number(row["record"]) || undefined,
      changed: Number(row["changed"]) || undefined,
    });
  const plans = keptPlans(all, since);
  for (const { latest } of plans) if (latest.revision !== undefined) named.add(latest.revision);
  const kept = new Set(plans.map(({ plan }) => plan.plan));
  const ofKept = (node: "ChangeEvent" | "Approval" | "Outcome") =>
    sorted(reader.nodes(node)).filter((row) => kept.has(String(row["plan"])));

  const approvals: SnapshotPlans["approvals"][number][] = [];
  for (const row of ofKept("Approval")) {
    const view = await reader.form<Omit<ApprovalView, "kind">>(row);
    approvals.push({ ...view, kind: row["kind"], record: Number(row["id"]) } as SnapshotPlans["approvals"][number]);
  }
  const outcomes: SnapshotPlans["outcomes"][number][] = [];
  for (const row of ofKept("Outcome")) {
    outcomes.push({ ...(await reader.form<OutcomeView>(row)), record: Number(row["id"]) });
  }
  const newest = new Map<string, ChangeEvent & { readonly record: number }>();
  for (const row of ofKept("ChangeEvent")) {
    const event = await reader.form<ChangeEvent>(row);
    newest.set(changeEntryId(event), { ...event, record: Number(row["id"]) });
  }
  const events = newest.size === 0 ? undefined : [...newest.values()].sort((a, b) => a.record - b.record);
  const decisions: DecisionView[] = [];
  for (const row of sorted(reader.nodes("Decision"))) {
    const decision = await reader.form<DecisionView>(row);
    if (decision.time >= since || kept.has(planOf(decision.transaction))) decisions.push(decision);
  }
  return { format: "tenure-snapshot-plans/1", plans, events, approvals, decisions, outcomes };
}

/** A transaction is named by its plan, or by plan and device (`PLAN/DEVICE`) where each device has one of its own. */
function planOf(transaction: string): string {
  return transaction.split("/")[0] ?? transaction;
}

function keysDocument(
  reader: RowReader,
  { times, keysSince }: Pick<SnapshotInput, "times" | "keysSince">,
  named: Set<number>,
): SnapshotKeys {
  const keys: SnapshotKeys["keys"][number][] = [];
  for (const row of sorted(reader.nodes("Key"))) {
    const record = Number(row["record"]);
    const time = times.get(record);
    if (time === undefined) throw new Error(`the time of record ${record} is unknown`);
    if (time < keysSince) continue;
    const [id, answer] = [String(row["id"]), String(row["answer"])];
    // A repeat is told its revision, and may ask for it.
    if (id.startsWith("revision|")) named.add(Number(answer));
    keys.push({ id, record, answer, time });
  }
  return { format: "tenure-snapshot-keys/1", keys };
}

async function revisionsDocument(
  reader: RowReader,
  rows: ReadonlyMap<number, ParameterRow>,
  named: ReadonlySet<number>,
): Promise<SnapshotRevisions> {
  const revisions: SnapshotRevisions["revisions"][number][] = [];
  for (const number of [...named].sort((a, b) => a - b)) {
    const row = rows.get(number);
    if (row === undefined) continue;
    const form = await reader.form<Omit<RevisionEntry, "revision">>(row);
    revisions.push({ ...form, revision: number, record: Number(row["record"]), time: String(row["time"]) });
  }
  return { format: "tenure-snapshot-revisions/1", revisions };
}
