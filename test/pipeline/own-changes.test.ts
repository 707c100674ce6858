/** A plan tells Tenure's own changes from those that were made out of band. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { commandLine } from "../support/cli/lab.ts";
import { DirectoryLab, ruled } from "../support/directory-lab.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, interfaceXml, mtuPath, startSite } from "../support/pipeline-site.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
});
afterAll(() => site.stop());

const DRIFT = interfaceXml("eth1", "<description>by hand</description>");
const CONTACT = "/system/contact";
const hold = (operation, when) => ({ id: "hold", operation, occurrence: 1, action: { kind: "hold", when } });
const outOfBand = ({ text }) => text.split("\n").filter((line) => /out.of.band/iu.test(line));
const ONLY_DRIFT = [expect.stringContaining("by hand")];

test("what another plan is writing is not out of band", async () => {
  const [device] = await site.imported(["a"]);
  const lab = new DirectoryLab(site, "a");
  device.edit(DRIFT);
  const writer = await lab.plan("set", "a", mtuPath(), "9000");
  device.setFaults([hold("commit", "after")]);
  await site.approve(writer);
  await eventually("the write", () => device.heldBy("hold") || undefined);
  const beside = await lab.plan("set", "a", CONTACT, "noc");
  const over = await lab.plan("set", "a", mtuPath(), "1400");
  device.setFaults([]);
  await site.waitForPlan(writer.plan);
  expect(beside.text).toMatch(/Written by another plan: .*mtu/u);
  expect(over.text).toContain("overwrites the change of another plan");
  expect([outOfBand(beside), outOfBand(over)]).toEqual([ONLY_DRIFT, ONLY_DRIFT]);
});

test("an unsent change is not out of band, but the revert of a sent one on the device is", async () => {
  const [device] = await site.imported(["b"]);
  const lab = new DirectoryLab(site, "b");
  await lab.apply("set", "b", mtuPath("eth1"), "1500");
  device.edit(DRIFT);
  await lab.apply("set", "b", mtuPath("eth1"), "1600");
  await lab.apply("set", "b", mtuPath(), "2000");
  await lab.tenure(0, "set", "b", mtuPath(), "9000", "--record");
  const over = await lab.plan("set", "b", mtuPath(), "1400");
  expect(over.text).toContain("replaces an earlier change that the device has not got");
  expect(outOfBand(over)).toEqual(ONLY_DRIFT);
  device.edit(interfaceXml("eth1", "<mtu>1500</mtu>"));
  const beside = await lab.plan("set", "b", CONTACT, "noc");
  expect(beside.text).toMatch(/Earlier change of desired state, not sent by this plan: .*eth0 mtu/u);
  expect(outOfBand(beside).join()).toMatch(/eth1 mtu: desired 1600, running 1500/u);
});

test("the plan of a late device repeats no old read, and names the change of a later plan", async () => {
  const [, late, other] = await site.imported(["c1", "c2", "c3"]);
  const lab = new DirectoryLab(site, "c");
  await lab.write("old.yaml", ...ruled("c-old", ["c3"], [{ path: mtuPath("eth1"), value: 1600 }]));
  await lab.put();
  other.edit(interfaceXml("eth1", "<mtu>1500</mtu>"));
  await site.drift(["c3"]);
  const rules = [
    { path: mtuPath(), value: 9000 },
    { path: CONTACT, value: "noc" },
  ];
  await lab.write("new.yaml", ...ruled("c-new", ["c1", "c2"], rules));
  await late.setNetwork("unreachable");
  const plan = await lab.plan("service", "put", lab.path, "--policy", "per-device");
  expect(plan.text).toContain("differed at the last read");
  const result = await lab.tenure(5, "plan", "approve", plan.plan, "--digest", plan.digest);
  expect(result).toContain("No retry is needed for c2: Tenure keeps trying");

  // Another old value makes the late device wait for a person.
  late.edit(interfaceXml("eth0", "<mtu>1300</mtu>"));
  await late.setNetwork("reachable");
  await site.drift(["c2"]);
  const owed = await eventually("its plan", async () =>
    (await site.api.get("/plans", { state: "waiting" })).find(({ follows }) => follows === plan.plan),
  );
  expect(await lab.tenure(0, "plan", "show", owed.plan)).toContain("overwrites an out-of-band change");
  await lab.apply("set", "c2", mtuPath(), "1400");
  await commandLine(site).tenure(`plan refresh ${owed.plan}`);
  const again = (await site.api.get("/plans")).find(({ follows }) => follows === owed.plan);
  const text = await lab.tenure(0, "plan", "show", again.plan);
  expect(text).toContain("overwrites the change of another plan");
  expect(text).not.toMatch(/out.of.band|differed at the last read/iu);
});
