import type { DevicesRead } from "../../workflows/read-progress.ts";
import type { ApiErrorBody, RetriedStep } from "../common.ts";

export type RunView<T> =
  | {
      readonly kind: "running";
      readonly run: string;
      readonly retrying: readonly RetriedStep[];
      readonly waitsFor?: string | undefined;
      readonly progress?: DevicesRead | undefined;
    }
  | { readonly kind: "completed"; readonly run: string; readonly result: T }
  | { readonly kind: "failed"; readonly run: string; readonly error: ApiErrorBody };
