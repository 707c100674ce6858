/** Agents and viewers read a device whose secrets are only guessed once somebody else has accepted the guess. */
import type { RevisionQuery } from "../../../contract/api/history/requests.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { ConditionEntry } from "../../../graph/journal/record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { guessesSecrets } from "../../../plan/device/secrets/guessed-secrets.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { type Caller, forbidden, isUser } from "../../base/identity/caller.ts";
import { UnknownProfileError } from "../../base/profile-of.ts";
import { keptContents } from "../../base/stored/stored-plan.ts";
import { fleetAt } from "../../intent/queries/fleet-at.ts";
import { findRecorded, latestVersion } from "../../inventory/running/versions.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

/** It has a condition for each accepted device, whose type is the device's id. No service can have this name. */
const ACCEPTED: ConditionEntry["subject"] = { kind: "service", name: "secrets/accepted-guesses" };

/** As a refusal names them. */
export type LimitedReader = "an agent" | "a viewer";

/** Undefined for a caller who may check the guess, and accept it. */
export function limitedReader(caller: Caller | undefined): LimitedReader | undefined {
  if (caller === undefined) return undefined;
  if (caller.agent !== undefined) return "an agent";
  const onlyViews = caller.roles.every((role) => role === "viewer") && (caller.scopedRoles ?? []).length === 0;
  return isUser(caller) && onlyViews ? "a viewer" : undefined;
}

export async function recordAcceptedGuess(store: GraphStore, device: string, actor: string): Promise<void> {
  // An export may save what is left after a loss, but must not write to the journal then.
  if (store.losses.unaccepted !== undefined || (await store.condition(ACCEPTED, device)) !== undefined) return;
  await store.recordCondition({
    subject: ACCEPTED,
    type: device,
    status: "true",
    reason: "Accepted",
    message: `accepted by ${actor}`,
    path: undefined,
    revision: undefined,
    observation: undefined,
  });
}

/** The parameters of a route. */
export interface NamedSubject {
  readonly device?: string;
  readonly plan?: string;
}

/** Error: 403. */
export async function requireAcceptedSubject(
  context: ServerContext,
  reader: LimitedReader,
  { device, plan }: NamedSubject,
): Promise<void> {
  const { store } = context;
  if (device !== undefined) await requireAccepted(context, reader, [await findRecorded(store, device)]);
  if (plan === undefined) return;
  const contents = await keptContents(store, (await store.plan(plan))?.plan.contents);
  const ids = new Set(contents?.sections.map((section) => section.device));
  const devices = (await store.everyDevice()).filter(({ id }) => ids.has(id));
  await requireAccepted(context, reader, devices);
}

/** Errors: 403; those of `fleetAt`. */
export async function requireAcceptedSelection(
  context: ServerContext,
  reader: LimitedReader,
  selector: string | undefined,
  at: RevisionQuery,
): Promise<void> {
  const devices = (await fleetAt(context, selector, at)).devices.map(({ record }) => record);
  await requireAccepted(context, reader, devices);
}

/** Error: 403. */
export async function requireAcceptedEverywhere(context: ServerContext, reader: LimitedReader): Promise<void> {
  await requireAccepted(context, reader, await context.store.everyDevice());
}

/** For the devices whose id or name is in a reply. Error: 403. */
export async function requireAcceptedIn(context: ServerContext, reader: LimitedReader, reply: string): Promise<void> {
  const guessed = (await context.store.everyDevice()).filter((each) => mayMissSecrets(context, each));
  const named = guessed.filter(({ id, name }) => reply.includes(id) || reply.includes(JSON.stringify(name)));
  await requireAccepted(context, reader, named);
}

async function requireAccepted(
  context: ServerContext,
  reader: LimitedReader,
  devices: readonly DeviceRecord[],
): Promise<void> {
  const { store } = context;
  const names: string[] = [];
  for (const device of devices.filter((each) => mayMissSecrets(context, each))) {
    const isAccepted = (await store.condition(ACCEPTED, device.id)) !== undefined;
    if (!isAccepted && (await latestVersion(store, device.id)) !== undefined) names.push(device.name);
  }
  const [first] = names;
  if (first === undefined) return;
  throw forbidden(
    `${reader} cannot read ${namesText(names)}: Tenure only guesses the secrets there, and nobody has accepted the guess`,
    `select other devices, or ask an operator to check tenure show ${first} --running, and then to run: ` +
      `tenure export NEW_DIRECTORY --running --devices ${first} --accept-guessed-secrets ${first}`,
  );
}

function mayMissSecrets(context: ServerContext, device: DeviceRecord): boolean {
  try {
    return guessesSecrets(context.profileOf(device));
  } catch (error) {
    if (error instanceof UnknownProfileError) return device.provider === "cli";
    throw error;
  }
}
