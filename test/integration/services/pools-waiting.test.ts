import { expect, onTestFinished, test } from "vitest";
import { SMALL_MODULES } from "../../../bench/plan/small-modules.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import type { SubmissionDocument } from "../../../contract/documents.ts";
import { storeSubmission } from "../../../server/base/stored/stored-submission.ts";
import { holdingsOf } from "../../../services/pools/holdings.ts";
import { waitingDevices } from "../../../services/resources/conditions.ts";
import { body, commit, writesOf } from "../../support/graph-bodies.ts";
import { documents } from "../../support/pool-documents.ts";
import { ServiceLab } from "../../support/service-lab.ts";

async function openLab(...devices: readonly string[]): Promise<ServiceLab> {
  const lab = await ServiceLab.open();
  const { store } = lab;
  onTestFinished(() => store.close());
  const modules = [];
  for (const { name, text } of SMALL_MODULES)
    modules.push({ name: name.slice(0, -5), role: "implement", features: [], text: await store.documents.put(text) });
  const moduleSet = await store.documents.put(canonicalJson({ format: "tenure-module-set/1", modules }));
  for (const name of devices) {
    await lab.set(name, { moduleSet });
    await store.commitRevision(commit(body({ devices: [writesOf(`d-${name}`, { moduleSet })] }), `import-${name}`));
  }
  return lab;
}

test("a waiting resource keeps its value until it can proceed", async () => {
  const lab = await openLab("r1");
  const { store } = lab;
  const port = (name: string, more: object = {}): object => ({
    ...{ kind: "Interface", name, targets: ["r1"], wait: true },
    spec: { name, ipv4: ['${allocate("links")}'], ...more },
  });
  const inUse = ["/interfaces/interface/subinterfaces/subinterface/ipv4/addresses/address/ip"];
  const waits = async (): Promise<boolean> => waitingDevices((await store.service("eth1"))!).length > 0;

  await lab.record(
    documents({ kind: "pool", name: "links", prefix: "10.0.0.0/24", length: 31, inUse }, port("eth1", { vrf: "blue" })),
  );
  await lab.record(documents(port("eth2")));
  expect(await waits()).toBe(true);
  await lab.record(documents({ kind: "VRF", name: "blue", targets: ["r1"], spec: { name: "blue" } }));
  expect(await waits()).toBe(false);
  expect(holdingsOf(await store.services()).map(({ service, value }) => `${service} ${value}`)).toEqual([
    "eth1 10.0.0.0/31",
    "eth2 10.0.0.2/31",
  ]);
  const paths = [...(await store.desiredDevice("d-r1"))!.items.keys()];
  expect(paths).toContainEqual(expect.stringMatching(/name='eth1'.*\[ip='10.0.0.0'\]$/u));
});

/** As this release stores it. `lab.compile` stores it as an earlier release did. */
async function submitNew(lab: ServiceLab, fields: Partial<SubmissionDocument>) {
  const document = await storeSubmission(lab.context, { format: "tenure-submission/1", files: [], ...fields });
  return lab.submit({ kind: "put", document });
}

const filesOf = (...all: readonly object[]) => ({ files: [{ name: "s.yaml", text: documents(...all) }] });
const inBlue = { kind: "Interface", name: "port", targets: ["role=leaf"], spec: { name: "eth1", vrf: "blue" } };
const LEAF = { labels: { role: "leaf" } };

test("the submission and the service of an earlier release wait without asking, also on a new target", async () => {
  const lab = await openLab("r1", "r2");
  await lab.set("r1", LEAF);
  await expect(submitNew(lab, filesOf(inBlue))).rejects.toThrow("VRF blue is not configured");
  await lab.record(filesOf(inBlue));
  await lab.set("r2", LEAF);
  await lab.commit(await submitNew(lab, { refresh: ["port"] }));
  expect(waitingDevices((await lab.store.service("port"))!)).toEqual(["d-r1", "d-r2"]);
  expect((await submitNew(lab, filesOf(inBlue))).empty).toBe(true);
});

test("the refresh of a service of this release refuses to wait on a new target", async () => {
  const lab = await openLab("r1", "r2");
  await lab.set("r1", LEAF);
  const files = filesOf(inBlue, { kind: "VRF", name: "blue", targets: ["r1"], spec: { name: "blue" } });
  await lab.commit(await submitNew(lab, files));
  expect((await submitNew(lab, files)).empty).toBe(true);
  await lab.set("r2", LEAF);
  await expect(submitNew(lab, { refresh: ["port"] })).rejects.toThrow(/on r2: .*VRF blue is not configured/u);
});
