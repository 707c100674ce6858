import { randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { refuseRetiredKeys } from "../../../server/inventory/secrets/retired-keys.ts";
import { NO_DRIFT, recordCondition } from "../../../server/inventory/devices/record-condition.ts";
import { body, writesOf } from "../../support/graph-bodies.ts";
import { Rekeyer } from "../../../server/inventory/secrets/rekeyer.ts";
import { declareKeysLost } from "../../../server/inventory/secrets/required-keys.ts";
import { rotateKey } from "../../../server/inventory/secrets/rotate-key.ts";
import { type GraphStore, openStore } from "../../../graph/store.ts";
import { sectionFormat } from "../../../plan/documents/plan-document.ts";
import { readKeyRing } from "../../../runtime/secrets/secret-keys.ts";
import { type Sealed, type SecretBox, openSecretBox } from "../../../runtime/secrets/secrets.ts";
import { importDevice } from "../../support/api-lab.ts";

const SECRET = { device: "d-1", path: "/m:password", type: "string", text: "clear" } as const;
let store: GraphStore;
let oldBox: SecretBox;
let sealed: Sealed<"string">;

const keys = async (): Promise<readonly string[]> =>
  (await readKeyRing(store.paths.secretKeys)).keys.map((key) => key.toString("base64"));
const decrypted = async (): Promise<string> =>
  (await openSecretBox(store.paths.secretKeys)).unseal(sealed, SECRET, await store.sealedDocuments.get(sealed));

beforeEach(async () => {
  store = await openStore({ dataFolder: await mkdtemp(join(tmpdir(), "tenure-rotate-")) });
  oldBox = await openSecretBox(store.paths.secretKeys);
  ({ sealed } = oldBox.seal(SECRET));
  await store.sealedDocuments.put(sealed, oldBox.seal(SECRET).ciphertext);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await store.close();
  await rm(store.paths.folder, { recursive: true });
});

it("completes an interrupted rotation, and rotates again", async () => {
  vi.spyOn(store.sealedDocuments, "replace").mockRejectedValueOnce(new Error("disk full"));
  await expect(rotateKey(store, "operator1")).rejects.toThrow("disk full");
  const [, next] = await keys();
  await rotateKey(store, "operator1");
  expect(await keys()).toEqual([next]);
  await rotateKey(store, "operator1");
  expect(await decrypted()).toBe("clear");
  await store.rebuild();
  expect(await store.check()).toEqual([]);
});

it("makes the old key useless for reading and writing", async () => {
  await rotateKey(store, "operator1");
  const stored = await store.sealedDocuments.get(sealed);
  expect(() => oldBox.unseal(sealed, SECRET, stored)).toThrow("is not in");
  await expect(store.sealedDocuments.put(sealed, oldBox.seal(SECRET).ciphertext)).rejects.toThrow("is retired");
});

it("rotates to the last key of TENURE_SECRET_KEYS", async () => {
  const [old = ""] = await keys();
  const next = randomBytes(32).toString("base64");
  vi.stubEnv("TENURE_SECRET_KEYS", old);
  await expect(rotateKey(store, "operator1")).rejects.toThrow("append a new key");
  vi.stubEnv("TENURE_SECRET_KEYS", `${old},${next}`);
  await rotateKey(store, "operator1");
  vi.stubEnv("TENURE_SECRET_KEYS", next);
  expect(await decrypted()).toBe("clear");
});

it("changes nothing if a ciphertext is damaged or work is unfinished", async () => {
  const before = await keys();
  await store.sealedDocuments.replace(sealed, Buffer.alloc(40, 1));
  await expect(rotateKey(store, "operator1")).rejects.toThrow("cannot decrypt");
  await store.locks.request({
    request: "import/i-1",
    keys: ["device/d-1"],
    workflowId: "import/i-1",
    transaction: undefined,
  });
  await expect(rotateKey(store, "operator1")).rejects.toThrow("import/i-1 holds a lock");
  expect(await keys()).toEqual(before);
});

it("refuses work that was compiled or read before the rotation", async () => {
  await importDevice(store, { id: "d-1", name: "r1" }, { "lab:system": { hostname: "core" } });
  const put = (json: object): Promise<string> => store.documents.put(JSON.stringify(json));
  const context = { store, read: (digest: string) => store.documents.getText(digest) };
  const check = async (body: string, goal: string, content: string): Promise<void> => {
    const observation = await put({ format: "tenure-observation/1", content });
    const section = await put({ format: sectionFormat, goalBefore: goal, goalAfter: goal, observation });
    await refuseRetiredKeys(context, { body, sections: [{ section }] }, "d-1");
  };
  const old = await put(sealed);
  await check(old, old, old);
  await rotateKey(store, "operator1");
  await rotateKey(store, "operator1");
  const fresh = await put((await openSecretBox(store.paths.secretKeys)).seal(SECRET).sealed);
  await check(fresh, fresh, fresh);
  await expect(check(old, fresh, fresh)).rejects.toThrow("key was rotated");
  await expect(check(fresh, old, fresh)).rejects.toThrow("key was rotated");
  await expect(check(fresh, fresh, old)).rejects.toThrow("key was rotated");
});

it("keeps the time of a device's last comparison", async () => {
  await importDevice(store, { id: SECRET.device, name: "r1" }, { "lab:system": { hostname: "core" } });
  const { items } = (await store.desiredDevice(SECRET.device))!;
  const leaf = items.values().find(({ item }) => item.kind === "leaf")!;
  const { sealed: value, ciphertext } = oldBox.seal({ ...SECRET, path: leaf.item.path });
  await store.sealedDocuments.put(value, ciphertext);
  const put = [{ item: { ...leaf.item, value }, setBy: { kind: "import" }, retained: false }] as const;
  const { revision: checked } = await store.commitRevision({
    body: body({ devices: [writesOf(SECRET.device, { put })] }),
    key: "secret",
    actor: "operator1",
    cause: { kind: "change", plan: "p-1" },
  });
  await recordCondition(store, { id: SECRET.device, ...NO_DRIFT, revision: checked });
  const sync = () => store.condition({ kind: "device", id: SECRET.device }, "InSync");
  const before = await sync();
  const { revision } = await rotateKey(store, "operator1");
  expect(await sync()).toMatchObject({ status: "true", revision, time: before?.time, record: before?.record });
});

it("skips the secrets of a missing key only after it was declared lost", async () => {
  await rm(store.paths.secretKeys, { recursive: true });
  const lost = sealed;
  const next = (await openSecretBox(store.paths.secretKeys)).seal(SECRET);
  ({ sealed } = next);
  await store.sealedDocuments.put(sealed, next.ciphertext);
  await expect(rotateKey(store, "operator1")).rejects.toThrow("cannot decrypt");
  await declareKeysLost(store.paths, store.claim.files);
  expect(await rotateKey(store, "operator1")).toMatchObject({ ciphertexts: 1 });
  expect(await decrypted()).toBe("clear");
  const rekeyer = new Rekeyer(await openSecretBox(store.paths.secretKeys), store.sealedDocuments);
  expect(await rekeyer.fingerprint(SECRET, lost)).toEqual(lost);
});
