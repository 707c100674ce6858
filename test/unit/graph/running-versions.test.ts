import { readdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { realFiles } from "../../../graph/disk/files.ts";
import { openDocumentStore } from "../../../graph/documents/document-store.ts";
import { findDigests } from "../../../graph/history/find-digests.ts";
import { checkVersions, neededByVersions } from "../../../graph/running/check-versions.ts";
import { RunningFiles } from "../../../graph/running/segment.ts";
import { applyDelta, deltaOf } from "../../../graph/running/text-delta.ts";
import { VersionStore } from "../../../graph/running/version-store.ts";
import { testFolder } from "../../support/graph-bodies.ts";

const DAY = 86_400_000;
const unsynced = {
  ...realFiles,
  syncFolder: async () => undefined,
  openForWriting: async (path) => ({ ...(await realFiles.openForWriting(path)), sync: async () => undefined }),
};
const textOf = (day) =>
  JSON.stringify(Array.from({ length: 140 }, (_, port) => ({ port, mtu: port < day ? 9000 : 1500 })));

async function open(folder = testFolder(), files = unsynced) {
  const documents = await openDocumentStore(join(folder, "documents"), unsynced);
  const versions = new VersionStore(new RunningFiles(join(folder, "running"), files), documents);
  const moduleSet = await documents.put("modules");
  const add = async (device, day) =>
    versions.append({
      device,
      moduleSet,
      content: await documents.put(textOf(day)),
      time: new Date(day * DAY).toISOString(),
    });
  return { folder, documents, versions, add };
}

test("a delta gives the new text, and holds each new digest whole", async () => {
  const piece = fc.constantFrom("1", '"é😀"', "x".repeat(60), "y".repeat(1100), "a".repeat(64), `${"a".repeat(63)}b`);
  const text = fc.array(piece, { maxLength: 12 }).map((pieces) => pieces.join());
  await fc.assert(
    fc.property(text, text, (before, after) => {
      const delta = deltaOf(before, after);
      expect(applyDelta(before, delta)).toBe(after);
      expect([...findDigests(before), ...findDigests(JSON.stringify(delta))]).toEqual(
        expect.arrayContaining([...findDigests(after)]),
      );
    }),
  );
});

test("versions need only their listed documents, across segments, a restart and an expiry", async () => {
  const first = await open();
  for (let day = 1; day <= 131; day += 1) await first.add("a", day);
  const { folder, versions, documents } = await open(first.folder);
  await versions.expire("a", 70.5 * DAY);
  const needed = new Set();
  for await (const digest of neededByVersions(versions)) needed.add(digest);
  // The modules, and the first version of two segments.
  expect(needed.size).toBe(3);
  for await (const { name } of documents.list()) if (!needed.has(name)) await documents.removeIfOlder(name, Infinity);
  const kept = await versions.versions("a", 1, Infinity);
  expect(kept.map(({ version }) => version)).toEqual(Array.from({ length: 62 }, (_, at) => 70 + at));
  for (const version of kept) expect(await versions.content(version)).toBe(textOf(version.version));
  expect(readdirSync(join(folder, "running"))).toEqual(["a.1", "a.head"]);
  expect(statSync(join(folder, "running", "a.1")).size).toBeLessThan(100 * kept.length);
  await versions.expire("a", Infinity);
  expect(await versions.after(0, 10)).toMatchObject([{ version: 131 }]);
  expect(await checkVersions(versions, { documents })).toEqual([]);
});

test("an expiry that fails at any write leaves versions that need only their listed documents", async () => {
  const first = await open();
  for (let day = 1; day <= 65; day += 1) await first.add("a", day);
  for (const failing of [1, 2, 3]) {
    let writes = 0;
    const rename = (from, to) =>
      (writes += 1) === failing ? Promise.reject(new Error("full")) : realFiles.rename(from, to);
    const { versions: broken } = await open(first.folder, { ...unsynced, rename });
    await expect(broken.expire("a", 10 * failing * DAY)).rejects.toThrow("full");
    const { versions, documents } = await open(first.folder);
    expect(await checkVersions(versions, { documents })).toEqual([]);
  }
});

test("the feed waits for an earlier version that is still being written", async () => {
  let release, reach;
  const [released, reached] = [new Promise((done) => (release = done)), new Promise((done) => (reach = done))];
  const rename = async (from, to) => {
    if (to.endsWith("slow.head")) await (reach(), released);
    await realFiles.rename(from, to);
  };
  const { versions, add } = await open(testFolder(), { ...unsynced, rename });
  const slow = add("slow", 1);
  await reached;
  await add("fast", 1);
  expect(await versions.after(0, 10)).toEqual([]);
  release();
  await slow;
  expect(await versions.after(0, 10)).toMatchObject([{ device: "slow" }, { device: "fast" }]);
});

test("a damaged head is reported, is not overwritten, and affects no other device", async () => {
  const first = await open();
  for (const device of ["a", "b"]) await first.add(device, 1);
  writeFileSync(join(first.folder, "running", "a.head"), "torn");
  const { versions, documents, add } = await open(first.folder);
  await expect(add("a", 2)).rejects.toMatchObject({ code: "document-damaged" });
  expect(await add("b", 2)).toMatchObject({ version: 2 });
  expect(await checkVersions(versions, { documents })).toEqual([
    { code: "version-damaged", place: expect.stringContaining("a.head") },
  ]);
});
