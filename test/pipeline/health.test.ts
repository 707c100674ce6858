/** Health checks through the real server, on pairs of simulated routers that peer with each other. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { PlanDetail, PlanSummary } from "../../contract/api/plans/views.ts";
import type { StartedSubmission } from "../../contract/api/common.ts";
import type { StateReport } from "../../contract/api/devices/run-results.ts";
import type { CheckSpec } from "../../services/documents/checks/check-spec.ts";
import { SimulatedNetwork } from "../../simulator/operational/network.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { DEVICE_KINDS, type DeviceKind, TWO_PHASE } from "../faults/device-kinds.ts";
import { eventually } from "../support/eventually.ts";
import { BGP, PORT, ROUTER_MODULES, portXml, routerXml } from "../support/health/routers.ts";
import { type Site, failureOf, startSite, writesTo } from "../support/pipeline-site.ts";
import { type CliOutcome, runInProcess } from "../support/run-cli.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true, transaction: { confirmWindow: 600 } });
});
afterAll(() => site.stop());

const AT_ONCE = { delay: "0s", settle: "0s", hold: "0s" } as const;
const BGP_STAYS_UP = { checks: [{ check: "bgp", ...AT_ONCE }] } as const;
const DESCRIPTION = { path: `${PORT}/config/description`, value: "uplink" };
const WRONG_AS = { path: `${BGP}/global/config/as`, value: 64999, when: "device.endsWith('1')" };
const tenure = (...args: readonly string[]): Promise<CliOutcome> => runInProcess(args, { TENURE_HOME: site.folder });

/** NAME1 peers with NAME2, NAME3 with NAME4, and so on. */
async function routers(
  name: string,
  kinds: readonly DeviceKind[] = [TWO_PHASE, TWO_PHASE],
  stateDelayMs = 0,
): Promise<readonly Simulator[]> {
  const network = new SimulatedNetwork();
  const devices = await Promise.all(
    kinds.map(async (kind, index) => {
      const initialConfigXml = routerXml(index + 1, (index ^ 1) + 1);
      const device = await site.start(`${name}${String(index + 1)}`, {
        ...kind.simulator,
        modules: ROUTER_MODULES,
        initialConfigXml,
        network,
        stateDelayMs,
      });
      const settings = { hostKey: undefined, ...kind.settings(device), name: device.name, modules: ROUTER_MODULES };
      expect(await site.add(settings)).toMatchObject({ kind: "completed" });
      return device;
    }),
  );
  await site.importOf(`${name}*`);
  return devices;
}

function service(name: string, rules: readonly object[], checks?: readonly object[]): string {
  const documents = [
    { kind: "definition", name, version: "1", rules, checks },
    { kind: "service", name, definition: name, targets: [`${name}*`] },
  ];
  return documents.map((each) => JSON.stringify(each)).join("\n---\n");
}

const running = (devices: readonly Simulator[]): readonly string[] => devices.map((each) => each.configXml("running"));
const outcomes = (plan: PlanDetail): readonly string[] => plan.outcomes.map(({ kind }) => kind).sort();

it("rolls a change that drops a BGP session back on every device, of every protocol and commit class", async () => {
  const devices = await routers("all", DEVICE_KINDS);
  const before = running(devices);
  const file = join(site.folder, "all.yaml");
  await writeFile(file, service("all", [DESCRIPTION, WRONG_AS]));
  const put = await tenure(
    "service",
    "put",
    file,
    "--check",
    "interfaces,bgp",
    "--check-delay",
    "1s",
    "--settle",
    "0s",
    "--json",
  );
  expect(put.err).toBe("");
  const plan = JSON.parse(put.out) as PlanSummary;
  expect((await tenure("plan", "show", plan.plan)).out).toContain(
    "Health check: BGP sessions stay up (delay 1s, settle 0s, hold 10s)",
  );

  const ended = await site.apply(plan);
  expect(ended.state).toBe("aborted");
  expect(outcomes(ended)).toEqual(
    DEVICE_KINDS.map(({ commitClass }) => (commitClass === "two-phase" ? "rolled-back" : "compensated")).sort(),
  );
  expect((await tenure("plan", "show", plan.plan)).out).toContain(
    "health check failed: BGP session 192.0.2.2: established -> active",
  );
  expect(running(devices)).toEqual(before);
  expect((await site.apply(await site.put(service("all", [DESCRIPTION]), BGP_STAYS_UP))).state).toBe("applied");

  const status = JSON.parse((await tenure("resource", "status", "all*", "--json")).out) as StateReport;
  expect(status.devices.map(({ resources }) => resources.map(({ state }) => state))).toEqual(
    devices.map((_, index) => [(index ^ 1) < devices.length ? "established" : "active", "up"]),
  );
});

