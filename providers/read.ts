/** The capability to read configuration. */
import { createHash } from "node:crypto";
import { withoutStateEntries } from "../model/key-targets.ts";
import { formatInstancePath, isInSubtree } from "../model/path.ts";
import type { Schema } from "../model/schema.ts";
import type { Children } from "../model/tree.ts";
import type { Line } from "../codec/cli/split-lines.ts";
import { type ReadTree, isInConfigContainer } from "../codec/data-scope.ts";
import { dataFromJson } from "../codec/json/data-from-json.ts";
import type { JsonValue } from "../codec/json/json-value.ts";
import { readJsonReply } from "../codec/json/reply-reader.ts";
import type { JsonQuirk } from "../codec/json/value-from-json.ts";
import { type Result, formatDiagnostic, formatPlace } from "../model/diagnostic.ts";
import type { DeviceProfile } from "../plan/device/device-profile.ts";
import { deviceReadOptions } from "../plan/device/scope/managed-scope.ts";
import type { ScopedRead } from "../plan/device/scope/scope-report.ts";
import { ProviderError, ProviderErrorCode } from "./error.ts";
import type { DeviceConnection } from "./capability.ts";
import { parseOnce } from "./transport/reply-cache.ts";

export interface ConfigRead extends ScopedRead, Pick<ReadTree, "unmanagedContent"> {
  /** The text in which the patterns of a profile's `facts` are searched. It may hold secrets. */
  readonly remarks?: string;
  /** Of a CLI device: its lines as it printed them, with their secrets. */
  readonly lines?: readonly Line[];
  /** Entity-tag of the datastore (RFC 8040, 3.4.1.2), if the protocol has one. */
  readonly entityTag?: string;
  /** The device named identities with their module in the keys of its paths (gNMI). */
  readonly qualifiesKeys?: true;
  readonly reply?: ReplyDigest;
  /** Only from `readPartly`: the daemons that do not run. Their lines are unknown, so the read is no version of the device. */
  readonly stopped?: readonly string[];
  readonly datastore: string;
  readonly defaultsMode: "explicit" | "trim" | "report-all" | "report-all-tagged";
  /** The server's own basic mode (RFC 6243), which decides what absence means. */
  readonly basicMode: "explicit" | "trim" | "report-all";
}

/** Two replies with one digest give the same read, under one schema and profile. */
export interface ReplyDigest {
  /** A plain hash over secrets too, so it must never be stored or shown. */
  readonly digest: string;
  /** The nodes of that read. A copy of the read with another tree is not described by the digest. */
  readonly roots: Children;
}

/** A complete reply that has not been parsed. */
export interface RawRead {
  /** Undefined if it is not known. */
  readonly digest: string | undefined;
  readonly parse: () => ConfigRead;
}

/** For `ReplyDigest`. The parts are the data of a reply and everything else that its reading depends on. */
export function digestOfParts(parts: readonly (string | Uint8Array)[]): string {
  const hash = createHash("sha256");
  for (const part of parts) hash.update(`${String(Buffer.byteLength(part))}:`).update(part);
  return hash.digest("hex");
}

export function withReplyDigest(read: ConfigRead, digest: string | undefined): ConfigRead {
  return digest === undefined ? read : { ...read, reply: { digest, roots: read.tree.roots } };
}

/** `ReadConfig` for a protocol that receives a whole reply before it parses it. */
export function readsOf(read: (schema: Schema, known?: string) => Promise<RawRead>): Required<ReadConfig> {
  return {
    readConfig: async (schema) => (await read(schema)).parse(),
    readChangedConfig: async (schema, known) => {
      const raw = await read(schema, known);
      return raw.digest === known ? undefined : raw.parse();
    },
  };
}

export interface ReadConfig {
  /** The running configuration in the managed scope. An incomplete read throws; it never returns less. */
  readonly readConfig: (schema: Schema) => Promise<ConfigRead>;
  /** The same requests to the device. Undefined, without parsing, if the reply has the `ReplyDigest` of an earlier read. */
  readonly readChangedConfig?: (schema: Schema, known: string) => Promise<ConfigRead | undefined>;
}

