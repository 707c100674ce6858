/** The capability to read operational state. */
import type { ReadDataOptions } from "../codec/data-reading.ts";
import type { ReadTree } from "../codec/data-scope.ts";
import { dataFromJson, dataFromJsonText } from "../codec/json/data-from-json.ts";
import type { JsonValue } from "../codec/json/json-value.ts";
import { type Result, formatDiagnostic } from "../model/diagnostic.ts";
import type { PathPattern } from "../model/paths/path-pattern.ts";
import type { Schema } from "../model/schema.ts";
import { UNMANAGED_REASONS } from "../model/unmanaged.ts";
import type { DeviceProfile } from "../plan/device/device-profile.ts";
import { isStateSecret } from "../plan/device/secrets/state-secrets.ts";
import type { DeviceConnection } from "./capability.ts";
import { ProviderError, ProviderErrorCode } from "./error.ts";
import type { TableSource } from "../plan/state/collect-tables.ts";
import type { PrefixSource } from "../plan/state/prefix-source.ts";

export interface ReadState {
  /**
   * State and configuration at a path, as a tree from the root. The tree may hold more than the path selects, and is
   * empty if the device has no data there. A failed read throws.
   */
  readonly readState: (schema: Schema, path: PathPattern) => Promise<ReadTree>;
}

export function canReadState(connection: DeviceConnection): connection is DeviceConnection & ReadState {
  return "readState" in connection;
}

/** The reply to a show command gives no result. The session is still usable. */
export class ShowCommandError extends Error {}

/** Of a device that has no models for its state tables. */
export interface ReadTables {
  /** For one read of the tables. */
  readonly tableSource: () => TableSource;
  /** Undefined if the device gives only counts. */
  readonly prefixSource?: () => PrefixSource | undefined;
}

export function canReadTables(connection: DeviceConnection): connection is DeviceConnection & ReadTables {
  return "tableSource" in connection;
}

/** State is read from every module, managed or not. Nodes that do not fit the schema are listed in `unmanaged`. */
export function stateReadOptions(profile: DeviceProfile): ReadDataOptions {
  return {
    unknown: "error",
    nodes: "all",
    defaultsMode: "report-all",
    encoding: profile,
    scope: {
      tolerated: new Set(UNMANAGED_REASONS),
      exclusionOf: () => undefined,
      isSecret: (node, text) => isStateSecret(profile, node, text),
    },
  };
}

/** Completes a read made with `stateReadOptions`. Throws ProtocolError if the reader returned no tree. */
export function stateRead(read: Result<ReadTree>, target: string): ReadTree {
  if (read.kind === "ok") return read.value;
  throw new ProviderError({
    code: ProviderErrorCode.ProtocolError,
    message: `invalid operational state from ${target}: ${read.diagnostics.slice(0, 3).map(formatDiagnostic).join("; ")}`,
  });
}

/** Reads an RFC 7951 object of top-level nodes. Throws as `stateRead`. */
export function stateFromJson(
  schema: Schema,
  json: JsonValue | string,
  { target, profile }: { readonly target: string; readonly profile: DeviceProfile },
): ReadTree {
  const options = { ...stateReadOptions(profile), quirks: ["stringly", "loose-identity"], source: "reply" } as const;
  return stateRead(
    typeof json === "string" ? dataFromJsonText(schema, json, options) : dataFromJson(schema, json, options),
    target,
  );
}
