import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { makeDurableFolder } from "../../../runtime/durable-folder.ts";

test("overlapping calls create folders below the same missing parents", async ({ onTestFinished }) => {
  const root = await mkdtemp(join(tmpdir(), "tenure-folders-"));
  onTestFinished(() => rm(root, { recursive: true }));
  const parent = join(root, "a", "b", "c");
  const calls: Promise<void>[] = [];
  for (let index = 0; index < 40; index += 1) {
    calls.push(makeDurableFolder(join(parent, String(index))));
    await nextTurn();
  }
  await Promise.all(calls);
  expect(await readdir(parent)).toHaveLength(40);
});