export function canReadConfig(connection: DeviceConnection): connection is DeviceConnection & ReadConfig {
  return "readConfig" in connection;
}

export interface ReadPartly {
  /** The configuration of the daemons that still run. */
  readonly readPartly: (schema: Schema) => Promise<ConfigRead>;
}

export function canReadPartly(connection: DeviceConnection): connection is DeviceConnection & ReadPartly {
  return "readPartly" in connection;
}

/** For protocols that do not tell a default from a configured value: a leaf at its default is then never a difference. */
export const UNKNOWN_EXPLICITNESS = { defaultsMode: "report-all", basicMode: "report-all" } as const;

export interface ReadContext extends Omit<ConfigRead, keyof ScopedRead> {
  /** The device's address, for errors. */
  readonly target: string;
  readonly profile: DeviceProfile;
}

/** Completes a read made with `deviceReadOptions`. Throws ProtocolError if the reader returned no tree. */
export function configRead(read: Result<ReadTree>, { target, profile, ...facts }: ReadContext): ConfigRead {
  if (read.kind === "ok") {
    const { schema, roots, unmanaged = [], readWarnings: warnings = [], unmanagedContent, remarks } = read.value;
    const others = { ...(unmanagedContent && { unmanagedContent }), ...(remarks !== undefined && { remarks }) };
    return { ...facts, tree: { schema, roots }, unmanaged, warnings, ...others };
  }
  const syntax = read.diagnostics.find(({ code }) => code === "json-syntax" || code === "xml-syntax");
  if (syntax !== undefined)
    throw new ProviderError({
      code: ProviderErrorCode.ProtocolError,
      message: `the reply of ${target} is truncated or malformed: ${formatDiagnostic(syntax).replace(/\n */gu, "; ")}`,
    });
  const strict = (["unknownNodes", "invalidValues"] as const).filter((field) => profile[field] === "error");
  const remedy =
    strict.length === 0
      ? ""
      : `\nTo list such nodes as unmanaged, set ${strict.map((field) => `${field}: warn`).join(" and ")} in profile ${profile.name}`;
  const problems = read.diagnostics.slice(0, 3).map(formatDiagnostic).join("; ");
  throw new ProviderError({
    code: ProviderErrorCode.ProtocolError,
    message: `the ${facts.datastore} configuration of ${target} does not match the modules it advertises: ${problems}${remedy}`,
    details: read.diagnostics
      .slice(0, 50)
      .map((each) => ({ fieldPath: each.places.map(formatPlace).join(", "), description: each.message })),
  });
}

/** For replies that may include state. An entry whose `config` is unreadable is configuration, and stays. */
export function withoutState(read: ConfigRead): ConfigRead {
  const unreadable = (read.unmanaged ?? []).filter(({ path }) => isInConfigContainer(path));
  const tree = withoutStateEntries(read.tree, (entry) =>
    unreadable.some(({ path }) => isInSubtree(path, formatInstancePath(entry))),
  );
  return { ...read, tree };
}

/**
 * Reads an RFC 7951 object of top-level nodes. A text is parsed only where it differs from the target's previous one.
 * Decode reply bytes with `decodeLossy`. Throws as `configRead`.
 */
export function configFromJson(
  schema: Schema,
  json: JsonValue | string,
  { quirks = ["stringly", "loose-identity"], ...context }: ReadContext & { readonly quirks?: readonly JsonQuirk[] },
): ConfigRead {
  const { target, profile, defaultsMode } = context;
  const options = { ...deviceReadOptions(profile, defaultsMode), quirks, source: "reply" };
  if (typeof json !== "string") return configRead(dataFromJson(schema, json, options), context);
  const encoding = ["json", ...quirks].join();
  // The cache estimates a tree by the size of its XML, which is about twice as long.
  const key = { schema, profile, defaultsMode, encoding, digest: digestOfParts([json]), bytes: 2 * json.length };
  const result = parseOnce(target, key, (memory) => readJsonReply(schema, json, options, memory));
  return configRead(result, context);
}
