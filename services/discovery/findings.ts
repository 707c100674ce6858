/** What discovery finds on one device. */

export interface Subject {
  /** A resource kind, or the name of a definition. */
  readonly kind: string;
  /** Empty for an object that a device has once. */
  readonly name: string;
}

export function subjectText({ kind, name }: Subject): string {
  return `${kind} ${name}`;
}

/** A service document without its name and targets. */
export interface Draft extends Subject {
  /** The lines before `name`. */
  readonly head: string;
  /** The lines after `targets`. */
  readonly body: string;
  /** Only for a Native document: why `kind` cannot express the object. */
  readonly obstacles?: readonly string[] | undefined;
}

export interface Proved extends Draft {
  /** The data nodes that it owns or depends on. */
  readonly nodes: number;
  /** Paths of the configuration in the object that no document states. Absent if there is none. */
  readonly omitted?: readonly string[] | undefined;
  /** The name of a VRF, or `bridgedTenant`. */
  readonly tenant?: string | undefined;
  /** Only for a tenant's EVPNInstance. */
  readonly vni?: number | undefined;
  /** An existing service that is to take the object, so that the document is not needed. */
  readonly service?: string | undefined;
}

/** The tenant of a bridge that has no gateway in a VRF. */
export function bridgedTenant(vni: number): string {
  return `VNI ${String(vni)}`;
}

export const RELATIONS = ["equal", "differs", "unknown"] as const;

/** A service that is not yet on the device, and that describes or may describe some of its objects. */
export interface RelatedService {
  readonly service: string;
  readonly file?: string | undefined;
  /** `unknown`: it has rules, or cannot be evaluated for the device. */
  readonly relation: (typeof RELATIONS)[number];
  /** One of its selectors covers the device. */
  readonly targeted: boolean;
  readonly objects: readonly Subject[];
}

/** A field that the documents may lack although it is configured. Without a name, that holds for the whole kind. */
export interface UnreadField extends Subject {
  readonly field: string;
  readonly message: string;
}

export const SKIP_REASONS = [
  "not-imported",
  "no-family",
  "unread",
  "invalid",
  "owned",
  "waiting",
  "differs",
  "refused",
  "error",
] as const;
export type SkipReason = (typeof SKIP_REASONS)[number];

export interface Difference {
  readonly change: "create" | "update" | "delete" | "reorder";
  readonly path: string;
  /** Values are left out for secrets. */
  readonly before?: string | undefined;
  readonly after?: string | undefined;
}

export interface Objection {
  readonly reason: SkipReason;
  readonly message: string;
  /** The parts of `message`, for the Native document that is tried next. */
  readonly obstacles?: readonly string[] | undefined;
  /** The first few. */
  readonly differences?: readonly Difference[] | undefined;
}

/** The kind is empty if the whole device is skipped, or a data node, whose path is then the name. */
export interface Skipped extends Subject, Objection {}

export const REST_REASONS = [
  "no-field",
  "no-document",
  "refused",
  "differs",
  "secret",
  "unmanaged",
  "default",
] as const;
export type RestReason = (typeof REST_REASONS)[number];

/** Configuration that an empty device would not get from the documents. */
export interface RestNode {
  readonly path: string;
  readonly reason: RestReason;
  /** How many values at or below the path are missing for this reason. */
  readonly values: number;
  /** Only for `refused`. */
  readonly message?: string | undefined;
}

/** An empty device gets each of the device's `values` from the files or from an existing service, or it is in the rest. */
export interface Share {
  readonly values: number;
  readonly inFiles: number;
  readonly owned: number;
  readonly rest: readonly RestNode[];
  /** Paths of the values that the documents would give an empty device although this one lacks them. */
  readonly added: readonly string[];
}

export interface Findings {
  readonly proved: readonly Proved[];
  readonly skipped: readonly Omit<Skipped, "obstacles">[];
  readonly unreadFields?: readonly UnreadField[] | undefined;
  /** Only if all kinds were searched. */
  readonly share?: Share | undefined;
  readonly related?: readonly RelatedService[] | undefined;
}

export function defect(error: unknown): Objection {
  return { reason: "error", message: `internal error: ${error instanceof Error ? error.message : String(error)}` };
}
