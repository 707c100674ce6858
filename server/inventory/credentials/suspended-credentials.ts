/** Suspended credentials as users see them. */
import type { SuspendedCredential } from "../../../contract/api/credentials/views.ts";
import type { Alert } from "../../../contract/api/system/views.ts";
import { credentialName } from "../../../contract/suspension.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { notFound } from "../../base/request-error.ts";
import type { ServerContext } from "../server-context.ts";
import { type CredentialGuard, type CredentialRecord, type CredentialSource, sourceKey } from "./credential-guard.ts";
import { isPauseOver, isSuspended, isTrialDue, isWrongAt, pauseMs } from "./credential-state.ts";

type Context = Pick<ServerContext, "store" | "credentials">;

/** Those that a device uses, or with which somebody has just tried to add one. */
export async function suspendedCredentials({ store, credentials }: Context): Promise<readonly SuspendedCredential[]> {
  const suspended = credentials.records().filter(({ state }) => isSuspended(state));
  if (suspended.length === 0) return [];
  const ofDevices = (await store.devices()).flatMap(sourcesOf);
  const used = new Set(ofDevices.map((source) => sourceKey(credentials.sourceOf(source))));
  return suspended.flatMap((record) => {
    const isAdding = record.state.rejectedByNew && !isPauseOver(record.state, Date.now());
    const sources = record.sources.filter((source) => isAdding || used.has(sourceKey(source)));
    return viewOf({ ...record, sources }) ?? [];
  });
}

/** Without a reference, all that are suspended. */
export function retryCredentials(guard: CredentialGuard, wanted: string | undefined): readonly SuspendedCredential[] {
  const retried = guard.allowTrial(({ reference }) => wanted === undefined || reference === wanted);
  // The text is not quoted, as it may be a password.
  if (wanted !== undefined && retried.length === 0)
    throw notFound("not-suspended", "no suspended credential has this reference", "tenure credentials list");
  return retried.flatMap((record) => viewOf(record) ?? []);
}

export function credentialAlert(credential: SuspendedCredential): Alert {
  const { references, sites, use, rejectedBy, othersAreTried, nextTrial } = credential;
  const name = credentialName({ reference: namesText(references), use });
  return {
    code: "credential-suspended",
    severity: "error",
    message: `${name} is suspended, so that its account is not locked`,
    details: [
      `rejected by ${namesText(rejectedBy)}`,
      ...(othersAreTried ? ["a login to another device may still end the suspension"] : []),
      ...(sites.length === 0 ? [] : [`sites: ${namesText(sites)}`]),
      nextTrial === undefined ? "the next login is a trial" : `next trial after ${nextTrial}`,
    ],
    remedy: "correct the credential, or unlock the account and run: tenure credentials retry",
  };
}

function sourcesOf({
  name: device,
  credentials: reference,
  site = "",
  ssh,
}: DeviceRecord): readonly CredentialSource[] {
  const jumpHosts = ssh?.jumpHosts ?? [];
  return [
    ...jumpHosts.map(({ credentials, host, port }): CredentialSource => {
      const address = port === undefined ? host : `${host}:${String(port)}`;
      return { reference: credentials, site, use: "jump-host", device: address };
    }),
    { reference, site, use: "login", device },
    { reference, site, use: "enable", device },
  ];
}

function viewOf({ sources, state }: CredentialRecord): SuspendedCredential | undefined {
  const use = sources[0]?.use;
  if (use === undefined) return undefined;
  return {
    references: [...new Set(sources.map(({ reference }) => reference))].sort(),
    sites: [...new Set(sources.map(({ site }) => site))].filter((site) => site !== "").sort(),
    use,
    rejectedBy: state.rejectedBy,
    othersAreTried: sources.some(
      ({ site, device = "" }) => !isWrongAt(state, site) && !state.rejectedBy.includes(device),
    ),
    lastRejected: new Date(state.lastRejected).toISOString(),
    nextTrial: isTrialDue(state, Date.now()) ? undefined : new Date(state.lastRejected + pauseMs(state)).toISOString(),
  };
}
