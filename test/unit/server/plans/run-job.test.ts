import { expect, test } from "vitest";
import { LARGE_BYTES, runJob } from "../../../../server/base/stored/large/run-job.ts";

const operations = Array.from({ length: 3000 }, (_, port) => ({
  ...{ op: "replace", path: `/net:ports/port[name='e${port}']/mtu`, before: 1500, after: 2000 + port },
  ...{ impact: "ordinary", causes: [{ kind: "service-put", service: "mtu" }] },
}));
const section = { name: "r1", operations, findings: [], impact: {}, services: [], completeness: "complete" };
const input = {
  header: {
    direction: "change",
    scope: { kind: "proposal" },
    approval: { policy: "default", approvals: 1 },
    sections: { r1: "digest" },
  },
  previews: new Map(),
  sections: new Map([["digest", Buffer.from(JSON.stringify(section))]]),
  orders: {},
};

test("a thread gives the same review, also after a job that failed", async () => {
  const broken = { ...input, sections: new Map([["digest", Buffer.from("{")]]) };
  await expect(runJob("reviewSections", broken, LARGE_BYTES)).rejects.toThrow("JSON");
  const review = await runJob("reviewSections", input, LARGE_BYTES);
  expect(JSON.stringify(review)).toContain("4999");
  expect(review).toEqual(await runJob("reviewSections", input, 0));
});

test("a thread reports a damaged section", async () => {
  const stored = { digest: "0".repeat(64), bytes: Buffer.from("{}") };
  const result = await runJob("checkSection", stored, LARGE_BYTES);
  expect(result).toEqual({ ...(await runJob("checkSection", stored, 0)), kind: "error" });
});
