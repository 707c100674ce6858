/** A password that changes on the central server. The rejected logins are counted at the devices. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { Logins } from "../../simulator/protocols/logins.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, exampleModules, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";
import { shiftClock } from "../support/shifted-clock.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
});
afterAll(() => site.stop());

async function tenure(...args: readonly string[]): Promise<string> {
  const { out, err } = await runInProcess(args, { TENURE_HOME: site.folder });
  return out + err;
}
const alerts = async (code = "credential-suspended") =>
  (await site.status()).alerts?.filter((each) => each.code === code);
const inSync = async (names: readonly string[]) =>
  (await site.drift(names)).filter(({ kind }) => kind === "in-sync").length;

async function metrics(): Promise<string> {
  const { address, token } = (await readApiAccess(site.folder))!;
  return (await fetch(`${address}/metrics`, { headers: { authorization: `Bearer ${token}` } })).text();
}

function writeLogin(username: string, password: string, enable?: string): string {
  const file = join(site.folder, `${username}.json`);
  writeFileSync(file, JSON.stringify({ username, password, enable }), { mode: 0o600 });
  return `file:${file}`;
}

/** Imported devices that share one account. */
async function fleet(prefix: string, providers: readonly ("netconf" | "gnmi" | "restconf")[], options = {}) {
  const account = { name: prefix, password: "first word" };
  const credentials = writeLogin(prefix, account.password);
  const devices = await Promise.all(
    providers.map(async (provider, index) => {
      const name = `${prefix}${String(index)}`;
      const usesTls = provider !== "netconf";
      const device = await site.start(name, { ...options, users: [account], ...(usesTls && { [provider]: {} }) });
      const address = `127.0.0.1:${String(usesTls ? device.ports[provider] : device.port)}`;
      const tls = usesTls && { hostKey: undefined, tls: { mode: "insecure" }, modules: exampleModules() };
      expect(await site.add({ name, address, provider, credentials, ...tls })).toMatchObject({ kind: "completed" });
      return device;
    }),
  );
  const names = devices.map(({ name }) => name);
  await site.importOf(...names);
  const logins = vi.spyOn(Logins.prototype, "attempt");
  onTestFinished(() => logins.mockRestore());
  const rejected = (): number => logins.mock.results.filter(({ value }) => value.kind === "rejected").length;
  const plan = () => site.put(mtuService({ name: prefix, definition: prefix, mtu: 9000, targets: names }));
  return { account, credentials, devices, names, rejected, plan };
}

test("a rotated password is suspended for every workflow and protocol, also after a restart", async () => {
  const providers = ["netconf", "netconf", "netconf", "gnmi", "gnmi", "restconf", "restconf"] as const;
  const { account, credentials, names, rejected, plan } = await fleet("r", providers);
  const waiting = await plan();
  account.password = "second word";
  const { state, outcomes } = await site.apply(waiting);
  expect(state).toBe("aborted");
  // The third device decides only if all sessions have connected by then.
  const cost = rejected();
  expect([3, 4]).toContain(cost);
  expect(outcomes).toMatchObject(names.map(() => ({ kind: "not-applied" })));
  expect((await site.status()).devices.map(({ sync }) => sync.kind)).not.toContain("in-sync");

  await site.worker().shutDown();
  await site.restart();
  expect([await inSync(names), rejected()]).toEqual([0, cost]);
  expect(await alerts()).toMatchObject([{ message: expect.stringContaining(credentials) }]);
  expect(await tenure("status")).toMatch(/^r0, r1.* login not tried: credential file:/mu);
  expect(readFileSync(join(site.folder, "access", "credentials.jsonl"), "utf8")).not.toContain("first word");
  expect(await metrics()).toContain("tenure_credentials_suspended 1");

  expect(await tenure("credentials", "retry", "env:OTHER")).toContain("no suspended credential");
  expect(await tenure("credentials", "retry", credentials)).toContain("at the next login");
  expect(await tenure("audit")).toContain("credential.retry");
  expect([await inSync(names), rejected()]).toEqual([0, cost + 1]);

  writeLogin("r", account.password);
  expect([await inSync(names), rejected(), await alerts()]).toEqual([7, cost + 1, []]);
});

