/** The steps of a sequence. */
import type { Negated } from "./negations.ts";
import type { Instance } from "./reference.ts";

export type Policy = "all-or-nothing" | "per-device";

/** An approved plan waits for its release, or for its maintenance window. */
export type Condition = "hold" | "window";

/** `mistyped`: the next credentials have another password. `cut`: the connection is lost just after the password changed. */
export const ROTATION_FAULTS = ["none", "mistyped", "cut"] as const;
export type RotationFault = (typeof ROTATION_FAULTS)[number];

export const SUSPENDED_BEFORE = ["write", "confirm", "undo"] as const;
export type SuspendedBefore = (typeof SUSPENDED_BEFORE)[number];

/** A state check of the CLI device. `except` lists one of its prefixes. */
export type Check = "state" | "except";

export interface Planning {
  readonly policy: Policy;
  /**
   * What happens to the plan: it stays open, or is approved, perhaps with a condition or while a device is down.
   * `overlapping`: it is approved while the newest other open plan is between its write and its decision. Without one, it stays open.
   * `disturbed`: the CLI device refuses its last line, just after a colleague has changed another.
   * `low-disk`: the disk fills to its reserve after a write. With `low-disk-cancel`, an all-or-nothing plan is then cancelled.
   * `frozen`: it is approved during a freeze, whose calendar is then removed.
   * `carried`: it is held with a lasting approval, and released after an unrelated plan has made it stale.
   * `late`: it gets a lasting approval while a device is down, which then returns.
   * `suspendedBefore`: a rotation on the central server suspends the credential. For `undo`, the plan is then cancelled.
   */
  readonly fate:
    | "open"
    | "approved"
    | Condition
    | "overlapping"
    | "disturbed"
    | "frozen"
    | "carried"
    | "late"
    | "low-disk"
    | "low-disk-cancel"
    | { readonly down: string }
    | { readonly suspendedBefore: SuspendedBefore };
  readonly isPreviewed: boolean;
  /** An agent makes the request, if it is one that an agent can make. */
  readonly byAgent?: boolean;
  /** Only for a person's change that writes to the CLI device. */
  readonly check?: Check | undefined;
}

export type FileEdit =
  | { readonly kind: "none" | "delete" | "move" | "rename" }
  | { readonly kind: "leaf"; readonly leaf: string; readonly value: string | undefined }
  /** For the Native resource: the keys and actions of its list, such as `y2 x1`. */
  | { readonly kind: "list"; readonly entries: string }
  | { readonly kind: "fields"; readonly fields: Partial<Instance> };

/** `pick` chooses among the plans or revisions that the step applies to, from the newest. */
export type Request =
  | {
      readonly kind: "put";
      readonly service: string;
      readonly edit: FileEdit;
      /** `document` edits the stored service, as the console's form does, and leaves its file unchanged. */
      readonly of: "document" | "file" | "directory" | "commit";
      readonly repair: boolean | readonly string[];
    }
  | { readonly kind: "put-document"; readonly document: "nested" | "limit"; readonly value: string }
  | { readonly kind: "refresh-service"; readonly service: string }
  | { readonly kind: "remove"; readonly service: string; readonly keep: boolean }
  | { readonly kind: "edit"; readonly place: string; readonly value: string | undefined }
  | { readonly kind: "negate"; readonly servers: Negated }
  | { readonly kind: "rollback" | "revert" | "refresh-plan"; readonly pick: number }
  | { readonly kind: "enforce"; readonly device: string }
  | { readonly kind: "decommission" }
  /** Changes the variable in NetBox first. */
  | { readonly kind: "sync"; readonly value: string }
  /** Changes the node out of band first. */
  | { readonly kind: "accept"; readonly place: string; readonly value: string | undefined };

export type Step =
  | (Request & Planning)
  | { readonly kind: "approve" | "retry" | "release" | "cancel" | "lift"; readonly pick: number }
  | {
      readonly kind: "out-of-band";
      readonly place: string;
      readonly value: string | undefined;
      readonly isChecked: boolean;
    }
  /** A change is made on a device and imported. The store then loses the import, and that is accepted. */
  | { readonly kind: "lose"; readonly place: string; readonly value: string | undefined }
  | { readonly kind: "import" | "drift"; readonly device: string }
  | { readonly kind: "pull" }
  | { readonly kind: "search"; readonly phrases: readonly string[] }
  | { readonly kind: "variable"; readonly device: string; readonly value: string }
  /** The server restarts with other patterns for the CLI device, or with the first ones again. */
  | { readonly kind: "dialect" }
  /** From now on the clock is wrong by so many hours. No approval expires by that, and no window opens. */
  | { readonly kind: "clock"; readonly hours: number }
  /** While only the disk reserve is left, work is requested on the device and on every plan. */
  | { readonly kind: "low-disk"; readonly device: string }
  /** A plan changes Tenure's password on the CLI device. If it is applied, it is reverted. */
  | { readonly kind: "rotate"; readonly fault: RotationFault }
  /** These three switch back if they are repeated. `permission` is the option `writeUntested` of the CLI device. */
  | { readonly kind: "permission" }
  | { readonly kind: "down"; readonly device: string }
  | { readonly kind: "pause"; readonly subject: string };

export const APPROVED: Planning = { policy: "per-device", fate: "approved", isPreviewed: false };
