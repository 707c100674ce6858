/** What the checks of a round read from a device. Interfaces and sessions are rows of its state tables. */
import { getOrCreate } from "../../model/grouped.ts";
import type { MonitoredKind } from "../../plan/documents/health-check.ts";
import { type TableSource, inKeyOrder } from "../../plan/state/collect-tables.ts";
import type { StateRow, TableName } from "../../plan/state/tables.ts";
import type { PingTarget } from "../exec/ping.ts";
import { type DeviceState, reportedIds } from "./device-state.ts";

export const STATUS_TABLES: Readonly<Record<MonitoredKind, TableName>> = { Interface: "interfaces", BGPPeer: "bgp" };

export interface PingResult {
  readonly output: string;
  /** Undefined if the output has no statistics. */
  readonly replies: number | undefined;
}

export class CheckRead {
  /** For paths and counts of accepted prefixes. On a CLI device it sends its own commands, also those of `tables`. */
  readonly state: DeviceState;
  readonly tables: TableSource;
  /** Throws if the device refuses the command. */
  readonly ping: (target: PingTarget) => Promise<PingResult>;
  readonly #rows = new Map<MonitoredKind, Promise<readonly StateRow[]>>();

  constructor(state: DeviceState, tables: TableSource, ping: CheckRead["ping"]) {
    this.state = state;
    this.tables = tables;
    this.ping = ping;
  }

  /** Throws if the table cannot be read. */
  rows(kind: MonitoredKind): Promise<readonly StateRow[]> {
    const read = this.tables(STATUS_TABLES[kind], "named");
    return getOrCreate(this.#rows, kind, async () => inKeyOrder((await read?.()) ?? []));
  }

  /** `id` is the user's name for it. */
  async row(kind: MonitoredKind, id: string): Promise<StateRow | undefined> {
    const rows = await this.rows(kind);
    const find = (name: string): StateRow | undefined => rows.find(({ key }) => key === name);
    return find(id) ?? reportedIds(kind, id, await this.state.defaultVrf(kind)).flatMap((each) => find(each) ?? [])[0];
  }
}
