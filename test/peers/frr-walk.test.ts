/** `tenure device test --walk` on a real FRR router. docs/development/writing-a-profile.md says what TENURE_WALK does. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { FrrRouter } from "../../client/demo/frr-router.ts";
import { ALL_DAEMONS, startFrr } from "../support/cli/frr-releases.ts";
import { commandLine, lacksRouters } from "../support/cli/lab.ts";
import { addLabRouter, walk, writeProfileCopy } from "../support/cli/walk-lab.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import { storedBytes } from "../support/stored-bytes.ts";

const CONFIGS = resolve("test/peers/frr-walk");
const PORTS = "for port in e1 e2 e3 e4; do ip link add $port up type veth peer name far-$port; done";
const START = `configure
password planted-19
interface e3
 ip address 198.51.100.1/24
 ip ospf message-digest-key 9 md5 planted-20`;

/** A part of the patterns, what replaces it, and the finding that names it. */
const FAULTS = [
  [
    'hello-interval 1-65535 "%default=10 %resets"',
    "hello-interval 1-65535 %resets",
    "default ip ospf hello-interval 10",
  ],
  ["priority 0-255 %default=1\n", "priority 0-255 %default=7\n", "default ip ospf priority 7"],
  ["local-preference {number} %default=100", "local-preference {number}", "default bgp default local-preference 100"],
  ["  router-id <id:ipv4> => ospf router-id $id\n", "", "spelling router-id 192.0.2.1"],
  ["=> exec-timeout $minutes 0", "=> exec-timeout 0 $minutes", "spelling exec-timeout 5"],
  ["=> neighbor $peer disable-connected-check", "=> neighbor $peer passive", "spelling neighbor 203.0.113.1 enforce"],
  ["=> /interface $port > ip ospf passive $address", "=> passive-interface default", "spelling passive-interface e2"],
  ["ttl-security hops {1-254} %full", "ttl-security hops {1-254}", "removal no neighbor 203.0.113.1 ttl-security hops"],
  ["coalesce-time {number} %full", 'coalesce-time {number} %remove="no coalesce"', "removal no coalesce"],
  ["  description {note}\n  bandwidth", "  description {note} %full\n  bandwidth", "removal no description to core"],
  [' %remove="no ip ospf message-digest-key <id>"', ' %remove="no ip ospf digest <id>"', "removal no ip ospf digest 1"],
] as const;

function withFaults(patterns: string): string {
  return FAULTS.reduce((text, [right, wrong]) => text.replace(right, () => wrong), patterns);
}

/** With ripd, FRR 8.4 prints an active interface that once had a line, and refuses to delete it. */
async function running(router: FrrRouter): Promise<string> {
  return (await router.vtysh("show running-config")).replace(/^interface (?:e\d|lo)\nexit\n!\n/gmu, "");
}

describe.skipIf(lacksRouters)("a walk", { timeout: 300_000 }, () => {
  let folder: string;
  let site: Site;
  let cli: ReturnType<typeof commandLine>;
  let router: FrrRouter;
  let start: string;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "tenure-walk-"));
    const profiles = [writeProfileCopy("profiles/frr", join(folder, "frr-copy.json"), withFaults)];
    site = await startSite({
      engine: "temporal",
      config: { profiles },
      transaction: { confirmWindow: 60, heartbeatTimeout: 5 },
    });
    router = await startFrr("8.4", "r1", ["zebra", "staticd", "ospfd", "bgpd", "ripd"], PORTS);
    site.atEnd(() => router.stop());
    await router.vtysh(START);
    cli = commandLine(site);
    await addLabRouter(cli, router, "frr-copy");
    start = await running(router);
  });
  afterAll(async () => {
    await site.stop();
    rmSync(folder, { recursive: true });
  });

  test("names and repairs the faults of a profile, in a report without secrets that replays", async () => {
    const file = join(folder, "report.json");
    const { code, text } = await walk(site, cli, "r1", CONFIGS, file);
    expect(await running(router), text).toBe(start);
    expect(code, text).toBe(1);

    const { findings } = JSON.parse(readFileSync(file, "utf8"));
    const named: string[] = findings.map(({ kind, command }) => `${kind} ${command.split(" > ").at(-1)}`);
    expect(
      FAULTS.filter(([, , finding]) => !named.some((each) => each.startsWith(finding))),
      text,
    ).toEqual([]);
    const proposal = join(folder, "report-profile.yaml");
    const written = [text, storedBytes(file).toString(), readFileSync(proposal, "utf8")].join("\n");
    expect(written.match(/.{0,60}planted.{0,20}/gu)).toBeNull();

    expect(JSON.parse((await cli.tenure(`device replay ${file} --json`)).out).findings).toEqual(findings);
    expect(await cli.tenure(`device replay ${file} --profile ${proposal}`)).toMatchObject({
      code: 0,
      text: expect.stringContaining("no wrong prediction"),
    });
  });

  test("is undone after the server is killed", async () => {
    const plan = await cli.plan(`device test r1 --walk ${CONFIGS}`);
    await site.approve(plan);
    await eventually("the walk", async () => (await running(router)).includes("md5 planted-06") || undefined);
    await site.worker().kill();
    expect(await running(router)).not.toBe(start);
    await site.restart();
    const ended = await site.waitForPlan(plan.plan);
    expect(await running(router), ended.reason).toBe(start);
    expect(ended).toMatchObject({ state: "aborted", outcomes: [{ kind: "compensated" }] });
  });
});

const own = process.env["TENURE_WALK"];

if (own !== undefined)
  test("the folder of TENURE_WALK", { timeout: 3_600_000 }, async () => {
    const given = (name: string): string | undefined => (existsSync(join(own, name)) ? resolve(own, name) : undefined);
    const copy = writeProfileCopy(given("frr") ?? "profiles/frr", resolve(own, "frr-copy.json"));
    const repair = given("repair.yaml");
    const site = await startSite({ config: { profiles: [copy, repair ?? []].flat() } });
    onTestFinished(() => site.stop());
    const router = await startFrr(process.env["TENURE_WALK_RELEASE"] ?? "8.4", "r1", ALL_DAEMONS, PORTS);
    site.atEnd(() => router.stop());
    const first = given("start.cfg");
    if (first !== undefined) await router.vtysh(`configure\n${readFileSync(first, "utf8")}`);
    const cli = commandLine(site);
    await addLabRouter(cli, router, repair === undefined ? "frr-copy" : "frr-copy-r1");
    const start = await running(router);
    const { text } = await walk(site, cli, "r1", resolve(own, "configs"), resolve(own, "report.json"));
    writeFileSync(join(own, "output.txt"), text);
    expect(await running(router), text).toBe(start);
  });
