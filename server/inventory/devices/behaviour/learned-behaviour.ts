/** Learns how a device encodes the secrets that it was sent, and which nodes it refuses to delete. */
import { isAtOrBelow, type InstancePath, formatInstancePath } from "../../../../model/path.ts";
import { parseInstanceIdentifier, parseInstancePath } from "../../../../model/paths/parse-path.ts";
import type { Schema } from "../../../../model/schema.ts";
import { type DataTree, findNode } from "../../../../model/tree.ts";
import type { SealedValue } from "../../../../model/value.ts";
import {
  type Lesson,
  type RefusedDelete,
  type SecretReading,
  sameFingerprint,
} from "../../../../plan/device/device-memory.ts";
import type { DeviceQuirks } from "../../../../plan/device/device-quirks.ts";
import { operationPath } from "../../../../plan/operation.ts";
import { secretReturnOf } from "../../../../plan/device/secrets/secret-rule.ts";
import { type WrittenSecret, writtenSecrets } from "../../../../plan/device/secrets/written-secrets.ts";
import type { DeviceReport } from "../../../../providers/error.ts";
import { type DeviceWrites, isFromDevice } from "../../../../services/desired-state.ts";
import type { SectionBase } from "../../transactions/section-base.ts";
import { encodedSecrets } from "../../../../plan/cli/encoded-secrets.ts";

/** `tree` is the running configuration after a confirmed plan. */
export function learnedFromWrite(base: SectionBase, tree: DataTree): Lesson {
  const { quirks, memory } = base.device;
  const secrets = [...rewrittenSecrets(base), ...writtenSecrets(base.operations)].flatMap(
    ({ sealed, schema, at, path }): SecretReading[] => {
      const returned = secretReturnOf(quirks.secrets, schema);
      const shown = returned === undefined || returned === "stable" ? undefined : findNode(tree, at);
      return shown?.kind === "leaf" && shown.value.kind === "sealed"
        ? [{ path, desired: fingerprintOf(sealed), shown: fingerprintOf(shown.value) }]
        : [];
    },
  );
  const deleted = base.operations.filter(({ op }) => op === "delete").map(operationPath);
  const known = [...memory.secrets, ...memory.refusedDeletes].map(({ path }) => path);
  const gone = deleted.filter((above) => known.some((path) => isAtOrBelow(path, above)));
  return { secrets, gone: [...gone, ...settledSecrets(base, deleted)] };
}

/** The unconfirmed secrets of an earlier plan that this one writes or deletes. */
function settledSecrets({ operations, device }: SectionBase, deleted: readonly string[]): readonly string[] {
  const { unconfirmedSecrets = [] } = device.memory;
  const written = new Set(Array.from(writtenSecrets(operations), ({ path }) => path));
  return unconfirmedSecrets.filter((path) => written.has(path) || deleted.some((above) => isAtOrBelow(path, above)));
}

/** Each still stands for the desired secret that its earlier form stood for. One that had drifted is left out. */
function rewrittenSecrets({ expected, operations, device }: SectionBase): readonly WrittenSecret[] {
  const readings = new Map(device.memory.secrets.map((each) => [each.path, each]));
  return encodedSecrets(expected, operations).flatMap((secret) => {
    const reading = readings.get(secret.path);
    if (reading === undefined) return secret;
    return sameFingerprint(reading.shown, secret.sealed)
      ? { ...secret, sealed: { ...secret.sealed, ...reading.desired } }
      : [];
  });
}

/** An imported or accepted secret is already in the encoding of the device. */
export function learnedFromImport(writes: DeviceWrites, schema: Schema, { secrets: rules }: DeviceQuirks): Lesson {
  const secrets = takenSecrets(writes).flatMap(({ path, value }): SecretReading[] => {
    const place = parseInstancePath(schema, path);
    const leaf = place.kind === "ok" ? place.value.schema : undefined;
    const returned = leaf === undefined ? undefined : secretReturnOf(rules, leaf);
    const shown = fingerprintOf(value);
    return returned === undefined || returned === "stable" ? [] : [{ path, desired: shown, shown }];
  });
  return { secrets };
}

export interface TakenSecret {
  readonly path: string;
  readonly value: SealedValue;
}

export function takenSecrets({ put }: DeviceWrites): readonly TakenSecret[] {
  const taken: TakenSecret[] = [];
  for (const { item, setBy } of put)
    if (item.kind === "leaf" && item.value.kind === "sealed" && isFromDevice(setBy))
      taken.push({ path: item.path, value: item.value });
  return taken;
}

function fingerprintOf({ keyId, hmac }: SecretReading["shown"]): SecretReading["shown"] {
  return { keyId, hmac };
}

/** Cut a device's error text only after redaction, which would miss half a secret. */
export const MESSAGE_CHARACTERS = 300;
/** These errors depend on the user or the moment, not on the node. */
const TRANSIENT_TAGS: ReadonlySet<string> = new Set(["access-denied", "in-use", "lock-denied", "resource-denied"]);

/**
 * The deletes that the device's errors refer to. An error counts only if exactly one delete covers the node that it
 * names.
 */
export function refusedDeletes(
  { schema, operations }: Pick<SectionBase, "schema" | "operations">,
  reports: readonly DeviceReport[],
): readonly RefusedDelete[] {
  const deletes = operations.filter(({ op }) => op === "delete").map(operationPath);
  return reports.flatMap((report): RefusedDelete[] => {
    if (report.severity !== "error" || TRANSIENT_TAGS.has(report.tag)) return [];
    const blamed = blamedPaths(schema, report);
    const [only, ...more] = deletes.filter((path) => blamed.some((each) => isAtOrBelow(each, path)));
    if (only === undefined || more.length > 0) return [];
    return [{ path: only, message: report.message ?? report.tag }];
  });
}

/** Servers that follow RFC 6241 literally start an error-path at the request. */
const REQUEST = /^\/(?:[\w.-]+:)?rpc\/(?:[\w.-]+:)?edit-config\/(?:[\w.-]+:)?config(?=\/)/u;

/** The node of the error's path, and the child of it that `bad-element` names (RFC 6241, appendix A). */
function blamedPaths(schema: Schema, { path, pathPrefixes = {}, info }: DeviceReport): readonly string[] {
  if (path === undefined) return [];
  const text = path.replace(REQUEST, "");
  const moduleOf = (prefix: string): string | undefined => schema.namespaces.get(pathPrefixes[prefix] ?? "");
  const byPrefixes = parseInstanceIdentifier(schema, text, { kind: "prefixes", moduleOf }, { whole: "take" });
  const parsed =
    byPrefixes.kind === "ok"
      ? byPrefixes
      : parseInstanceIdentifier(schema, text, { kind: "modules" }, { whole: "take" });
  if (parsed.kind === "error") return [];
  const blamed: InstancePath = parsed.value.path;
  const element = info.find(({ name }) => name === "bad-element")?.text.replace(/^.*:/u, "");
  const module = blamed.at(-1)?.module;
  return [
    formatInstancePath(blamed),
    ...(element === undefined || module === undefined
      ? []
      : [formatInstancePath([...blamed, { kind: "node", module, name: element }])]),
  ];
}
