/**
 * The devices of a plan, and what changes on each. A device counts whether or not it could be read.
 * Approval rules, consent, scoped roles, pauses and locks all ask here.
 */
import { compareText } from "../../../model/compare-text.ts";
import type { DesiredState, DeviceId, DeviceWrites, RevisionBody } from "../../../services/desired-state.ts";
import { type ChangedNode, changedNodes } from "../../../services/ownership/changed-nodes.ts";
import { instancesEqual } from "../../../services/ownership/instance-differences.ts";
import { statusesEqual } from "../../../services/status.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { Schema } from "../../../model/schema.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import type { CacheContext } from "../caches.ts";

export interface ScopeContext extends CacheContext {
  readonly schemaOf: (moduleSet: string) => Promise<Schema>;
  readonly profileOf?: (device: DeviceRecord) => DeviceProfile;
}

export interface PlanParts {
  readonly sections: readonly { readonly device: DeviceId; readonly section: string }[];
  /** The devices that were not read. In a preview, that is all of them. */
  readonly unreachable?: readonly { readonly device: DeviceId }[];
  /** The revision body, if it is still to be committed. */
  readonly body?: RevisionBody | undefined;
}

export interface DeviceInScope {
  readonly device: DeviceId;
  /** Digest; undefined if the device was not read. */
  readonly section: string | undefined;
  /** Undefined if its desired configuration and ownership stay as they are. */
  readonly writes: DeviceWrites | undefined;
  readonly isDecommissioned: boolean;
}

/** Sorted by id. */
export function planScope({ sections, unreachable = [], body }: PlanParts): readonly DeviceInScope[] {
  const read = new Map(sections.map(({ device, section }) => [device, section]));
  const written = new Map(body?.devices.filter(changesDevice).map((each) => [each.device, each]));
  const leaving = new Set(body?.removedDevices);
  return [...new Set([...read.keys(), ...unreachable.map(({ device }) => device), ...written.keys(), ...leaving])]
    .sort(compareText)
    .map((id) => ({ device: id, section: read.get(id), writes: written.get(id), isDecommissioned: leaving.has(id) }));
}

export function changesDevice({ moduleSet, put, remove, putLinks, removeLinks }: DeviceWrites): boolean {
  return moduleSet !== undefined || put.length + remove.length + putLinks.length + removeLinks.length > 0;
}

/** Without the writes that repeat what is stored. */
export function effectiveWrites(
  { devices, services, statuses }: RevisionBody,
  stored: DesiredState["services"],
): Pick<RevisionBody, "devices" | "services" | "statuses"> {
  return {
    devices: devices.filter(changesDevice),
    services: services.filter((write) => write.kind === "remove" || !instancesEqual(stored.get(write.name), write)),
    statuses: statuses.filter(({ service, status }) => !statusesEqual(stored.get(service)?.status, status)),
  };
}

/** The changes of desired configuration. One needs no operation if the device has the value already, or was not read. */
export async function desiredChanges(
  { store, schemaOf }: ScopeContext,
  { device, writes }: DeviceInScope,
): Promise<readonly ChangedNode[]> {
  const desired = writes && (await store.desiredDevice(device));
  return writes && desired ? changedNodes(desired, await schemaOf(desired.moduleSet), writes) : [];
}
