import { expect, onTestFinished, test } from "vitest";
import { SMALL_MODULES } from "../../../bench/plan/small-modules.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { holdingsOf } from "../../../services/pools/holdings.ts";
import { waitingDevices } from "../../../services/resources/conditions.ts";
import { body, commit, writesOf } from "../../support/graph-bodies.ts";
import { documents } from "../../support/pool-documents.ts";
import { ServiceLab } from "../../support/service-lab.ts";

test("a waiting resource keeps its value until it can proceed", async () => {
  const lab = await ServiceLab.open();
  const { store } = lab;
  onTestFinished(() => store.close());
  const modules = [];
  for (const { name, text } of SMALL_MODULES)
    modules.push({ name: name.slice(0, -5), role: "implement", features: [], text: await store.documents.put(text) });
  const moduleSet = await store.documents.put(canonicalJson({ format: "tenure-module-set/1", modules }));
  await lab.set("r1", { moduleSet });
  await store.commitRevision(commit(body({ devices: [writesOf("d-r1", { moduleSet })] }), "import"));
  const port = (name: string, more: object = {}): object => ({
    ...{ kind: "Interface", name, targets: ["r1"] },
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
