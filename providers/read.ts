/** The capability to read configuration. */
import type { Schema } from "../model/schema.ts";
import type { DataTree } from "../model/tree.ts";
import type { DeviceConnection } from "./capability.ts";

export interface ConfigRead {
  readonly tree: DataTree;
  readonly datastore: string;
  readonly defaultsMode: "explicit" | "trim" | "report-all" | "report-all-tagged";
  /** The server's own basic mode (RFC 6243), which decides what absence means. */
  readonly basicMode: "explicit" | "trim" | "report-all";
}

export interface ReadConfig {
  /** The whole running configuration. An incomplete read throws; it never returns less. */
  readonly readConfig: (schema: Schema) => Promise<ConfigRead>;
}

export function canReadConfig(connection: DeviceConnection): connection is DeviceConnection & ReadConfig {
  return "readConfig" in connection;
}
