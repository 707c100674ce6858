/** Replaces the clear secrets of a device's desired configuration by fingerprints, in a revision that changes no value. */
import { OPEN_PLAN_STATES } from "../../../contract/plan-state.ts";
import type { DesiredDevice } from "../../../services/desired-state.ts";
import { writesBetween } from "../../../services/ownership/writes-between.ts";
import { emptyBody } from "../../base/stored/empty-body.ts";
import { storedSubject } from "../../base/stored/plan-subject.ts";
import { acceptSecretLists } from "../../inventory/devices/accepted-unmanaged.ts";
import { carrySyncState, isInTransaction } from "../../inventory/dialects/update-dialect.ts";
import { encryptDevice } from "../../inventory/secrets/clear-items.ts";
import {
  type ClearSecret,
  SECRETS_EXPOSED,
  exposedSecrets,
  recordExposed,
} from "../../inventory/secrets/exposed-secrets.ts";
import { Rekeyer } from "../../inventory/secrets/rekeyer.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

/** A list whose key is a secret is unmanaged, so no read shows that the secret was changed. */
const KEY_NOTICE_MS = 30 * 86_400_000;

/** Records the exposed secrets, and encrypts them if `mayCommit`. False if that is still to do. */
export async function encryptStored(context: ServerContext, id: string, mayCommit: boolean): Promise<boolean> {
  const { store } = context;
  const follows = await store.newestRevision({ kind: "device", id });
  const stored = await store.desiredDevice(id);
  if (stored === undefined) return true;
  const { desired, secrets, lists } = await encryptDevice(context, stored);
  const all = [...(await stillExposed(context, desired)), ...secrets];
  await recordExposed(context, id, [...new Map(all.map((each) => [each.value?.hmac ?? each.path, each])).values()]);
  if (desired === stored) return true;
  const writes = writesBetween(stored, desired);
  if (writes.put.length + writes.remove.length + writes.putLinks.length === 0) return true;
  if (!mayCommit || isInTransaction(store, id)) return false;
  await acceptSecretLists(store, id, lists);
  const put = writes.put.map((each) => ({ ...each, keptSince: desired.items.get(each.item.path)?.since }));
  const { revision } = await store.commitRevision({
    body: { ...emptyBody, devices: [{ ...writes, put }] },
    key: `secrets/${id}/${String(follows)}`,
    actor: "tenure",
    cause: { kind: "record", submission: "secrets", title: "Encrypt stored secrets", translates: follows },
    staleReasons: async () =>
      (await store.newestRevision({ kind: "device", id })) === follows ? [] : [`${stored.name} was changed meanwhile`],
  });
  await carrySyncState(context, id, { revision, translates: follows });
  return true;
}

/** A revision would make these plans stale. */
export async function devicesInOpenPlans(context: ServerContext): Promise<ReadonlySet<string>> {
  const names = new Set<string>();
  for (const { plan } of await context.store.plans(OPEN_PLAN_STATES))
    for (const name of (await storedSubject(context, plan)).devices) names.add(name);
  return new Set((await context.store.devices()).flatMap(({ id, name }) => (names.has(name) ? id : [])));
}

/** The recorded secrets that the device is still to have. */
async function stillExposed(
  { store, openSecrets }: ServerContext,
  desired: DesiredDevice,
): Promise<readonly ClearSecret[]> {
  const { device } = desired;
  const recorded = await exposedSecrets(store, device);
  if (recorded.length === 0 || openSecrets === undefined) return recorded;
  const since = (await store.condition({ kind: "device", id: device }, SECRETS_EXPOSED))?.time ?? "";
  const rekeyer = new Rekeyer(await openSecrets(), store.sealedDocuments);
  const present = new Set<string>();
  for (const { item } of desired.items.values())
    if ("value" in item && item.value.kind === "sealed") present.add(item.value.hmac);
  const exposed: ClearSecret[] = [];
  for (const each of recorded) {
    const { path, value } = each;
    const isLive =
      value === undefined
        ? Date.now() - Date.parse(since) < KEY_NOTICE_MS
        : present.has(value.hmac) || present.has((await rekeyer.fingerprint({ device, path }, value)).hmac);
    if (isLive) exposed.push(each);
  }
  return exposed;
}
