/** State checks on CLI devices whose show commands are refused, or list other neighbors after a change. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";
import { UNDRAIN, procedureLab } from "../support/procedure-lab.ts";

const BGP = "ip routing\nrouter bgp 64500\n neighbor 192.0.2.2 remote-as 64501\n";
const OSPF = "ip routing\nrouter ospf 1\n router-id 192.0.2.1\n";
const CHANGE = "ntp server 192.0.2.9";
const CHECKED = "--check state --check-delay 0s --settle 0s --check-hold 0s";
const CHECK = { check: "state", delay: "0s", settle: "0s" };
const DRAINED = [{ name: "drain", load: { text: CHANGE } }, UNDRAIN];

let site, lab;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true, transaction: { confirmWindow: 600 } });
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const refusesNeighbors = (line, run) => (/^show .*neighbor/u.test(line) ? "Command authorization failed.\n" : run());
const established = (line, run) => (line.includes("bgp all") ? run().replace("Idle", "Established") : run());
const neighbor = (host) => `192.0.2.${host}   1   FULL/DR   00:00:35   198.51.100.${host}   Vlan10\n`;
const gainOn = (name) => `brought up on ${name}: OSPF neighbor 192.0.2.8 on Vlan10.`;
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
    expect(await lab.ok(`plan show ${revert.plan}`)).toContain(gainOn(name));
    expect((await site.apply(revert)).state).toBe(state);
  },
);

test.each([
  ["has no check after its undrain", "g1", [CHECK, UNDRAIN], "applied"],
  ["failed its last check", "g2", [UNDRAIN, CHECK], "partial"],
])("a revert expects to lose the new neighbor of a procedure that %s", async (_, name, closing, state) => {
  const text = "ntp server 192.0.2.10";
  const shell = await added(name, OSPF);
  shell.fault = (line, run) => {
    // These are backup routes, and get no exception.
    if (line === "show ip route summary") return `bgp 64500  0  ${wasChanged(shell) ? 5 : 0}  0  96  288\n`;
    if (line !== "show ip ospf neighbor") return run();
    if (!shell.device.text().includes(text)) return neighbor(7);
    return state === "applied" ? neighbor(7) + neighbor(8) : neighbor(8);
  };
  const steps = [DRAINED[0], { load: { text } }, ...closing];
  const ended = await site.apply(await lab.create({ each: name, checkEach: false, steps }));
  expect(ended.state).toBe(state);
  const revert = await lab.plan(`plan revert ${ended.plan}`);
  expect(await lab.ok(`plan show ${revert.plan}`)).toContain(gainOn(name));
  expect((await site.apply(revert)).state).toBe("applied");
});

test("the review of a revert lists each device's own gains, and none that lasted only for the drain", async () => {
  for (const [name, cause] of Object.entries({ f1: "ntp server 192.0.2.10", f2: CHANGE })) {
    const shell = await added(name, BGP);
    shell.fault = (line, run) =>
      line === "show ip ospf neighbor" && shell.device.text().includes(cause) ? neighbor(8) : established(line, run);
  }
  const steps = [DRAINED[0], { load: { text: "ntp server 192.0.2.10" } }, CHECK, UNDRAIN, CHECK];
  const { plan } = await site.apply(await lab.create({ each: "f*", steps }));
  const review = await lab.ok(`plan show ${(await lab.plan(`plan revert ${plan}`)).plan}`);
  expect(review).toContain(gainOn("f1"));
  expect(review).not.toContain("brought up on f2");
});

const ospfRoutes = (count) => `ospf 1  0  ${count}  0  96  288\n`;
const REFUSAL = "Command authorization failed.\n";
const answersRoutes = (answer) => (line, run) => (line === "show ip route summary" ? answer() : run());

/** A router that has OSPF routes only while it has this line. */
async function routerThatGainsRoutes(name, text) {
  const shell = await added(name, "");
  shell.fault = answersRoutes(() => ospfRoutes(shell.device.text().includes(text) ? 5 : 0));
  return shell;
}

test("a revert may lose new routes, whether the witnesses of an earlier check gain or refuse theirs", async () => {
  const text = "ntp server 192.0.2.10";
  const router = await routerThatGainsRoutes("h1", text);
  await added("h2", "", router.fault);
  await added(
    "h3",
    "",
    answersRoutes(() => REFUSAL),
  );
  const steps = [DRAINED[0], { load: { text } }, { ...CHECK, witnesses: ["h2", "h3"] }, UNDRAIN, CHECK];
  const { plan } = await site.apply(await lab.create({ each: "h1", steps }));
  const revert = await lab.plan(`plan revert ${plan}`);
  const refreshed = await lab.plan(`plan refresh ${revert.plan}`);
  expect((await site.apply(refreshed)).state).toBe("applied");
  expect(router.device.text()).not.toContain("ntp server");
});

test.each([
  ["are no gain if it has lost a neighbor", "k", {}, false],
  ["are a gain if that check excepts the lost neighbor", "l", { except: ["192.0.2.7"] }, true],
])("the new routes of an earlier check's witness %s", async (_, name, exceptions, isGain) => {
  const router = await added(`${name}1`, "");
  const text = "ntp server 192.0.2.10";
  const isUndrained = () => router.device.text().includes(text) && !router.device.text().includes(CHANGE);
  await added(`${name}2`, "", (line, run) => {
    if (line === "show ip ospf neighbor") return isUndrained() ? run() : neighbor(7);
    return answersRoutes(() => ospfRoutes(isUndrained() ? 500 : 0))(line, run);
  });
  const drainedCheck = { ...CHECK, witnesses: [`${name}2`], ...exceptions };
  const steps = [DRAINED[0], { load: { text } }, drainedCheck, UNDRAIN, CHECK];
  const { plan, state } = await site.apply(await lab.create({ each: `${name}1`, steps }));
  expect(state).toBe("applied");
  const review = await lab.ok(`plan show ${(await lab.plan(`plan revert ${plan}`)).plan}`);
  expect(review.includes(`brought up on ${name}2: routes from ospf`)).toBe(isGain);
});

test.each([
  ["had such routes all along", "i", () => ospfRoutes(500)],
  ["refused its routes during the procedure", "j", () => REFUSAL],
])("a revert ignores the router's new routes, but not the loss on a witness that %s", async (_, name, answer) => {
  const router = await routerThatGainsRoutes(`${name}1`, CHANGE);
  const witness = await added(`${name}2`, "", answersRoutes(answer));
  const steps = [{ load: { text: CHANGE } }, { ...CHECK, witnesses: [`${name}2`] }];
  const { plan } = await site.apply(await lab.create({ each: `${name}1`, steps }));
  witness.fault = answersRoutes(() => ospfRoutes(router.device.text().includes(CHANGE) ? 500 : 0));
  const { reason } = await site.apply(await lab.plan(`plan revert ${plan}`));
  expect(reason).toMatch(new RegExp(`${name}2: routes from ospf.*: 500 -> 0`, "u"));
  expect(reason).not.toContain(`${name}1: routes`);
});
