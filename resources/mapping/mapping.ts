/** The input and output of mapping one resource to one device. */
import type { InstancePath } from "../../model/path.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import type { PlainValue } from "../../model/value.ts";

/** The device's desired configuration, with what the submission has yielded so far. */
export interface DesiredView {
  /** `isUnowned`: it was imported or set by a person, and no service owns it. */
  get(path: string): { readonly value: string | undefined; readonly isUnowned: boolean } | undefined;
  startingWith(prefix: string): readonly string[];
}

export interface ResourceItem {
  readonly path: InstancePath;
  readonly text: string;
  readonly schema: DataSchemaNode;
  readonly relation: "owns" | "depends";
  readonly value?: PlainValue;
  readonly secretRef?: string;
  readonly absent?: true;
  readonly scope?: "subtree";
  /** Dotted path in the spec; empty for the resource as a whole. */
  readonly field: string;
}

/** Only `FailedPrecondition` is retried. */
export const RESOURCE_ERRORS = [
  "CapabilityMissing",
  "UnsupportedField",
  "InvalidArgument",
  "FailedPrecondition",
] as const;

export interface ResourceError {
  readonly reason: (typeof RESOURCE_ERRORS)[number];
  readonly field: string;
  readonly message: string;
}

export interface Mapping {
  readonly schema: Schema;
  readonly desired: DesiredView;
  readonly items: ResourceItem[];
  readonly errors: ResourceError[];
}
