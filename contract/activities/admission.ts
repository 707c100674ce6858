/** With users configured, workflows act only on requests that the Tenure server has signed. */
import type { MessageAnswer } from "../messages.ts";

export type Admission = { readonly kind: "admitted" } | Extract<MessageAnswer, { kind: "refused" }>;

export interface WorkflowRequest {
  /** The workflow's id, without its scope. */
  readonly id: string;
  /** The workflow type for a start, or the name of the update or signal. */
  readonly name: string;
  /** Holds the signature in its member `signature`. */
  readonly args: unknown;
}

export interface AdmissionActivities {
  admitStart(request: WorkflowRequest & { readonly startedAt: number }): Promise<Admission>;
  /** A signal has no `updateId`. */
  admitDecision(request: WorkflowRequest & { readonly updateId: string | undefined }): Promise<Admission>;
}
