/** Rotates the secrets key. Each step can be repeated and old keys are retired last, so a second run completes an interrupted one. */
import { readMemory, recordBehaviour } from "../devices/behaviour/stored-behaviour.ts";
import { fingerprintOfName } from "../../../graph/documents/sealed-documents.ts";
import { recordRekeyed } from "./last-rotation.ts";
import { StoreError } from "../../../graph/store-error.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { SecretReading } from "../../../plan/device/device-memory.ts";
import {
  KEYS_VARIABLE,
  SecretError,
  keyIdOf,
  makeNextKey,
  readKeyRing,
  retireOldKeys,
} from "../../../runtime/secrets/secret-keys.ts";
import { type SecretBox, encryptingKeyId, holdsRequest, openSecretBox } from "../../../runtime/secrets/secrets.ts";
import { recordSeen, seenRevision } from "../devices/record-condition.ts";
import { rekeyBody } from "./rekey-revision.ts";
import { Rekeyer } from "./rekeyer.ts";
import { lostKeyIds, refuseMissingKeys, requireCurrentKey, setRequiredKeys } from "./required-keys.ts";
import { UNMANAGED_ACCEPTED } from "../devices/accepted-unmanaged.ts";
import { keepIdentityKey } from "./line-identities.ts";

export interface RotationReport {
  readonly keyId: string;
  readonly oldKeyIds: readonly string[];
  /** Where the old key files are now; empty with TENURE_SECRET_KEYS. */
  readonly retired: readonly string[];
  readonly revision: number;
  readonly ciphertexts: number;
  readonly stalePlans: readonly string[];
}

/** The caller must be the only user of the store. Throws SecretError or StoreError. */
export async function rotateKey(store: GraphStore, actor: string): Promise<RotationReport> {
  const folder = store.paths.secretKeys;
  const { keys, source } = await readKeyRing(folder);
  if (keys.length === 0) throw new SecretError("unknown-key", `there is no secrets key in ${source} to rotate`);
  if (keys.length === 1 && source === KEYS_VARIABLE)
    throw new SecretError(
      "key-file",
      `append a new key to ${KEYS_VARIABLE} first. Create one with: openssl rand -base64 32`,
    );
  await refuseWhileBusy(store);
  await refuseMissingKeys(store.paths, store.claim.files);
  const lost = await lostKeyIds(store.paths, store.claim.files);
  await verifyCiphertexts(store, await openSecretBox(folder), lost);
  if (keys.length === 1) await makeNextKey(folder);
  await requireCurrentKey(store.paths, store.claim.files);
  const box = await openSecretBox(folder);
  const oldKeyIds = keys.map(keyIdOf).filter((id) => id !== box.keyId);
  const hasUnmanaged = (await store.conditions()).some(({ type }) => type === UNMANAGED_ACCEPTED);
  if (hasUnmanaged || (await store.devices()).some(({ provider }) => provider === "cli"))
    await keepIdentityKey(store, box);
  const rekeyer = new Rekeyer(box, store.sealedDocuments);
  for (const { id } of await store.devices()) {
    await recordRekeyed(store, id, box.keyId);
    await rekeyMemory(store, rekeyer, id);
  }
  const revision = await commitRekey(store, rekeyer, { actor, from: oldKeyIds, to: box.keyId });
  const ciphertexts = await reencryptAll(store, box, lost);
  await setRequiredKeys(store.paths, store.claim.files, [box.keyId]);
  const retired = source === KEYS_VARIABLE ? [] : await retireOldKeys(folder);
  const open = (await store.plans(["waiting", "held"])).filter(({ plan }) => plan.direction !== "export");
  return { keyId: box.keyId, oldKeyIds, retired, revision, ciphertexts, stalePlans: open.map(({ plan }) => plan.plan) };
}

