/** What a worker knows when it plans one device, or checks it for drift. */
import type { SaveMethod } from "../../plan/device/profile/write-rules.ts";
import type { PlanTarget } from "../../contract/activities/observation.ts";
import type { DevicePlanDirection } from "../../contract/plan-state.ts";
import type { PlanOptions } from "../../contract/workflows.ts";
import type { ManagementAccess } from "../../plan/management-path.ts";
import type { DeviceKnowledge } from "../../graph/documents/device-knowledge.ts";
import type { DeviceConnection } from "../../providers/capability.ts";
import type { DataTree } from "../../model/tree.ts";
import type { PlanSection } from "../../plan/documents/plan-document.ts";
import type { OwnLogin } from "../../plan/section/own-login.ts";
import type { DeviceDocuments, KeptObservation } from "./device-documents.ts";

export interface SectionRequest {
  /** The section of a drift check is only displayed, so nothing in it is refused. */
  readonly purpose: "plan" | "drift-check";
  readonly target: PlanTarget;
  readonly direction: DevicePlanDirection;
  readonly options: PlanOptions;
  /** Narrows a drift plan. */
  readonly paths: readonly string[];
  readonly decisionMs?: number;
  readonly knowledge: DeviceKnowledge;
  readonly access: ManagementAccess & OwnLogin;
  readonly connection: DeviceConnection;
  readonly observed: KeptObservation & { readonly tree: DataTree };
  /** Undefined for a read-only device. */
  readonly write: PlanSection["write"];
  readonly saveMethod: SaveMethod;
  readonly documents: DeviceDocuments;
}
