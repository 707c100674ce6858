/**
 * The small tables of one database file, in memory: devices, conditions, plans, baselines and the newest revision. Work on a fleet reads
 * them dozens of times per device. Every committed write set passes through here, so the catalog equals the database.
 */
import { LRUCache } from "lru-cache";
import type { Change, NodeName } from "../apply/change.ts";
import { conditionId, subjectKey } from "../apply/forms.ts";
import { BaselineIndex } from "../baseline/baseline-index.ts";
import type { Baseline } from "../baseline/baseline.ts";
import type { DeviceRecord } from "../journal/device-record.ts";
import type { ConditionEntry, Subject } from "../journal/record.ts";
import { type DeviceCache, createDeviceCache } from "../reads/device-cache.ts";
import type { Recorded, RowReader } from "../reads/row-reader.ts";
import { BASELINES, CONDITIONS, CURRENT_REVISION, DEVICES } from "../statements/reads.ts";
import { advanceDevices } from "./advance-devices.ts";
import { DeviceIndex } from "./device-index.ts";
import { PlanIndex } from "../plans/plan-index.ts";
import { changedPlans, storedPlans } from "../plans/plan-rows.ts";
import { factOfCondition } from "../upgrade/changes.ts";

export type StoredCondition = ConditionEntry & Recorded;

const MAX_ANSWERS = 64;

export class Catalog {
  readonly devices = new DeviceIndex();
  readonly desired: DeviceCache = createDeviceCache();
  readonly baselines = new BaselineIndex();
  readonly plans = new PlanIndex();
  readonly #reader: RowReader;
  readonly #conditions = new Map<string, StoredCondition>();
  readonly #conditionIdsBySubject = new Map<string, Set<string>>();
  readonly #answers = new Map<string, LRUCache<string, Promise<unknown>>>();
  #revision = 0;
  #servicesRevision = 0;

  /** Must not overlap with a write. */
  static async load(reader: RowReader): Promise<Catalog> {
    const [devices, conditions, [newest], baselines] = await Promise.all([
      reader.rows(DEVICES),
      reader.forms<StoredCondition>(CONDITIONS),
      reader.rows(CURRENT_REVISION),
      reader.forms<Baseline>(BASELINES),
    ]);
    const catalog = new Catalog(reader);
    catalog.#put(await reader.parseAll(devices), conditions, baselines);
    for (const row of devices) catalog.devices.setRevision(String(row["id"]), Number(row["revision"]));
    catalog.#revision = catalog.#servicesRevision = Number(newest?.["revision"] ?? 0);
    catalog.plans.update(await storedPlans(reader));
    return catalog;
  }

  private constructor(reader: RowReader) {
    this.#reader = reader;
  }

  get revision(): number {
    return this.#revision;
  }

  /** No later revision changed a service instance, its status or a definition. */
  get servicesRevision(): number {
    return this.#servicesRevision;
  }

  condition(id: string): StoredCondition | undefined {
    return this.#conditions.get(id);
  }

  /** Sorted by subject and type. */
  conditions(subject?: Subject): readonly StoredCondition[] {
    const ids = subject === undefined ? this.#conditions.keys() : this.#conditionIdsBySubject.get(subjectKey(subject));
    return [...(ids ?? [])].sort().flatMap((id) => this.#conditions.get(id) ?? []);
  }

  /** Caches a read of one table until that table is written. A key always has the same type of answer. */
  cached<T>(table: NodeName, key: string, read: () => Promise<T>): Promise<T> {
    const answers = this.#answers.get(table) ?? new LRUCache({ max: MAX_ANSWERS });
    this.#answers.set(table, answers);
    const known = answers.get(key);
    if (known !== undefined) return known as Promise<T>;
    const answer = read();
    answers.set(key, answer);
    answer.catch(() => answers.delete(key));
    return answer;
  }

  /** Runs `write`, which commits the changes to the database, and then publishes all of them in one step. */
  async commit(changes: readonly Change[], write: () => Promise<void>): Promise<void> {
    const nodes = changes.filter((change) => "node" in change);
    const rowsOf = (table: "Device" | "Condition" | "Baseline"): Parameters<RowReader["parseAll"]>[0] =>
      nodes.flatMap((change) => (change.node === table ? [...change.rows] : []));
    const devices = await this.#reader.parseAll<DeviceRecord>(rowsOf("Device"));
    const conditions = await this.#reader.parseAll<StoredCondition>(rowsOf("Condition"));
    const baselines = await this.#reader.parseAll<Baseline>(rowsOf("Baseline"));
    const plans = await changedPlans(this.#reader, this.plans, changes);
    await advanceDevices(this, changes, baselines, this.#reader);
    await write();
    this.plans.update(plans);
    this.#put(devices, conditions, baselines);
    for (const change of nodes) {
      this.#answers.delete(change.node);
      if (change.node === "Revision") this.#revision = Number(change.rows.at(-1)?.id);
      if (change.node === "DeviceRevision")
        for (const { id, revision } of change.rows) this.devices.setRevision(String(id), Number(revision));
    }
    if (nodes.some(({ node }) => node === "ServiceVersion" || node === "Definition"))
      this.#servicesRevision = this.#revision;
  }

  #put(devices: readonly DeviceRecord[], conditions: readonly StoredCondition[], baselines: readonly Baseline[]): void {
    for (const baseline of baselines) this.baselines.add(baseline);
    for (const device of devices) this.devices.put(device);
    for (const condition of conditions) {
      const id = conditionId(condition.subject, condition.type);
      const subject = subjectKey(condition.subject);
      this.#conditions.set(id, condition);
      const fact = factOfCondition(condition);
      if (fact !== undefined) this.plans.addEvent({ ...fact, time: condition.time });
      this.#conditionIdsBySubject.set(subject, (this.#conditionIdsBySubject.get(subject) ?? new Set<string>()).add(id));
    }
  }
}
