/** State checks on CLI devices whose show commands are refused, or list other neighbors after a change. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";
import { CONFIRM, UNDRAIN, procedureLab } from "../support/procedure-lab.ts";

const BGP = "ip routing\nrouter bgp 64500\n neighbor 192.0.2.2 remote-as 64501\n";
const OSPF = "ip routing\nrouter ospf 1\n router-id 192.0.2.1\n";
const CHANGE = "ntp server 192.0.2.9";
const LASTING = "ntp server 192.0.2.10";
const CHECKED = "--check state --check-delay 0s --settle 0s --check-hold 0s";
const CHECK = { check: "state", delay: "0s", settle: "0s" };
const DRAINED = [{ name: "drain", load: { text: CHANGE } }, UNDRAIN];

let site, lab;
beforeAll(async () => {
  site = await startSite({ exactApprovals: true, skipsPauses: true, transaction: { confirmWindow: 600 } });
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const refusesNeighbors = (line, run) => (/^show .*neighbor/u.test(line) ? "Command authorization failed.\n" : run());
const established = (line, run) => (line.includes("bgp all") ? run().replace("Idle", "Established") : run());
const neighbor = (host) => `192.0.2.${host}   1   FULL/DR   00:00:35   198.51.100.${host}   Vlan10\n`;
const wasChanged = (shell) => shell.log.includes(CHANGE);

async function added(name, config, fault, platform = "ios") {
  const archive = platform === "ios" ? "archive\n path flash:backup\n" : "";
  const shell = await ShellSimulator.start({
    platform,
    config: `${archive}interface Loopback0\n ip address ${platform === "ios" ? "192.0.2.1 255.255.255.255" : "192.0.2.1/32"}\n${config}`,
    user: LOGIN,
  });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await lab.add(name, shell.port, login, "--provider cli --provider-option writeUntested=true");
  shell.fault = fault;
  return shell;
}

test.each(["ios", "eos"])("a procedure on %s sends nothing until the BGP sessions can be read", async (name) => {
  const shell = await added(name, BGP, refusesNeighbors, name);
  const stopped = await site.apply(await lab.create({ each: name, steps: [...DRAINED, CHECK] }));
  expect(stopped.reason).toMatch(/could not read BGP \(the device refused "show .*except: \[bgp\]/u);
  expect(wasChanged(shell)).toBe(false);
  shell.fault = undefined;
  expect((await lab.resume(stopped)).state).toBe("applied");
  expect(await lab.ok(`plan show ${stopped.plan}`)).toContain("no difference in interfaces, BGP");
});

test.each([
  [2, "applied"],
  [3, "partial"],
])("a procedure whose check has %i failed reads after the settling time is %s", async (count, state) => {
  const name = `unread${count}`;
  const shell = await added(name, BGP, established);
  const steps = [{ load: { text: CHANGE } }, CONFIRM, CHECK];
  const plan = await lab.untilPause({ each: name, checkEach: false, steps });
  let reads = 0;
  shell.fault = (line, run) => {
    if (line.includes("bgp all")) reads += 1;
    return (reads <= count ? refusesNeighbors : established)(line, run);
  };
  expect([(await lab.resume(plan)).state, reads]).toEqual([state, 3]);
});

test("a device is not drained while its partner's sessions are unknown, unless every check leaves them out", async () => {
  const first = await added("a1", BGP, established);
  await added("a2", BGP, refusesNeighbors);
  const withoutBgp = { ...CHECK, except: ["bgp"] };
  const stopped = await site.apply(await lab.create({ each: "a*", steps: [...DRAINED, withoutBgp, CHECK] }));
  expect(stopped.reason).toContain("a2 may carry no traffic, because Tenure could not read BGP");
  expect(wasChanged(first)).toBe(false);
  expect((await site.apply(await lab.create({ each: "a*", steps: [...DRAINED, withoutBgp] }))).state).toBe("applied");
});

test("a device is not drained while its partner has lost its last OSPF neighbor", async () => {
  const first = await added("b1", OSPF, (line, run) => (line === "show ip ospf neighbor" ? neighbor(7) : run()));
  await added("b2", OSPF);
  const stopped = await site.apply(await lab.create({ each: "b*", steps: [...DRAINED, CHECK] }));
  expect(stopped.reason).toContain("b2 may carry no traffic, because it reports no routing session that is up");
  expect(wasChanged(first)).toBe(false);
});

test("a device is not drained while it is its partner's only neighbor", async () => {
  const router = (host) => `${OSPF}interface Vlan10\n ip address 198.51.100.${host} 255.255.255.252\n`;
  const listing = (rows) => (line, run) => (line === "show ip ospf neighbor" ? rows : run());
  const first = await added("hub1", router(1), listing(neighbor(2) + neighbor(7).replace("Vlan10", "Vlan20")));
  await added("hub2", router(2), listing(neighbor(1)));
  const stopped = await site.apply(await lab.create({ each: "hub*", steps: [...DRAINED, CHECK] }));
  expect(stopped.reason).toContain(
    "hub2 may carry no traffic, because its only routing sessions that are up lead to hub1",
  );
  expect(wasChanged(first)).toBe(false);
});

test("a checked plan needs the neighbors of a router, also as a witness, but not those of a switch", async () => {
  const router = await added("router", OSPF, refusesNeighbors);
  const access = await added("switch", "", refusesNeighbors);
  const applied = async (line) => site.apply(await lab.plan(`${line} ${CHECKED}`, CHANGE));
  expect((await applied("load router @")).reason).toContain("could not read OSPF");
  expect((await applied("load switch @ --witness router")).reason).toContain("witness router: could not read OSPF");
  expect([router, access].map(wasChanged)).toEqual([false, false]);
  await lab.ok("device set router --provider-option skipReads=state-ospf");
  expect((await applied("load switch @ --witness router")).state).toBe("applied");
  expect((await applied("load router @ --witness switch")).state).toBe("applied");
});

test("the default check needs the sessions of a router, unless they are skipped, but not those of a switch", async () => {
  const route = "ip route 198.51.100.0 255.255.255.0 192.0.2.7";
  const router = await added("denied", BGP, refusesNeighbors);
  await added("unrouted", "", refusesNeighbors);
  const applied = async (name) => site.apply(await lab.plan(`load ${name} @`, route));
  expect((await applied("denied")).reason).toMatch(/could not read BGP .*the device refused "show .*--no-check/u);
  expect(router.log).not.toContain(route);
  expect((await applied("unrouted")).state).toBe("applied");
  await lab.ok("device set denied --provider-option skipReads=state-bgp");
  expect((await applied("denied")).state).toBe("applied");
});

test("a retry sees the loss on a witness whose first read was refused", async () => {
  const device = await added("c1", "");
  const witness = await added("c2", BGP, refusesNeighbors);
  const stopped = await site.apply(await lab.plan(`load c1 @ --witness c2 ${CHECKED}`, CHANGE));
  expect(stopped.reason).toContain("witness c2: could not read BGP");
  witness.fault = (line, run) => (wasChanged(device) ? run() : established(line, run));
  await lab.tenure(`plan retry ${stopped.plan}`);
  expect((await site.plan(stopped.plan)).reason).toContain("witness c2: BGP session 192.0.2.2: established -> idle");
});

test.each([
  ["d1", 0],
  ["d2", 2],
])(
  "a procedure is reverted although %s has begun to refuse the command, after %i refreshes",
  async (name, refreshes) => {
    const shell = await added(name, BGP);
    const { plan } = await site.apply(await lab.create({ each: name, steps: [{ load: { text: CHANGE } }, CHECK] }));
    shell.fault = refusesNeighbors;
    let revert = await lab.plan(`plan revert ${plan}`);
    for (let count = 0; count < refreshes; count += 1) revert = await lab.plan(`plan refresh ${revert.plan}`);
    expect((await site.apply(revert)).state).toBe("applied");
    expect(shell.device.text()).not.toContain(CHANGE);
  },
);

test.each([
  ["e1", "applied", false],
  ["e2", "partial", true],
])(
  "the revert on %s may lose the neighbor that its procedure gained, and no other: %s",
  async (name, state, losesOld) => {
    const shell = await added(name, OSPF);
    shell.fault = (line, run) => {
      if (line !== "show ip ospf neighbor") return run();
      if (shell.device.text().includes(CHANGE)) return neighbor(7) + neighbor(8);
      return losesOld && wasChanged(shell) ? "" : neighbor(7);
    };
    const { plan } = await site.apply(await lab.create({ each: name, steps: [{ load: { text: CHANGE } }, CHECK] }));
    const revert = await lab.plan(`plan revert ${plan}`);
    expect(await lab.ok(`plan show ${revert.plan}`)).toContain("only what also worked before the reverted procedure");
    expect((await site.apply(revert)).state).toBe(state);
  },
);

test.each([
  ["has no check after its undrain", "g1", [CHECK, UNDRAIN], "applied"],
  ["failed its last check", "g2", [UNDRAIN, CHECK], "partial"],
])("a revert expects to lose the new neighbor of a procedure that %s", async (_, name, closing, state) => {
  const shell = await added(name, OSPF);
  shell.fault = (line, run) => {
    if (line !== "show ip ospf neighbor") return run();
    if (!shell.device.text().includes(LASTING)) return neighbor(7);
    return state === "applied" ? neighbor(7) + neighbor(8) : neighbor(8);
  };
  const steps = [DRAINED[0], { load: { text: LASTING } }, ...closing];
  const ended = await site.apply(await lab.create({ each: name, checkEach: false, steps }));
  expect(ended.state).toBe(state);
  const revert = await lab.plan(`plan revert ${ended.plan}`);
  expect((await site.apply(revert)).state).toBe("applied");
});

test("the revert of a plan may lose the neighbor that the plan gained, and needs no readable table", async () => {
  const shell = await added("h1", OSPF);
  shell.fault = (line, run) => {
    if (line !== "show ip ospf neighbor") return run();
    return shell.device.text().includes(CHANGE) ? neighbor(7) + neighbor(8) : neighbor(7);
  };
  const changedAndReverted = async (meanwhile) => {
    const { plan } = await site.apply(await lab.plan(`load h1 @ ${CHECKED}`, CHANGE));
    meanwhile();
    return (await site.apply(await lab.plan(`plan revert ${plan} ${CHECKED}`))).state;
  };
  expect(await changedAndReverted(() => {})).toBe("applied");
  expect(await changedAndReverted(() => (shell.fault = refusesNeighbors))).toBe("applied");
});

test("the revert of an earlier round, also if refreshed, may lose what that round gained and no more", async () => {
  const shells = [await added("i1", OSPF), await added("i2", OSPF)];
  const neighbors = (shell, old) => (line, run) => {
    if (line !== "show ip ospf neighbor") return run();
    return shell.device.text().includes(CHANGE) ? neighbor(7) + neighbor(8) + neighbor(9) : old;
  };
  for (const shell of shells) shell.fault = neighbors(shell, neighbor(7) + neighbor(9));
  const { plan } = await site.apply(await lab.create({ each: "i*", steps: [{ load: { text: CHANGE } }, CHECK] }));
  shells[0].fault = neighbors(shells[0], neighbor(7));
  const revert = await lab.plan(`plan revert ${plan}`);
  const { reason } = await site.apply(await lab.plan(`plan refresh ${revert.plan}`));
  expect(reason).toMatch(/on i1 failed: i1: OSPF neighbor 192\.0\.2\.9 on Vlan10: full -> absent$/u);
});

test.each([
  ["fails the last check too", "k", {}, "partial"],
  ["keeps the exception of its own check", "l", { except: ["192.0.2.7"] }, "applied"],
])("a witness of an earlier check that loses a neighbor after the undrain %s", async (_, name, exceptions, state) => {
  const router = await added(`${name}1`, "");
  const isUndrained = () => router.device.text().includes(LASTING) && !router.device.text().includes(CHANGE);
  await added(`${name}2`, "", (line, run) =>
    line === "show ip ospf neighbor" && !isUndrained() ? neighbor(7) : run(),
  );
  const drainedCheck = { ...CHECK, witnesses: [`${name}2`], ...exceptions };
  const steps = [DRAINED[0], { load: { text: LASTING } }, drainedCheck, UNDRAIN, CHECK];
  expect((await site.apply(await lab.create({ each: `${name}1`, steps }))).state).toBe(state);
});

/** Two OSPF routers. The first loses its neighbor for good with the lasting change, and so does the second if `losesPartner`. */
async function failedUnderDrain(name, onFailure, losesPartner) {
  const first = await added(`${name}1`, OSPF);
  const second = await added(`${name}2`, OSPF);
  const neighbors = (isAffected) => (line, run) =>
    line === "show ip ospf neighbor" && !(isAffected && first.log.includes(LASTING)) ? neighbor(7) : run();
  first.fault = neighbors(true);
  second.fault = neighbors(losesPartner);
  const steps = [DRAINED[0], { load: { text: LASTING } }, CHECK, UNDRAIN];
  const ended = await site.apply(await lab.create({ each: `${name}*`, onFailure, steps }));
  return { ...ended, isDrained: first.device.text().includes(CHANGE) };
}

test("a way back whose check fails keeps the device drained only while its partner carries the traffic", async () => {
  expect(await failedUnderDrain("m", "revert", false)).toMatchObject({ state: "partial", isDrained: true });
  const reason = expect.stringContaining("undrains n1 without a further check: n2 may carry no traffic");
  expect(await failedUnderDrain("n", "revert", true)).toMatchObject({ state: "aborted", isDrained: false, reason });
});

test("a procedure that stops with its partner lost says so in its reason and in the status", async () => {
  const warning = "o1 is still drained, and may be the last device that can carry the traffic";
  expect((await failedUnderDrain("o", "stop", true)).reason).toContain(warning);
  expect((await lab.tenure("status")).text).toContain(warning);
});
