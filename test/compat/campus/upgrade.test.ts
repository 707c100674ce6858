/** Data that release 0.13.0 wrote for simulated IOS and EOS switches. It read neither VTP VLANs nor SNMPv3 users. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { packageRoot } from "../../../runtime/package-root.ts";
import { unpackFixture } from "../fixture.ts";
import { Installation } from "../installation.ts";
import { ARCHIVE, accessTo, startSwitches } from "./lab.ts";

const folder = unpackFixture(ARCHIVE);
const switches = await startSwitches((name) => readFileSync(join(folder, `${name}.cfg`), "utf8"));
const tenure = new Installation(packageRoot, join(folder, "data"));
const stop = await tenure.up(accessTo(switches));

afterAll(async () => {
  await stop();
  await Promise.all(switches.map((each) => each.stop()));
  rmSync(folder, { recursive: true, force: true });
});

async function run(line: string, expectedCode = 0): Promise<string> {
  const { code, text } = await tenure.cli(line.split(" "));
  expect(code, `${line}: ${text}`).toBe(expectedCode);
  expect(text).not.toContain("example-");
  return text;
}

const approve = (plan: string) => run(/approve \S+ --digest \w+/u.exec(plan)![0]);
const changesIn = (text: string) => text.match(/(?<=^ {2})[-+~>] (?!create ).*?(?= secret |$)/gmu) ?? [];

test("lines that had no pattern keep their owners and revisions", async () => {
  const blame = await run("blame r1");
  expect(blame).toMatch(/storm-control-level\S+ +5\.00 +service ios-edge +4 +ios-edge/u);
  expect(blame).toMatch(/spanning-tree-vlan-priority\[id='20'\]\/value +4096 +import +\d +ios-edge/u);
  expect(blame).toMatch(/access-list\[number='10'\].* filters/u);
});

test("the open plan still waits", async () => {
  const plan = JSON.parse(await run("plan list --json")).find(({ title }) => title === "waiting");
  expect(plan.state).toBe("waiting");
  expect(plan.staleReasons).toBeUndefined();
});

test("lines that the open plan did not read are not called a change of the device", async () => {
  await run("drift --all", 3);
  const { staleReasons } = JSON.parse(await run("plan list --json")).find(({ title }) => title === "waiting");
  const unread = { code: "stale", message: expect.stringContaining("did not read for this plan") };
  // No method list of r3 uses the order of its servers.
  expect(staleReasons).toMatchObject([unread, unread]);
});

test("only the lines of separate reads are drift, and a rollback keeps the accepted lines and orders", async () => {
  const user = "- snmp-server user poller OPS v3";
  const vlans = ["- vlan 10", "-   name USERS", "- vlan 20", "-   name VOICE", "- vlan 99", "-   name MANAGEMENT"];
  expect(changesIn(await run("drift --all", 3))).toEqual([user, ...vlans, "- vtp mode server", user]);
  await approve(await run("plan create --device r1 --device r2 --direction accept --comment upgrade"));
  expect(changesIn(await run("rollback --to 4 --preview"))).toEqual([]);
});

test("a new server does not move those whose order was not stored", async () => {
  const file = join(folder, "server.cfg");
  writeFileSync(file, "tacacs-server host 198.51.100.33\n");
  const changes = changesIn(await run(`load r3 ${file}`));
  expect(changes).toEqual([expect.stringMatching(/^\+ tacacs-server host 198\.51\.100\.33/u)]);
});

test("after an import, a rollback to a revision with guessed orders moves no server", async () => {
  await approve(await run(`load r3 ${join(folder, "server.cfg")}`));
  await run("import r3 --overwrite-desired");
  // Revisions 5 to 7 move the three switches to the present dialects.
  for (const revision of [4, 7])
    expect(changesIn(await run(`rollback --to ${revision} --device r3`))).toEqual([
      "- tacacs-server host 198.51.100.33",
    ]);
});
