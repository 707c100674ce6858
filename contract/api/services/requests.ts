import type { SubmittedFiles } from "../../../services/documents/origins.ts";
import type { ChangeOptions } from "../changes/requests.ts";

export interface PutServicesRequest extends ChangeOptions, SubmittedFiles {}

export type RemoveServiceRequest = ChangeOptions;
