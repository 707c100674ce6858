import type { ResourceCondition } from "../../../services/resources/conditions.ts";
import type { ServiceLink, ServiceStatus } from "../../../services/desired-state.ts";
import type { ConditionLine } from "../common.ts";
import type { LinkRelation } from "../../../services/desired-state.ts";

export interface ServiceUse {
  readonly service: string;
  readonly relation: LinkRelation;
  readonly absent?: true | undefined;
}

/** A path that a service owns or depends on, on all devices where the same other services use it. */
export interface ServiceNode {
  readonly path: string;
  readonly relation: LinkRelation;
  /** The service requires the node to be absent. */
  readonly absent?: true | undefined;
  readonly devices: readonly string[];
  readonly sharedWith: readonly ServiceUse[];
}

export interface ServiceView {
  readonly name: string;
  readonly definition: { readonly name: string; readonly version: string };
  readonly targets: readonly string[];
  /** Its devices by name. */
  readonly status: ServiceStatus;
  /** Only with resources: by device, the model family that mapped them. */
  readonly families?: Readonly<Record<string, { readonly name: string; readonly version: number }>>;
  /** Only with resources: their failed preconditions. */
  readonly waiting?: readonly (ResourceCondition & { readonly device: string })[];
  readonly revision: number;
  /** Of now, and so of no earlier revision: undefined where one was asked for. */
  readonly paused: "paused" | "active" | undefined;
}

export interface ServiceDetail extends ServiceView {
  /** The directory that it was put from. */
  readonly origin?: string | undefined;
  readonly parameters: unknown;
  /** What was found of it lately; none where an earlier revision was asked for. */
  readonly conditions: readonly ConditionLine[];
  readonly links: readonly (Pick<
    ServiceLink,
    "path" | "relation" | "value" | "scope" | "onRemove" | "absent" | "insert"
  > & {
    readonly device: string;
  })[];
}

export interface DefinitionView {
  readonly name: string;
  readonly version: string;
  readonly document: string;
  readonly revision: number;
}

export interface DefinitionDetail extends DefinitionView {
  readonly content: unknown;
}
