/** What a device taught is as durable as desired state: it outlives restarts, a prune of its record, a rebuild and a backup. */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { restoreBackup } from "../../../graph/backup/restore-backup.ts";
import { readMemory, recordBehaviour } from "../../../server/inventory/devices/behaviour/stored-behaviour.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { openStore } from "../../../graph/store.ts";
import type { Lesson } from "../../../plan/device/device-memory.ts";
import { readApiAccess } from "../../../runtime/api/api-access.ts";
import { serverClient } from "../../../runtime/api/server-client.ts";
import { openTestApi } from "../../support/api-server.ts";
import { ageDocuments, dayStart, fillAged, openAged, testClock } from "../../support/graph-aged-store.ts";
import { deviceRecord, testFolder } from "../../support/graph-bodies.ts";

const fingerprint = (letter: string) => ({ keyId: "k1", hmac: letter.repeat(64) });
const taught = {
  secrets: [{ path: "/a:user/password", desired: fingerprint("a"), shown: fingerprint("b") }],
  refusedDeletes: [{ path: "/a:model", message: "in use" }],
} satisfies Lesson;

test("it is kept when its record and old documents go, and in a copy", async () => {
  const folder = testFolder();
  const clock = testClock();
  let store = await openAged(folder, clock);
  onTestFinished(() => store.close());
  await recordBehaviour(store, "d1", taught);
  await fillAged(store, clock);
  ageDocuments(folder, 0);
  clock.to(200);
  await store.prune({ before: dayStart(2), actor: "ann", key: "prune" });
  expect(await readMemory(store, "d1")).toEqual(taught);
  await store.close();
  store = await openAged(folder, clock);
  await store.rebuild();
  expect(await readMemory(store, "d1")).toEqual(taught);

  const [backup, copy] = [join(testFolder(), "backup"), join(testFolder(), "copy")];
  await store.backup(backup);
  await restoreBackup({ from: backup, dataFolder: copy, files: realFiles, clock: () => new Date() });
  const restored = await openStore({ dataFolder: copy, reserveBytes: 0 });
  onTestFinished(() => restored.close());
  expect(await readMemory(restored, "d1")).toEqual(taught);
});

test("a device worker teaches through the owner; the same lesson twice is one record", async () => {
  const api = await openTestApi();
  await api.store.putDevice({ device: deviceRecord("d1"), actor: "t", key: "add" });
  const owner = serverClient(() => readApiAccess(api.folder));
  await owner.recordBehaviour("d1", taught);
  const first = await api.store.conditions();
  await owner.recordBehaviour("d1", taught);
  expect(await api.store.conditions()).toEqual(first);
  expect(await readMemory(api.store, "d1")).toEqual(taught);
  expect(first).toMatchObject([
    { type: "Taught", message: "refuses to delete /a:model; secrets that it returns encoded: 1" },
  ]);
  await owner.recordBehaviour("d1", { gone: ["/a:model"] });
  expect(await readMemory(api.store, "d1")).toEqual({ ...taught, refusedDeletes: [] });
  await expect(owner.recordBehaviour("nobody", taught)).rejects.toMatchObject({ status: 404 });
});
