/** What a put records of an instance besides its definition, parameters and targets. A stored format: add optional fields only. */
import type { StatedBridge } from "../resources/kinds/kind.ts";
import type { CheckSpec } from "./documents/checks/check-spec.ts";
import type { SourcePosition } from "../model/diagnostic.ts";
import type { NativeValue } from "../resources/kinds/native.ts";
import type { Spellings } from "./documents/parameter-spellings.ts";

export interface InstanceDetails {
  /** The health checks of its definition, with their expressions evaluated. */
  readonly checks?: readonly { readonly device: string; readonly checks: readonly CheckSpec[] }[];
  /** The directory that the instance was put from. */
  readonly origin?: string;
  /** The name of its file in that directory. Release 0.4 did not record it. */
  readonly file?: string;
  /** A port edit created it, and no put of a directory has had its file since. A prune keeps it. */
  readonly unfiled?: { readonly splitFrom?: string | undefined } | undefined;
  readonly resources?: readonly DeviceResources[];
  /** It gets the refusals of `guardedPut`, which releases before 0.31 did not have. */
  readonly isGuarded?: true;
  /** Its default removal leaves the nodes that existed before it. Services that releases before 0.31 created delete them. */
  readonly keepsExisting?: true;
  /** A browser without users wrote its document, so `auth.secretRefs` applies whoever compiles it. */
  readonly limitsSecretRefs?: true;
  /** Of its parameters, or of the spec of a resource document. */
  readonly spellings?: Spellings;
  /** Absent in instances that were put before release 0.3. */
  readonly inputs?: InstanceInputs;
  /** The stored documents that it was compiled from besides its definition: nested definitions, vendor documents and pools. Sorted by name. */
  readonly documents?: readonly UsedDocument[];
  /** It has no data node on any device. Older releases did not record this. */
  readonly empty?: true;
  /** Sorted by pool and key. */
  readonly allocations?: readonly Allocation[];
}

/** What becomes of an instance's nodes when it leaves a device, if they are not deleted. */
export type Removal = "keep" | "restore";

/** The value of `onRemove` with which a removal also deletes what existed before the service, and the whole object of a resource. */
export const DELETE_OBJECT = "delete-object";

/** `onRemove` as the document has it. */
export function writtenOnRemove(
  inputs: Pick<InstanceInputs, "onRemove" | "deletesObjects"> | undefined,
): Removal | typeof DELETE_OBJECT | undefined {
  return inputs?.deletesObjects === true ? DELETE_OBJECT : inputs?.onRemove;
}

/** Its removal deletes only what it created. */
export function keepsExisting(details: InstanceDetails | undefined): boolean {
  return details?.keepsExisting === true && writtenOnRemove(details.inputs) === undefined;
}

/** What an instance was compiled from, besides documents and parameters. */
export interface InstanceInputs {
  /** Device names and selectors, as written. Sorted. */
  readonly targets: readonly string[];
  /** The document names a version of its definition. */
  readonly pinned?: true;
  readonly description?: string;
  /** A group of the approval policy. */
  readonly team?: string;
  readonly onRemove?: Removal | undefined;
  /** `onRemove: delete-object`. Earlier releases ignore this field, but would misread a new value of `onRemove`. */
  readonly deletesObjects?: true | undefined;
  /** The paths, as in `spellings`, of the integers that are stored as text. */
  readonly integers?: readonly string[];
  /** By path, as in `spellings`: the keys of each parameter map whose written order is not the stored one. */
  readonly keyOrders?: Readonly<Record<string, readonly string[]>>;
  /** The labels and variables that its expressions read. Absent if they read none. */
  readonly metadata?: readonly DeviceInputs[];
}

