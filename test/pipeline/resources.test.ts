/** Resources through the server: conditions, retries, vendor documents and secrets. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { SMALL_MODULES } from "../../bench/plan/small-modules.ts";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { commandLine } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { MainJob } from "../support/families/main-job.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import { resource } from "../support/resources/lab.ts";

let site: Site;
let job: MainJob;
let r1: Simulator;
beforeAll(async () => {
  site = await startSite();
  job = new MainJob(site);
  [r1] = await site.imported(["r1", "r2"], {
    modules: SMALL_MODULES,
    initialConfigXml:
      '<interfaces xmlns="urn:test:openconfig-interfaces"><interface><name>eth0</name><config><name>eth0</name></config></interface></interfaces>',
  });
});
afterAll(() => site.stop());

const yaml = (...documents: readonly object[]): string => documents.map((each) => stringify(each)).join("---\n");
const desired = (name: string): Promise<string> => job.tenure("show", name, "--as", "xml");

async function approveWaitingPlan(): Promise<string> {
  const plan = await eventually("a waiting plan", async () =>
    (await site.api.get<PlanSummary[]>("/plans")).find(({ state }) => state === "waiting"),
  );
  await job.approve(plan);
  return plan.plan;
}

test("a terminal error is a condition of the refusal, and nothing is stored", async () => {
  expect(await site.submit(yaml(resource("Interface", "bad", { name: "eth0", mtu: 9999 })))).toMatchObject({
    error: {
      conditions: [
        {
          reason: "InvalidArgument",
          terminal: true,
          path: "spec.mtu",
          source: expect.stringMatching(/:7:8$/u) as unknown,
        },
      ],
    },
  });
  expect(await site.api.get("/services")).toEqual([]);
});

test("a missing VRF is a condition that clears when a put or an edit creates the VRF", async () => {
  const port = resource(
    "Interface",
    "port",
    { name: "eth1", vrf: "red", ipv4: ["10.0.0.1/24"] },
    { targets: ["r*"], wait: true },
  );
  const file = join(site.folder, "port.yaml");
  await writeFile(file, yaml({ ...port, wait: undefined }));
  const refused = await commandLine(site).tenure(`service put ${file}`);
  expect(refused).toMatchObject({
    code: 1,
    text: expect.stringMatching(
      /\nerror: \S+, spec.vrf: on r1, r2: .*VRF red is not configured \[FailedPrecondition\]\n {2}try: .*wait: true.*\n$/u,
    ),
  });
  await writeFile(file, yaml(port));
  expect(await job.tenure("service", "put", file, "--preview")).toContain("Service port is waiting\n");
  const waiting = await site.put(yaml(port));
  expect(await job.tenure("plan", "show", waiting.plan)).toContain("service port waits and changes nothing on r1, r2");
  const approval = await commandLine(site).tenure(`plan approve ${waiting.plan} --digest ${waiting.digest}`);
  expect(approval).toMatchObject({
    code: 5,
    text: expect.stringMatching(/is pending: r1: service port waits.*VRF red/u),
  });
  const statusOf = async ({ plan }: { plan: string }) => (await site.plan(plan)).change?.status;
  expect(await job.tenure("service", "show", "port")).toMatch(
    /FailedPrecondition .*:7:8, spec.vrf: on r1: .*VRF red is not configured/u,
  );
  expect(await job.tenure("status")).toContain("waiting services: port");
  expect(await desired("r1")).not.toContain("eth1");

  const vrf = await site.put(yaml(resource("VRF", "red", { name: "red" })));
  await job.approve(vrf);
  expect([await statusOf(waiting), await statusOf(vrf)]).toEqual(["pending", "applied"]);
  expect(await desired("r1")).toContain("10.0.0.1");
  expect((await site.service("port")).waiting).toMatchObject([{ device: "r2", terminal: false }]);

  await job.tenure("set", "r2", "/network-instances/network-instance[name=red]/config/name", "red");
  await approveWaitingPlan();
  const retried = await eventually("the retry", async () =>
    (await site.service("port")).conditions.find(({ type }) => type === "Retried"),
  );
  expect(retried.message).toContain(await approveWaitingPlan());
  expect((await site.service("port")).waiting).toEqual([]);
  expect(await statusOf(waiting)).toBe("applied");
  for (const name of ["r1", "r2"]) expect(await desired(name)).toContain("10.0.0.1");
  await job.tenure("drift", "--all");
});

test("a change is cancelled if its waiting service is removed or reverted", async () => {
  const put = (name: string, spec: object) => site.put(yaml(resource("Interface", name, spec, { wait: true })));
  const changeOf = async ({ plan }: { plan: string }) => (await site.plan(plan)).change;
  const created = await put("gone", { name: "eth5", vrf: "green" });
  await site.apply(created);
  await job.tenure("service", "remove", "gone");
  await approveWaitingPlan();
  expect(await changeOf(created)).toMatchObject({
    status: "cancelled",
    reason: "r1: service gone was removed while it waited",
  });

  const first = await put("undone", { name: "eth6", mtu: 1400 });
  await site.apply(first);
  const edited = await put("undone", { name: "eth6", mtu: 1400, vrf: "green" });
  await site.apply(edited);
  await job.tenure("plan", "revert", edited.plan);
  await approveWaitingPlan();
  expect([await changeOf(first), await changeOf(edited)]).toMatchObject([
    { status: "applied" },
    { status: "cancelled" },
  ]);
  await job.tenure("service", "remove", "undone");
  await approveWaitingPlan();
});

test("a waiting change names its device by the present name", async () => {
  const waiting = await site.put(yaml(resource("Interface", "named", { name: "eth7", vrf: "green" }, { wait: true })));
  const reason = async () => (await site.plan(waiting.plan)).change?.reason;
  await site.apply(waiting);
  expect(await reason()).toMatch(/^r1: service named waits/u);
  await job.tenure("device", "rename", "r1", "r9");
  const renamed = await reason();
  await job.tenure("device", "rename", "r9", "r1");
  await job.tenure("service", "remove", "named");
  await approveWaitingPlan();
  expect(renamed).toMatch(/^r9: service named waits/u);
});

test("a stored vendor document applies through the device, and a password stays secret", async () => {
  const secret = join(site.folder, "key");
  await writeFile(secret, "not-for-plans", { mode: 0o600 });
  await site.submit(
    yaml({ kind: "providerConfig", name: "site", family: "openconfig", spec: { bgpName: "underlay" } }),
    { mode: "record" },
  );
  await job.tenure("device", "set", "r1", "--provider-config", "site");
  const peer = resource(
    "BGPPeer",
    "peer",
    {
      address: "10.0.0.2",
      peerAs: 2,
      password: { secretRef: `file:${secret}` },
    },
    { allRoutes: true },
  );
  const plan = await site.put(yaml(peer, resource("BGP", "bgp", { asn: 1 })));
  await job.tenure("plan", "show", plan.plan);
  await job.approve(plan);
  expect(r1.configXml("running")).toMatch(/underlay.*not-for-plans/su);
  expect(await job.placesWith(["not-for-plans"])).toEqual([secret]);
  await job.tenure("check");
});

test("a preview warns of a service without data nodes", async () => {
  const file = join(site.folder, "nothing.yaml");
  await writeFile(file, yaml(resource("VRF", "nothing", { name: "blue" }, { when: "false" })));
  expect(await job.tenure("service", "put", file, "--preview")).toContain("[service-empty]");
});

test("case 232: resources become outdated, are refreshed in one plan and are exported without change", async () => {
  const bgp = (bgpName: string): string =>
    yaml({ kind: "providerConfig", name: "site", family: "openconfig", spec: { bgpName } });
  const reasons = async (name: string) => (await site.service(name)).outdated?.map(({ message }) => message);
  const text = `kind: Interface\nname: lo\ntargets: [role=leaf]\nspec: { name: eth7, mtu: 0x600 }\n---\n`;
  await job.tenure("device", "set", "r1", "--label", "role=leaf");
  await site.apply(
    await site.put(text + yaml(resource("Interface", "late", { name: "eth8", vrf: "blue" }, { wait: true }))),
  );
  await job.tenure("device", "set", "r2", "--label", "role=leaf");
  expect(await reasons("lo")).toEqual(["targeted but not covered: r2"]);
  expect(await reasons("port")).toEqual(["the choice of providerConfig changed on r1"]);
  expect(await job.tenure("drift", "--all")).toContain("Desired state is behind outdated services: lo, port, red.");

  await job.tenure("service", "refresh", "--all");
  await approveWaitingPlan();
  expect(await desired("r2")).toContain("<mtu>1536</mtu>");
  expect(await job.tenure("service", "list")).not.toContain("outdated");
  expect(await job.tenure("service", "refresh", "--all")).toContain("No changes");

  const out = join(site.folder, "export");
  await job.tenure("service", "export", "--out", out);
  expect(await job.tenure("service", "put", out)).toContain("No changes");
  expect((await job.placesWith(["not-for-plans"])).filter((place) => place.startsWith(out))).toEqual([]);

  await site.submit(bgp("overlay"), { mode: "record" });
  expect(await reasons("bgp")).toEqual(["providerConfig site changed"]);
});

test("an agent's waiting resource continues in a marked plan, not in the put that meets its precondition", async () => {
  const documents = yaml(resource("Interface", "proposed", { name: "eth9", vrf: "green" }, { wait: true }));
  await site.apply(await site.planOf(await site.api.post("/agent-plans", { change: { kind: "put", documents } })));
  await site.apply(await site.put(yaml(resource("VRF", "green", { name: "green" }))));
  expect(await site.plan(await approveWaitingPlan())).toMatchObject({ agent: "unnamed", devices: ["r1"] });
  expect(await desired("r1")).toContain("eth9");
});
