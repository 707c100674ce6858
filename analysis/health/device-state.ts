/** The operational state of one device, read on demand. */
import type { ReadTree } from "../../codec/data-scope.ts";
import type { Result } from "../../model/diagnostic.ts";
import { formatInstancePath, isAtOrBelow, schemaPathOf } from "../../model/path.ts";
import { type PathPattern, matchPattern } from "../../model/paths/path-pattern.ts";
import type { Schema } from "../../model/schema.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { isStateSecret } from "../../plan/device/secrets/state-secrets.ts";
import { managedRoots } from "../../plan/device/scope/managed-scope.ts";
import type { MonitoredKind } from "../../plan/documents/health-check.ts";
import { familyFor } from "../../services/resources/device-family.ts";
import type { ResourceStatus, StatusReader, StatusSubject } from "../../resources/status.ts";
import { type SecretTest, type StateValue, stateValue } from "../../services/compile/condition.ts";
import { parseStatePath } from "../../services/documents/checks/state-path.ts";
import { statusReaderOf } from "../../resources/family.ts";
import { cliStatusReader } from "./cli-status.ts";

export interface DeviceModel {
  readonly schema: Schema;
  readonly profile: DeviceProfile;
}

export interface PathValues {
  /** By instance path. */
  readonly values: ReadonlyMap<string, StateValue>;
  /** Nodes at, above or below the path that the device sent but that do not fit its modules. */
  readonly unreadable: readonly string[];
}

/** Undefined if the device has no state model for the kind. */
export function statusReader({ schema, profile }: DeviceModel, kind: MonitoredKind): StatusReader | undefined {
  if (profile.shell !== undefined) return cliStatusReader(profile.shell, kind);
  const family = familyFor(schema, profile);
  const reader = family && statusReaderOf(family, kind);
  return reader?.paths(schema).length === 0 ? undefined : reader;
}

export function subjectId({ name, vrf }: StatusSubject): string {
  return vrf === undefined ? name : `${name} vrf ${vrf}`;
}

/** The ids under which a device may report what a user calls `id`, best first. Unit 0 is the port itself. */
export function reportedIds(kind: MonitoredKind, id: string, defaultVrf: string | undefined): readonly string[] {
  if (kind === "Interface") return [id, id.replace(/\.0$/u, "")];
  return defaultVrf === undefined ? [id] : [id, subjectId({ name: id, vrf: defaultVrf })];
}

export function devicePath({ schema, profile }: DeviceModel, text: string): Result<PathPattern> {
  return parseStatePath(text, {
    schema,
    isSecret: (node) => isStateSecret(profile, node),
    roots: managedRoots(schema, profile),
  });
}

/** Reads the statuses of a kind once. */
export class DeviceState {
  readonly model: DeviceModel;
  readonly #read: (path: PathPattern) => Promise<ReadTree>;
  readonly #statuses = new Map<MonitoredKind, ReadonlyMap<string, ResourceStatus>>();
  #defaultVrf: string | undefined;

  constructor(model: DeviceModel, read: (path: PathPattern) => Promise<ReadTree>) {
    this.model = model;
    this.#read = read;
  }

  /** By `subjectId`. */
  async statuses(kind: MonitoredKind): Promise<ReadonlyMap<string, ResourceStatus>> {
    const statuses = this.#statuses.get(kind) ?? (await this.#readStatuses(kind));
    this.#statuses.set(kind, statuses);
    return statuses;
  }

  /** The device's name for its default VRF. It is read only if every status names a VRF. */
  async defaultVrf(kind: MonitoredKind): Promise<string | undefined> {
    const reader = statusReader(this.model, kind)?.defaultVrf;
    if (reader === undefined) return undefined;
    const statuses = [...(await this.statuses(kind)).values()];
    if (statuses.length === 0 || statuses.some(({ vrf }) => vrf === undefined)) return undefined;
    for (const path of reader.paths(this.model.schema))
      this.#defaultVrf ??= reader.name(await this.#read(this.#pattern(path)));
    return this.#defaultVrf;
  }

  /** Accepted prefixes by `subjectId` and address family. A session whose counts are unknown is absent. */
  async prefixCounts(): Promise<ReadonlyMap<string, ReadonlyMap<string, number>>> {
    const counts = new Map<string, Map<string, number>>();
    const reader = statusReader(this.model, "BGPPeer")?.prefixes;
    if (reader === undefined) return counts;
    for (const path of reader.paths(this.model.schema)) {
      for (const { family, accepted, ...session } of reader.list(await this.#read(this.#pattern(path)))) {
        const id = subjectId(session);
        counts.set(id, (counts.get(id) ?? new Map<string, number>()).set(family, accepted));
      }
    }
    return counts;
  }

  async values(text: string): Promise<PathValues> {
    const pattern = this.#pattern(text);
    const reply = await this.#read(pattern);
    const isSecret: SecretTest = (node, text) => isStateSecret(this.model.profile, node, text);
    const matches = matchPattern(reply.roots, pattern);
    return {
      values: new Map(matches.map(({ path, node }) => [formatInstancePath(path), stateValue(node, isSecret)])),
      unreadable: unreadableAt(reply, pattern),
    };
  }

  tree(text: string): Promise<ReadTree> {
    return this.#read(this.#pattern(text));
  }

  async #readStatuses(kind: MonitoredKind): Promise<ReadonlyMap<string, ResourceStatus>> {
    const statuses = new Map<string, ResourceStatus>();
    const reader = statusReader(this.model, kind);
    if (reader === undefined) return statuses;
    for (const path of reader.paths(this.model.schema)) {
      for (const status of reader.list(await this.#read(this.#pattern(path)))) {
        // The reply for subinterfaces names their interfaces without a status.
        if (status.state !== "unknown" || !statuses.has(subjectId(status))) statuses.set(subjectId(status), status);
      }
    }
    return statuses;
  }

  #pattern(text: string): PathPattern {
    const parsed = devicePath(this.model, text);
    if (parsed.kind === "ok") return parsed.value;
    throw new RangeError(parsed.diagnostics.map(({ message }) => message).join("; "));
  }
}

export function unreadableAt({ unmanaged = [] }: ReadTree, pattern: PathPattern): readonly string[] {
  return unmanaged
    .filter(({ path, reason }) => reason !== "unknown-node" && overlap(path, formatInstancePath(pattern)))
    .map(({ path, message }) => `${path}: ${message}`);
}

/** Keys are not compared, since an unreadable node may have unreadable keys. */
function overlap(...paths: readonly [string, string]): boolean {
  const [a = "", b = ""] = paths.map(schemaPathOf);
  return isAtOrBelow(a, b) || isAtOrBelow(b, a);
}
