/** What a put asks for: the next documents, and what to repair and remove. */
import type { DefinitionWrite, DeviceId } from "../desired-state.ts";
import type { DefinitionDocument } from "../documents/document-types.ts";
import type { SubmittedFiles } from "../documents/origins.ts";
import type { SubmittedInstance } from "../inputs/same-output.ts";

export interface PutRequest {
  readonly submission: SubmissionOptions;
  readonly instances: readonly SubmittedInstance[];
  /** Also pools, vendor documents and compliance rules. */
  readonly definitions: readonly DefinitionDocument[];
  /** The definitions that are new or changed. */
  readonly writes: readonly DefinitionWrite[];
  /** By next name, the previous name of each service that is renamed. */
  readonly renames: ReadonlyMap<string, string>;
  /** The services of the submitted directories that no file defines. */
  readonly pruned: readonly string[];
  /** Devices that could not be read, and so get no repair. */
  readonly unread?: ReadonlySet<DeviceId>;
  /** A browser without users asks. */
  readonly limitsSecretRefs?: boolean | undefined;
}

export interface SubmissionOptions extends SubmittedFiles {
  /** The services whose overrides and known drift are corrected. Absent: all submitted ones. */
  readonly repair?: boolean | readonly string[] | undefined;
  /** Without `repair`: a service that an edit, accepted drift or another service overrides is not repaired. */
  readonly keepsOverrides?: true | undefined;
  /** It is a step of a procedure. Absent in the submissions of releases before 0.31. */
  readonly isStep?: true | undefined;
  /** Reads all their targets, also where no drift is known. If `repair` is false, those of every instance. */
  readonly allTargets?: boolean | undefined;
  /** Services to compile again where they wait for a precondition. */
  readonly retry?: readonly string[] | undefined;
  /** The services whose previous documents are submitted again. */
  readonly refresh?: readonly string[] | undefined;
  /** The version that the services of `refresh` move to. */
  readonly upgrade?: { readonly definition: string; readonly version: string } | undefined;
  /** Its documents are edited copies of stored ones, and no user's files. */
  readonly isUnfiled?: boolean | undefined;
  /** Its new and changed services get the marks of `withMarks`. Absent in the submissions of releases before 0.31. */
  readonly isGuarded?: true | undefined;
}

/** Whether the request lets a service, or without a name each document, replace a newer decision. */
export function asksRepair(submission: SubmissionOptions, service?: string): boolean {
  // Nobody has asked for a retry.
  const { repair = submission.keepsOverrides !== true && submission.retry === undefined } = submission;
  return typeof repair === "boolean" ? repair : service !== undefined && repair.includes(service);
}

/** How the user asks for that. Neither the console's forms nor a NetBox sync take `--repair`. */
export function repairHint({ isStep, isUnfiled, refresh, upgrade }: SubmissionOptions, service?: string): string {
  if (isStep) return "add repair: true to the step";
  if (isUnfiled === true) return "propose the change as configuration lines";
  if (service === undefined) return "put that file alone with --repair";
  const isRefresh = refresh !== undefined && upgrade === undefined;
  return isRefresh ? `run: tenure service refresh ${service}` : `add --repair ${service}`;
}

/** For a user's documents that are not stored as a submission. */
export function guardedRequest(request: PutRequest): PutRequest {
  return { ...request, submission: { ...request.submission, isGuarded: true } };
}

/** A request that repairs its instances, and neither renames nor removes a service. */
export function plainRequest(instances: readonly SubmittedInstance[]): PutRequest {
  return { submission: { files: [] }, instances, definitions: [], writes: [], renames: new Map(), pruned: [] };
}
