/** A database that no longer answers ends its owner, and the next one goes on where the journal ends. */
import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { watched } from "../../../graph/database/hang-watch.ts";
import { openStore } from "../../../graph/store.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { startGraphChild } from "../../support/graph-child.ts";

test("a call that does not return is told once, and still waited for", async () => {
  const told: string[] = [];
  const watch = { limit: 30, report: (call: string) => told.push(call) };
  expect(await watched(watch, "quick", Promise.resolve(1))).toBe(1);
  expect(await watched(watch, "slow", delay(300, 2))).toBe(2);
  expect(told).toEqual(["slow"]);
  await expect(watched(watch, "wrong", Promise.reject(new Error("no")))).rejects.toThrow("no");
});

test("the owner says which call it was and ends; nothing acknowledged is lost", async () => {
  const folder = testFolder();
  const owner = startGraphChild("graph-hang-program.ts", [folder]);
  expect(await owner.ended).toBe("SIGKILL");
  expect(owner.lines).toEqual(["acknowledged d1"]);
  expect(owner.errors()).toMatch(/^the graph database did not answer for 0 s \(.+\); exiting$/);
  const next = await openStore({ dataFolder: folder });
  expect(await next.device("d1")).toMatchObject({ id: "d1" });
  expect(await next.check()).toEqual([]);
  await next.close();
});
