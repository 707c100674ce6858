/** The models that devices have had, and when a rule's nodes were written. For one request. */
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { readerOf } from "../../../analysis/compliance/rule-answer.ts";
import { unionOf } from "../../../analysis/query/schema-paths.ts";
import type { QueryModel } from "../../../analysis/query/subject.ts";
import { CONFIG_PREFIX } from "../../../services/resources/resource-documents.ts";
import type { Fleet, FleetContext, FleetDevice } from "../queries/fleet-at.ts";
import { modelOf } from "./rule-readers.ts";
import type { StoredRule } from "./stored-rules.ts";

type Writes = ReadonlyMap<string, readonly number[]>;
type ModelVersions = readonly { readonly from: number; readonly model: QueryModel }[];

export class DeviceHistory {
  readonly #context: FleetContext;
  readonly #versions = new Map<string, Promise<ModelVersions>>();
  readonly #configPuts = new Map<string, Promise<readonly number[]>>();
  #allWrites: Promise<Writes> | undefined;

  constructor(context: FleetContext) {
    this.#context = context;
  }

  /** By device id and newest first: the revisions that may have changed what the rule reads, in any of their models. */
  async writes(rule: StoredRule, records: readonly DeviceRecord[]): Promise<Writes> {
    const { store } = this.#context;
    const models = new Set<QueryModel>();
    for (const record of records) for (const { model } of await this.#versionsOf(record)) models.add(model);
    const readers = [...models].map((model) => readerOf(rule.subject, model));
    const paths = unionOf(readers.flatMap((each) => ("read" in each ? [each.schemaPaths] : [])));
    const writes = new Map(
      await (paths === "all" ? (this.#allWrites ??= store.writesOfColumns(paths)) : store.writesOfColumns(paths)),
    );
    for (const { id, providerConfigRef: name } of "kind" in rule.subject ? records : []) {
      if (name === undefined) continue;
      const puts = await getOrCreate(this.#configPuts, name, () => this.#putsOf(CONFIG_PREFIX + name));
      writes.set(
        id,
        [...new Set([...(writes.get(id) ?? []), ...puts])].sort((a, b) => b - a),
      );
    }
    return writes;
  }

  async #putsOf(definition: string): Promise<readonly number[]> {
    const { store } = this.#context;
    const oldest = (await store.prunedAt())?.revision ?? 0;
    const puts: number[] = [];
    for (let revision = await store.currentRevision(); revision > oldest;) {
      const put = (await store.definitions({ revision })).find(({ name }) => name === definition)?.revision;
      if (put === undefined) break;
      puts.push(put);
      revision = put - 1;
    }
    return puts;
  }

  /** Those of the devices that had a configuration at the revision. */
  async imported(records: readonly DeviceRecord[], revision: number): Promise<Fleet> {
    const devices: FleetDevice[] = [];
    for (const record of records) {
      const model = (await this.#versionsOf(record)).find(({ from }) => from <= revision)?.model;
      if (model !== undefined) devices.push({ record, model });
    }
    return { revision, devices };
  }

  #versionsOf(record: DeviceRecord): Promise<ModelVersions> {
    const context = this.#context;
    return getOrCreate(this.#versions, record.id, async () =>
      Promise.all(
        (await context.store.moduleSets(record.id)).map(async ({ from, moduleSet }) => ({
          from,
          model: await modelOf(context, record, moduleSet),
        })),
      ),
    );
  }
}
