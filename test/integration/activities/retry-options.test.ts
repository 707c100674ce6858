import { expect, onTestFinished, test } from "vitest";
import {
  includableServices,
  narrowOptions,
  originalOptions,
} from "../../../server/delivery/changes/resources/retry-options.ts";
import { openStore } from "../../../graph/store.ts";
import { PLAN_DOCUMENTS, body, commit, planRecord, testFolder } from "../../support/graph-bodies.ts";

const check = { check: "interface", name: "eth0" } as const;

test("a retry gets its own plan with the original checks and rollout, but no permissions", async () => {
  const store = await openStore({ dataFolder: testFolder(), reserveBytes: 0 });
  onTestFinished(() => store.close());
  for (const text of PLAN_DOCUMENTS) await store.documents.put(text);
  const kept = { policy: "per-device", checks: [check], rollout: { batchSize: 2 } };
  const contents = await store.documents.put(
    JSON.stringify({ options: { ...kept, managementPath: "allow" }, sections: [] }),
  );
  await store.putPlan({ plan: planRecord("p-1", { contents }), state: "waiting" });
  const { revision } = await store.commitRevision({ ...commit(body({}), "a"), cause: { kind: "change", plan: "p-1" } });
  const plain = await store.commitRevision(commit(body({}), "b"));
  expect(await originalOptions(store, revision)).toEqual(kept);
  expect(
    await includableServices(store, [
      { name: "checked", revision },
      { name: "plain", revision: plain.revision },
    ]),
  ).toEqual(["plain"]);
});

test("checks and canaries outside the retry do not refuse its plan", () => {
  const planned = [{ id: "d-2", name: "r2" }];
  const checks = [check, { ...check, devices: ["r1"] }, { ...check, devices: ["r1", "r2"] }];
  expect(
    narrowOptions({ checks, rollout: { canary: ["r1"], batchSize: 2 } }, { services: [], planned, changed: planned }),
  ).toEqual({
    checks: [check, { ...check, devices: ["r2"] }],
    rollout: { canary: 1, batchSize: 2 },
  });
});