/** Values are canonical JSON text; `null` stands for a name that was read and not set. */
export interface DeviceInputs {
  /** The device's id. */
  readonly device: string;
  /** Its name, if that was read. */
  readonly name?: string;
  readonly labels?: Readonly<Record<string, string>>;
  /** The whole map was read, so a new label is a change too. */
  readonly allLabels?: true;
  readonly variables?: Readonly<Record<string, string>>;
  readonly allVariables?: true;
  /** The device's vendor document, if the instance has resources on it. */
  readonly providerConfigRef?: string;
}

export interface UsedDocument {
  /** The name that it is stored under. */
  readonly name: string;
  readonly version: string;
  readonly document: string;
  /** Every reference to it names this version. */
  readonly pinned?: true;
}

export interface Allocation {
  readonly pool: string;
  /** Empty for `allocate(POOL)`. */
  readonly key: string;
  /** A decimal number, or a prefix in canonical form. */
  readonly value: string;
}

/** The resources of an instance on one device. */
export interface DeviceResources {
  /** The device's id. */
  readonly device: string;
  readonly family: string;
  readonly familyVersion: number;
  /** By kind, the version of its mapping, unless that was 1. */
  readonly kindVersions?: Readonly<Record<string, number>>;
  readonly resources: readonly ResourceSummary[];
  /** While there are any, the instance changes nothing on the device. */
  readonly preconditions?: readonly FailedPrecondition[];
  /** While it waits: the resources of the last put that reached the device. */
  readonly previous?: readonly PreviousResource[];
}

export interface PreviousResource extends ResourceSummary {
  /** Output of the kind's schema. Undefined if the stored document no longer gives the object. */
  readonly spec: unknown;
  /** The settings of its `native` member, with their expressions filled in. */
  readonly native?: readonly { readonly family: string; readonly path: string; readonly value: NativeValue }[];
  /** The same for the `use` of its notation. */
  readonly use?: PreviousResource["native"];
  /** Its service has `onRemove`. */
  readonly outlasts?: true;
  /** The lists that it gave with `exclusive: true`. */
  readonly replaced?: readonly string[] | undefined;
}

export interface ResourceSummary {
  readonly kind: string;
  /** Interface name, peer address, VLAN ID, VRF name or AS number; empty for a kind that a device has once. */
  readonly name: string;
  /** Only outside the default VRF. */
  readonly vrf?: string;
  /** The resource shuts it down, or leaves it shut down. */
  readonly disabled?: true;
  /** The document states it. */
  readonly bridge?: StatedBridge;
  /** Whether the object existed before the service. Releases before 0.6 did not record this. */
  readonly origin?: "created" | "adopted";
  /** Its document says that the peer passes all routes. */
  readonly allRoutes?: true;
  /** It was a spare port, so the notation of its document applies although it is adopted. */
  readonly wasSpare?: true;
}

export interface FailedPrecondition {
  readonly message: string;
  readonly field: string;
  readonly position: SourcePosition;
}

/** Its file as far as that is known: a path, a name, or a directory with a final slash. */
export function fileOf(service: { readonly details?: InstanceDetails } | undefined): { readonly file?: string } {
  const { origin, file } = service?.details ?? {};
  if (origin !== undefined) return { file: `${origin}/${file ?? ""}` };
  return file === undefined ? {} : { file };
}

/** A file counts only within an origin, and only if both record it. */
export function isMoved(stored: InstanceDetails | undefined, next: InstanceDetails | undefined): boolean {
  if (stored?.origin !== next?.origin) return true;
  return stored?.origin !== undefined && stored.file !== undefined && stored.file !== (next?.file ?? stored.file);
}

/** Its definition first. */
export function documentsOf({
  definition,
  details,
}: {
  readonly definition: UsedDocument;
  readonly details?: InstanceDetails;
}): readonly UsedDocument[] {
  return [definition, ...(details?.documents ?? [])];
}

export function resourcesOn(details: InstanceDetails | undefined, device: string): readonly ResourceSummary[] {
  return details?.resources?.find((each) => each.device === device)?.resources ?? [];
}
