import { expect, onTestFinished, test } from "vitest";
import { revisionFacts } from "../../../server/intent/history/revision-facts.ts";
import { openStore } from "../../support/postgres/either-store.ts";
import { commit, deviceRecord, importBody, testFolder } from "../../support/graph-bodies.ts";

test("a revision or a plan that is no longer stored leaves its facts unknown", async () => {
  const store = await openStore({ dataFolder: testFolder(), reserveBytes: 0 });
  onTestFinished(() => store.close());
  await store.putDevice({ device: deviceRecord("d1"), actor: "ada", key: "add" });
  const request = commit(importBody("d1", { eth0: "1500" }), "one");
  await store.commitRevision({ ...request, actor: "ada", cause: { kind: "accept", plan: "p-gone" } });
  const time = (await store.revision(1))?.time;
  expect(await revisionFacts(store, 1)).toEqual({ revision: 1, time, kind: "accept", plan: "p-gone", author: "ada" });
  expect(await revisionFacts(store, 2)).toEqual({ revision: 2 });
});
