/** Requests, predictions and plans in the reference model. */
import type { Negated } from "./negations.ts";
import type { Change, Desired, Put } from "./reference.ts";
import type { Check, Condition, Policy } from "./steps.ts";
import type { Place, Table } from "./tables.ts";

export type Ask =
  | ({ readonly kind: "put" } & Put)
  | { readonly kind: "refresh-service" | "sync"; readonly services: readonly string[] }
  | { readonly kind: "decommission"; readonly device: string }
  | { readonly kind: "remove"; readonly service: string; readonly keep: boolean }
  | { readonly kind: "edit"; readonly place: Place; readonly value: string | undefined }
  | { readonly kind: "negate"; readonly servers: Negated }
  | { readonly kind: "rollback"; readonly revision: number }
  | { readonly kind: "revert"; readonly plan: Plan }
  | { readonly kind: "accept"; readonly device: string }
  /** `completes`: the partial change that it finishes. */
  | { readonly kind: "enforce"; readonly devices: readonly string[]; readonly completes?: Plan };

export interface Prediction extends Change {
  /** The devices that the plan must have, and those that it may have. */
  readonly scope: readonly string[];
  readonly reach: readonly string[];
  /** The nodes that the plan must write, and those that it may write. */
  readonly needed: readonly Place[];
  readonly allowed: readonly Place[];
}

export interface Plan {
  readonly id: string;
  readonly digest: string;
  readonly ask: Ask;
  readonly policy: Policy;
  readonly check?: Check | undefined;
  /** Desired state, the devices and the number of events when it was made. */
  readonly base: Desired;
  readonly seen: Table<string>;
  readonly time: number;
  readonly next: Desired;
  readonly writes: readonly Place[];
  /** `seen` after its operations. */
  readonly result: Table<string>;
  /** Those that it lists for the CLI device. */
  readonly commands: readonly string[];
  /** Its operations, in a form that is equal for the same change in another plan, such as `e1 a = 2`. */
  readonly changes: readonly string[];
  readonly refreshes: Plan | undefined;
  readonly devices: readonly string[];
  readonly unread: readonly string[];
  readonly approvers: readonly string[];
  readonly agent: string | undefined;
  state: string;
  /** Of its approval. */
  condition?: Condition | undefined;
  /** A freeze has held it. */
  wasFrozen?: true;
  /** The latest commit whose plan has all the changes of this held plan, and so does not supersede it. */
  survives?: number | undefined;
  readonly applied: Set<string>;
  /** Desired state around its revision. */
  committed?: { readonly before: Desired; readonly after: Desired };
}

export const isOwnershipOnly = ({ ask }: Plan): boolean => ask.kind === "remove" && ask.keep;