test("a change is verified and confirmed while its credential is suspended", async () => {
  const { account, devices, names } = await fleet("c", Array(5).fill("netconf"));
  const device = devices[0]!;
  const plan = await site.put(mtuService({ name: "c", definition: "c", mtu: 9000, targets: ["c0"] }));
  device.setFaults([{ id: "held", operation: "commit", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  await site.approve(plan);
  await eventually("the commit", () => Promise.resolve(mtuOn(device)));
  account.password = "locked";
  await site.drift(names.slice(1));
  expect(await site.api.get("/credentials")).toMatchObject([{ othersAreTried: false }]);
  account.password = "first word";
  device.releaseFault("held");
  expect([(await site.waitForPlan(plan.plan)).state, await alerts()]).toEqual(["applied", []]);
});

test("an undo logs in while its credential is suspended", async () => {
  const { account, devices, names } = await fleet("u", Array(5).fill("netconf"));
  const device = devices[0]!;
  const plan = await site.put(mtuService({ name: "u", definition: "u", mtu: 9000, targets: ["u0"] }));
  device.setFaults([{ id: "held", operation: "commit", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  await site.approve(plan);
  await eventually("the commit", () => Promise.resolve(mtuOn(device)));
  account.password = "locked";
  await site.drift(names.slice(1));
  await site.api.post(`/plans/${plan.plan}/cancel`, {});
  expect(await site.api.get("/credentials")).toMatchObject([{ othersAreTried: false }]);
  account.password = "first word";
  device.releaseFault("held");
  const { outcomes } = await site.waitForPlan(plan.plan);
  expect(outcomes).toMatchObject([{ kind: "rolled-back" }]);
  expect([mtuOn(device), device.state().pending, await alerts()]).toEqual([undefined, undefined, []]);
});

test("the retries of a save outlast a suspension", async () => {
  const { account, devices, names } = await fleet("s", Array(5).fill("netconf"), { offer: { startup: "offered" } });
  const device = devices[0]!;
  const plan = await site.put(mtuService({ name: "s", definition: "s", mtu: 9000, targets: ["s0"] }));
  device.setFaults([
    { id: "held", operation: "save", occurrence: 1, action: { kind: "hold", when: "before" } },
    {
      id: "full",
      operation: "save",
      occurrence: "every",
      action: { kind: "fail", tag: "operation-failed", message: "full" },
    },
  ]);
  await site.approve(plan);
  await eventually("the save", () => Promise.resolve(device.heldBy("held") || undefined));
  account.password = "locked";
  await site.drift(names.slice(1));
  device.releaseFault("held");
  await site.waitForPlan(plan.plan);
  await site.idle();
  expect(device.state().saved).toBe(false);

  device.setFaults([]);
  account.password = "first word";
  await tenure("credentials", "retry");
  await eventually("the retry", () => Promise.resolve(device.state().saved || undefined));
});

test("a wrong enable password is suspended, although each login succeeds", async () => {
  const user = { name: "e", password: "word" };
  const shell = await ShellSimulator.start({ platform: "ios", config: "hostname e\n", user, enable: "right" });
  site.atEnd(() => shell.stop());
  const settings = { name: "e", address: `127.0.0.1:${String(shell.port)}`, provider: "cli", profile: "cisco-ios-cli" };
  const add = async (enable: string) =>
    JSON.stringify(await site.add({ ...settings, credentials: writeLogin("e", "word", enable) }));
  for (let count = 0; count < 3; count += 1) expect(await add("wrong")).toContain("refused the enable password");
  expect(await add("wrong")).toContain("not tried: the enable password of file:");
  expect(await add("right")).toContain('"completed"');
});

test("a device that its watch does not read raises an alert, also after a restart, until it is read", async () => {
  const { names } = await fleet("w", ["netconf"]);
  await site.api.post("/drift-watches", { devices: names, every: "1h", notifications: false });
  await site.idle();
  expect(await alerts("devices-unread")).toEqual([]);
  await site.worker().shutDown();
  shiftClock(4 * 3_600_000);
  onTestFinished(() => shiftClock(0));
  await site.restart();
  expect(await alerts("devices-unread")).toMatchObject([
    { details: [expect.stringMatching(/^w0: not compared for 4 hours; .*no check$/u)] },
  ]);
  expect(await metrics()).toContain("tenure_devices_unread 1");
  await site.drift(names);
  expect(await alerts("devices-unread")).toEqual([]);
});