it("checks and shows the status of a declared resource, which names its port by unit 0", async () => {
  const [device] = await routers("port", [TWO_PHASE]);
  const text = "{kind: Interface, name: uplink, targets: [port1], spec: {name: eth0.0, description: uplink}}";
  const plan = await site.put(text, { checks: [{ check: "resources", hold: "0s" }] });
  expect((await site.section(plan, "port1")).checks).toMatchObject([{ id: "eth0.0", state: "up", service: "uplink" }]);
  expect((await site.apply(plan)).state).toBe("applied");
  device?.edit(portXml("<config><enabled>false</enabled></config>"));
  const { code, out } = await tenure("resource", "status", "--service", "uplink");
  expect([code, out.split("\n")[1]?.split(/ +/u)]).toEqual([3, ["port1", "Interface", "eth0", "down", "up", "uplink"]]);
  expect((await tenure("state", "port1", "/interfaces/interface/state/oper-status")).out).toContain(
    'oper-status "DOWN"',
  );
});

it("case 193: undoes a change that drops a session only a moment after the write", async () => {
  const direct = DEVICE_KINDS.find(({ commitClass }) => commitClass === "direct")!;
  await routers("lag", [direct, direct], 1_500);
  const set = await tenure(
    "set",
    "lag1",
    WRONG_AS.path,
    "64999",
    "--check",
    "bgp-peer=192.0.2.2",
    "--settle",
    "0s",
    "--json",
  );
  const ended = await site.apply(JSON.parse(set.out) as PlanSummary);
  expect(outcomes(ended)).toEqual(["compensated"]);
  expect(ended.outcomes[0]?.message).toContain("BGP session 192.0.2.2 is active, expected up");
});

it("stops a rollout whose canary fails its check", async () => {
  const devices = await routers("wave");
  const set = await tenure(
    "set",
    "wave*",
    WRONG_AS.path,
    "64999",
    "--canary",
    "1",
    "--check",
    "bgp",
    "--check-delay",
    "0s",
    "--settle",
    "0s",
    "--json",
  );
  expect(set.err).toBe("");
  expect(outcomes(await site.apply(JSON.parse(set.out) as PlanSummary))).toEqual(["not-applied", "rolled-back"]);
  expect(devices.slice(1).flatMap(writesTo)).toEqual([]);
});

it("rolls back only the failing device of a per-device plan", async () => {
  const [first, second] = await routers("each");
  const shut = { path: `${PORT}/config/enabled`, value: false, when: "device == 'each1'" };
  const checks = [{ check: "interface", name: "eth0", ...AT_ONCE }] as const;
  const ended = await site.apply(
    await site.put(service("each", [DESCRIPTION, shut]), { policy: "per-device", checks }),
  );
  expect([ended.state, ...outcomes(ended)]).toEqual(["partial", "applied", "rolled-back"]);
  expect(first?.configXml("running")).not.toContain("uplink");
  expect(second?.configXml("running")).toContain("uplink");
});

it("lets a session that the plan disables go down, and covers the checks with the digest", async () => {
  await routers("shut");
  const text = service("shut", [
    {
      path: `${BGP}/neighbors/neighbor[neighbor-address='192.0.2.\${device == "shut1" ? 2 : 1}']/config/enabled`,
      value: false,
    },
  ]);
  const plan = await site.put(text, BGP_STAYS_UP);
  expect(plan.digest).not.toBe((await site.put(text)).digest);
  const refreshed = await site.planOf(await site.api.post<StartedSubmission>(`/plans/${plan.plan}/refresh`, {}));
  expect((await site.section(refreshed, "shut1")).checks).toMatchObject([{ except: ["192.0.2.2"] }]);
  expect((await site.apply(refreshed)).state).toBe("applied");
});

