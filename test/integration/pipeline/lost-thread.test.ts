/** A device's reply exhausts the real heap of the server's only device thread. */
import { expect, onTestFinished, test, vi } from "vitest";
import { eventually } from "../../support/eventually.ts";
import { mtuOn, mtuService, startSite, writesTo } from "../../support/pipeline-site.ts";

const NOTES = {
  name: "notes.yang",
  text: 'module notes { namespace "urn:notes"; prefix n; container notes { leaf-list note { type string; } } }',
};
const DIRECT = { offer: { candidate: "none", confirmedCommit: "none", writableRunning: "offered" } } as const;

function notesXml(count: number): string {
  const notes = Array.from({ length: count }, (_, at) => `<note>${String(at).padEnd(1000, "x")}</note>`);
  return `<notes xmlns="urn:notes">${notes.join("")}</notes>`;
}

const longTest = test.runIf(process.env["TENURE_TEST_LONG"] !== undefined);

longTest("the device fails, and the other work of its thread ends with true results", async () => {
  vi.stubEnv("TENURE_DEVICE_THREADS", "1");
  vi.stubEnv("TENURE_DEVICE_HEAP_MB", "160");
  onTestFinished(() => vi.unstubAllEnvs());
  const site = await startSite({ engine: "temporal", transaction: { confirmWindow: 300, reserve: 60 } });
  onTestFinished(() => site.stop());
  const [[huge], [read, written]] = await Promise.all([
    site.imported(["huge"], { modules: [NOTES], initialConfigXml: notesXml(1) }),
    site.imported(["read", "written"], DIRECT),
  ]);
  huge.edit(notesXml(100_000));
  const planned = await site.put(mtuService({ name: "mtu", definition: "mtu", mtu: 9000, targets: ["written"] }));
  const hold = { id: "hold", occurrence: 1, action: { kind: "hold", when: "after" } } as const;
  written.setFaults([{ ...hold, operation: "write" }]);
  read.setFaults([{ ...hold, operation: "get-config" }]);
  await site.approve(planned);
  const innocent = site.drift(["read"]);
  await eventually("the held replies", () => [read, written].every((each) => each.heldBy("hold") > 0) || undefined);

  const [outcome] = await site.drift(["huge"]);
  expect(JSON.stringify(outcome)).toContain("cannot read huge: the thread ran out of memory");
  expect(huge.rpcs().filter(({ operation }) => operation === "get-config")).toHaveLength(2);
  expect(await innocent).toMatchObject([{ kind: "in-sync" }]);
  expect(await site.waitForPlan(planned.plan)).toMatchObject({ state: "applied" });
  expect([mtuOn(written), writesTo(written)]).toEqual(["9000", ["edit-config"]]);
});
