/** The part of a plan section that concerns Tenure's own credentials. */
import type { PlanTarget } from "../../contract/activities/observation.ts";
import type { ReadDocument } from "../../graph/documents/typed-documents.ts";
import type { SectionInput } from "../../plan/documents/plan-document.ts";
import { switchEffect, unswitchedEffect } from "../../plan/section/own-login.ts";
import { CredentialsError } from "../../runtime/secrets/credentials.ts";
import { RefusedError } from "../../server/base/refused-error.ts";
import { resolveEndpoint } from "./contact/resolve-endpoint.ts";

export type PlannedLogin = Pick<SectionInput, "credentials" | "effects">;

/** Undefined if the plan names no other credentials. Refuses those that this worker cannot resolve. */
export async function plannedSwitch(
  { device, nextCredentials }: PlanTarget,
  operations: number,
  read: ReadDocument,
): Promise<PlannedLogin | undefined> {
  if (nextCredentials === undefined || nextCredentials === device.credentials) return undefined;
  const credentials = { before: device.credentials, after: nextCredentials };
  if (operations === 0) return { effects: [unswitchedEffect(credentials)] };
  try {
    await resolveEndpoint({ ...device, credentials: nextCredentials }, read);
  } catch (error) {
    if (!(error instanceof CredentialsError)) throw error;
    throw new RefusedError(`next ${error.message}. Nothing was sent. Correct them, or --next-credentials`, []);
  }
  return { credentials, effects: [switchEffect(credentials)] };
}