it("keeps the commit pending until a service's check settles, also in a later drift plan", async () => {
  const [device, peer] = await routers("late");
  peer?.edit(portXml("<config><enabled>false</enabled></config>"));
  const check = {
    check: "path",
    path: `${BGP}/neighbors/neighbor/state/session-state`,
    condition: "value == 'ESTABLISHED'",
    settle: "5m",
    hold: "0s",
  };
  await site.submit(service("late", [DESCRIPTION], [check]), { mode: "record" });
  const request = { direction: "enforce", devices: ["late1"] } as const;
  expect(
    (await site.section(await site.createPlan({ ...request, serviceChecks: "skip" }), "late1")).checks,
  ).toBeUndefined();
  const plan = await site.createPlan(request);
  device?.clearRpcs();
  await site.approve(plan);
  await eventually("a second round", () => device?.rpcs().filter(({ operation }) => operation === "get")[2]);
  expect(device?.state().pending).toBeDefined();
  peer?.edit(portXml("<config><enabled>true</enabled></config>"));
  expect((await site.waitForPlan(plan.plan)).state).toBe("applied");
});

it("keeps a service's checks when a failed change that only deletes is refreshed", async () => {
  const [device] = await routers("less", [TWO_PHASE]);
  const kept = { path: `${PORT}/config/type`, value: "ethernet" };
  await site.apply(await site.put(service("less", [kept, DESCRIPTION])));
  const check = { check: "path", path: DESCRIPTION.path, condition: "value == 'uplink'", ...AT_ONCE };
  const { plan } = await site.apply(await site.put(service("less", [kept], [check]), { policy: "per-device" }));
  const refreshed = await site.planOf(await site.api.post<StartedSubmission>(`/plans/${plan}/refresh`, {}));
  expect(outcomes(await site.apply(refreshed))).toEqual(["rolled-back"]);
  expect(device?.configXml("running")).toContain("uplink");
});

it.each([
  { name: "before", when: { occurrence: 1 }, outcome: "not-applied" },
  {
    name: "after",
    when: {
      occurrence: "every",
      while: { ...DESCRIPTION, path: `/openconfig-interfaces:${DESCRIPTION.path.slice(1)}` },
    },
    outcome: "rolled-back",
  },
])("aborts if the state cannot be read $name the change", async ({ name, when, outcome }) => {
  const [device] = await routers(name, [TWO_PHASE]);
  const plan = await site.put(service(name, [DESCRIPTION]), BGP_STAYS_UP);
  device?.setFaults([
    {
      id: "denied",
      operation: "get",
      ...when,
      action: { kind: "fail", tag: "access-denied", message: "no state for you" },
    },
  ]);
  const ended = await site.apply(plan);
  expect([ended.state, ...outcomes(ended)]).toEqual(["aborted", outcome]);
  expect(ended.outcomes[0]?.message).toMatch(/health check unreadable.*no state for you/u);
});

it("refuses checks that cannot run, and writes nothing", async () => {
  const devices = await routers("bad");
  const text = service("bad", [DESCRIPTION]);
  const unknown = await site.submit(text, { checks: [{ check: "path", path: `${PORT}/stat`, condition: "true" }] });
  expect(failureOf(unknown).diagnostics).toMatchObject([{ code: "check-path" }]);
  expect(failureOf(await site.submit(text, { checks: [{ check: "bgp", devices: ["bad9"] }] })).message).toContain(
    "health check for bad9",
  );
  expect((await site.refusal(site.startPut(text, { ...BGP_STAYS_UP, mode: "record" }))).message).toContain("--record");
  const tooLong = await site.submit(text, { policy: "per-device", checks: [{ check: "bgp", settle: "1h" }] });
  expect(failureOf(tooLong).message).toContain("may take 3610s, but the decision is due after 480s");
  const tooLongTogether = [
    { check: "bgp", devices: ["bad1"], delay: "5m" },
    { check: "bgp", devices: ["bad2"], settle: "5m" },
  ] satisfies CheckSpec[];
  expect((await site.apply(await site.put(text, { checks: tooLongTogether }))).state).toBe("aborted");
  expect(devices.flatMap(writesTo)).toEqual([]);
});