/** Unfinished work would resume with the old fingerprints. */
async function refuseWhileBusy(store: GraphStore): Promise<void> {
  const [reason] = [
    ...(await store.plans(["applying"])).map(({ plan }) => `plan ${plan.plan} is being applied`),
    ...(await store.devices())
      .filter(({ id }) => store.transactions.unresolved(id) !== undefined)
      .map(({ name }) => `${name} has an unresolved transaction`),
    ...store.locks.list().holders.map(({ request }) => `${request.request} holds a lock`),
  ];
  if (reason === undefined) return;
  throw new StoreError(
    "wrong-state",
    `cannot rotate the secrets key: ${reason}. Nothing was changed. Start Tenure and let it finish; see: tenure status`,
  );
}

/** Finds a missing key or a damaged file before anything is changed. */
async function verifyCiphertexts(
  { sealedDocuments }: GraphStore,
  box: SecretBox,
  lost: readonly string[],
): Promise<void> {
  for await (const { name } of sealedDocuments.list()) {
    try {
      reencrypted(box, name, await sealedDocuments.get(fingerprintOfName(name)), lost);
    } catch (error) {
      if (!(error instanceof SecretError)) throw error;
      throw new SecretError(error.code, `cannot decrypt secret ${name}: ${error.message}. Nothing was changed.`);
    }
  }
}

/** Undefined for a request whose key is missing, and for a secret whose key was declared lost. */
function reencrypted(
  box: SecretBox,
  name: string,
  ciphertext: Uint8Array,
  lost: readonly string[],
): Uint8Array | undefined {
  const fingerprint = fingerprintOfName(name);
  try {
    return box.reencrypt(fingerprint, ciphertext);
  } catch (error) {
    const lacksKey = error instanceof SecretError && error.code === "unknown-key";
    if (lacksKey && (holdsRequest(ciphertext) || lost.includes(encryptingKeyId(fingerprint, ciphertext))))
      return undefined;
    throw error;
  }
}

async function rekeyMemory(store: GraphStore, rekeyer: Rekeyer, device: string): Promise<void> {
  const secrets: SecretReading[] = [];
  for (const { path, desired, shown } of (await readMemory(store, device)).secrets) {
    const place = { device, path };
    secrets.push({
      path,
      desired: await rekeyer.fingerprint(place, desired),
      shown: await rekeyer.fingerprint(place, shown),
    });
  }
  if (secrets.length > 0) await recordBehaviour(store, device, { secrets });
}

/** What was known of a device's sync state stays true, so it is carried over to the new revision. */
async function commitRekey(
  store: GraphStore,
  rekeyer: Rekeyer,
  { actor, ...keys }: { readonly actor: string; readonly from: readonly string[]; readonly to: string },
): Promise<number> {
  const body = await rekeyBody(store, rekeyer);
  const newest = new Map(await store.newestRevisions());
  const key = `rekey/${keys.to}/${String(await store.currentRevision())}`;
  const { revision } = await store.commitRevision({ body, key, actor, cause: { kind: "rekey", ...keys } });
  for (const { device: id } of body.devices) {
    const wasCurrent = (described = -1): boolean => described >= (newest.get(id) ?? 0);
    if (wasCurrent(await seenRevision(store, id))) await recordSeen(store, id, revision);
    const sync = await store.condition({ kind: "device", id }, "InSync");
    if (sync === undefined || !wasCurrent(sync.revision)) continue;
    const { time, record, describes: _describes, ...entry } = sync;
    await store.recordCondition({ ...entry, revision, observation: undefined, foundAt: time, foundIn: record });
  }
  return revision;
}

/** History keeps its fingerprints, but no longer needs the old keys. */
async function reencryptAll({ sealedDocuments }: GraphStore, box: SecretBox, lost: readonly string[]): Promise<number> {
  let count = 0;
  for await (const { name } of sealedDocuments.list()) {
    const fingerprint = fingerprintOfName(name);
    const ciphertext = await sealedDocuments.get(fingerprint);
    if (encryptingKeyId(fingerprint, ciphertext) === box.keyId) continue;
    const next = reencrypted(box, name, ciphertext, lost);
    if (next === undefined) continue;
    await sealedDocuments.replace(fingerprint, next);
    count += 1;
  }
  return count;
}
