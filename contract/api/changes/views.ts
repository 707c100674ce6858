import type { DevicesRead } from "../../workflows/read-progress.ts";
import type { ApiErrorBody, RetriedStep } from "../common.ts";
import type { PlanDetail } from "../plans/views.ts";

export type SubmissionView =
  | {
      readonly kind: "running";
      readonly submission: string;
      readonly plan: string;
      readonly retrying: readonly RetriedStep[];
      readonly waitsFor?: string | undefined;
      readonly progress?: DevicesRead | undefined;
    }
  | { readonly kind: "planned"; readonly submission: string; readonly plan: PlanDetail }
  /** A preview, or a record: then with the revision that it became. */
  | {
      readonly kind: "compiled";
      readonly submission: string;
      readonly proposal: string;
      readonly revision: number | undefined;
    }
  | { readonly kind: "failed"; readonly submission: string; readonly plan: string; readonly error: ApiErrorBody };
