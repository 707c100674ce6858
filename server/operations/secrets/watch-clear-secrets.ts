/** Finds the secrets that were stored in clear text before a rule covered them, encrypts them, and names them in alerts. */
import { join } from "node:path";
import type { Alert } from "../../../contract/api/system/views.ts";
import { readIfThere } from "../../../graph/backup/backup-files.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { replaceFile } from "../../../graph/disk/files.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import type { Monitor } from "../../base/background/monitor.ts";
import type { CacheKind } from "../../base/caches.ts";
import { UnknownProfileError } from "../../base/profile-of.ts";
import { secretsKey } from "../../intent/services/secret-test.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { SECRETS_EXPOSED } from "../../inventory/secrets/exposed-secrets.ts";
import { trueDeviceConditions } from "../system/status.ts";
import { devicesInOpenPlans, encryptStored } from "./encrypt-stored.ts";
import { literalDocuments } from "./literal-documents.ts";

/** The result of the last complete search, which is repeated only when the secret rules change. */
interface Search {
  readonly rules: string;
  readonly documents: readonly string[];
}

const SHOWN_DEVICES = 5;
const STILL_LITERAL: CacheKind<readonly string[]> = {
  name: "literal-documents",
  bytes: (names) => 2 * names.join().length,
};

/** Starts after `ready`. Returns the function that stops it. */
export function watchClearSecrets(
  context: RequestContext,
  monitor: Monitor,
  ready: Promise<void>,
): () => Promise<void> {
  const { store, tasks } = context;
  const path = join(store.paths.access, "secrets-search.json");
  /** By device id, the revision at which it was last searched. */
  const watched = new Map<string, number | undefined>();
  const unencrypted = new Set<string>();
  let search: Search | undefined;
  let isSaved = true;

  async function begin(): Promise<Search> {
    const devices = await store.devices();
    const rules = rulesDigest(context, devices);
    const saved = await readIfThere(store.claim.files, path);
    const last = saved && (JSON.parse(new TextDecoder().decode(saved)) as Search);
    for (const { type, status, subject } of await store.conditions())
      if (type === SECRETS_EXPOSED && status === "true" && subject.kind === "device")
        watched.set(subject.id, undefined);
    if (last?.rules === rules) return last;
    for (const { id } of devices.filter((each) => secretRules(context, each) !== undefined)) unencrypted.add(id);
    isSaved = devices.length === 0;
    return { rules, documents: await literalDocuments(context) };
  }

  monitor.alerts.add(async () => [
    ...(await exposedAlerts(context)),
    ...literalAlerts(await stillLiteral(context, search?.documents ?? [])),
  ]);
  const { stop } = tasks.start("clear-secrets", async ({ attempt }) => {
    await ready;
    if (store.losses.unaccepted !== undefined) return;
    search ??= await begin();
    const busy = unencrypted.size === 0 ? new Set<string>() : await devicesInOpenPlans(context);
    for (const id of new Set([...unencrypted, ...watched.keys()]))
      await attempt(id, async () => {
        const revision = await store.newestRevision({ kind: "device", id });
        if (watched.get(id) === revision && (busy.has(id) || !unencrypted.has(id))) return;
        await breathe();
        // An open plan from before the rule may still bring a clear value.
        const isDone = (await encryptStored(context, id, unencrypted.has(id) && !busy.has(id))) && !busy.has(id);
        if (isDone) unencrypted.delete(id);
        const isExposed = (await store.condition({ kind: "device", id }, SECRETS_EXPOSED))?.status === "true";
        if (isExposed || unencrypted.has(id)) watched.set(id, revision);
        else watched.delete(id);
      });
    if (isSaved || unencrypted.size > 0) return;
    await replaceFile(store.claim.files, path, `${path}.tmp`, Buffer.from(JSON.stringify(search)));
    isSaved = true;
  });
  return stop;
}

/** Those of the documents that have not been corrected since the search. */
async function stillLiteral(context: RequestContext, documents: readonly string[]): Promise<readonly string[]> {
  if (documents.length === 0) return [];
  const { store, caches } = context;
  const key = [await store.currentRevision(), ...new Set((await store.devices()).map(secretsKey))].join();
  return caches.load(STILL_LITERAL, key, () => literalDocuments(context, new Set(documents)));
}

function rulesDigest(context: RequestContext, devices: readonly DeviceRecord[]): string {
  const rules = new Set(devices.map((each) => secretRules(context, each)));
  return digestOf([...new Set([...rules].map((each) => JSON.stringify(each ?? [])))].sort().join());
}

/** Undefined if the device's profile is missing. */
function secretRules(context: RequestContext, device: DeviceRecord): unknown {
  try {
    return context.quirksOf(device).secrets;
  } catch (error) {
    if (error instanceof UnknownProfileError) return undefined;
    throw error;
  }
}

async function exposedAlerts({ store }: RequestContext): Promise<readonly Alert[]> {
  const exposed = (await trueDeviceConditions(store)).filter(({ type }) => type === SECRETS_EXPOSED);
  if (exposed.length === 0) return [];
  const devices = exposed.map(({ device, message }) => `${device} (${message})`);
  return [
    {
      code: "secrets-exposed",
      severity: "warning",
      message: `history and backups hold secrets in clear text: ${namesText(devices, SHOWN_DEVICES)}`,
      remedy: "Change them on the devices. To list those of a device, run: tenure device show DEVICE",
    },
  ];
}

function literalAlerts(documents: readonly string[]): readonly Alert[] {
  if (documents.length === 0) return [];
  return [
    {
      code: "secrets-in-documents",
      severity: "warning",
      message: `stored documents hold secrets in clear text: ${namesText(documents, 20)}`,
      remedy: "Change these secrets, write { secretRef: env:NAME } in their place, and put the documents again",
    },
  ];
}
