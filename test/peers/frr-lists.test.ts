/** Replaced lists on a real router whose peer uses them, and a daemon that stops during a change. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { runningText } from "../support/cli/frr-goals.ts";
import { FRR_RELEASES, startFrr } from "../support/cli/frr-releases.ts";
import { commandLine, lacksRouters, summary } from "../support/cli/lab.ts";
import { FRR_LISTS, entriesIn, numberedText, replacement } from "../support/cli/replaced-lists.ts";
import { startSite } from "../support/pipeline-site.ts";

const RELEASES = process.env["TENURE_TEST_LONG"] === undefined ? FRR_RELEASES.slice(0, 1) : FRR_RELEASES;
const OLD = [1, 2, 3];
const LISTS = FRR_LISTS.map((kind) =>
  numberedText(
    kind,
    OLD.map((id) => ({ seq: id * 5, rule: kind.rule(id) })),
  ),
);
const CONFIG = `configure
${LISTS.join("")}route-map IN permit 10
 match ip address prefix-list L
 match as-path L
route-map IN permit 20
 match ip address L
 match community L
router bgp 64500
 neighbor 192.0.2.2 remote-as 64501
 address-family ipv4 unicast
  neighbor 192.0.2.2 route-map IN in
router ospf
 auto-cost reference-bandwidth 1000
interface lo
 ip address 10.9.0.1/32
end`;

describe.skipIf(lacksRouters).each(RELEASES)("FRR %s", { timeout: 180_000 }, (release) => {
  let site, cli, router;

  beforeAll(async () => {
    site = await startSite({ skipsPauses: true });
    cli = commandLine(site);
    router = await startFrr(release, "r1");
    site.atEnd(() => router.stop());
    await router.vtysh(CONFIG);
    await cli.add("r1", router.port, router.login);
  });
  afterAll(() => site.stop());

  /** Returns the commands that add or remove an entry. */
  async function replaceAll(ids: readonly number[]): Promise<readonly string[]> {
    const plan = await cli.plan(
      "load r1 @ --no-check",
      FRR_LISTS.map((kind) => replacement(kind, ids.map(kind.rule))).join(""),
    );
    const { commands } = (await site.section(plan, "r1")).cli;
    expect(commands.join("\n")).not.toContain("shutdown");
    expect(summary(await site.apply(plan))).toBe("applied: r1 applied.");
    const rows = (await runningText(router)).split("\n");
    for (const { list, rule } of FRR_LISTS) {
      const entries = entriesIn(rows.filter((row) => row.startsWith(`${list} `)).join("\n"));
      expect(entries.map((each) => each.rule)).toEqual(ids.map(rule));
    }
    return commands.filter((each) => each.includes(" seq "));
  }

  test("one new entry in a replaced list is one command", async () => {
    expect((await replaceAll([1, 8, 2, 3])).toSorted()).toEqual(
      FRR_LISTS.map(({ list, rule }) => `${list} seq 7 ${rule(8)}`).toSorted(),
    );
  });

  test("a replaced list ends in the requested order when entries are moved, removed and added", async () => {
    await replaceAll([3, 1, 9, 2]);
    await cli.ok("drift r1");
  });

  test("the other daemons are restored when one stops during a change, and that one when it runs again", async () => {
    const before = await runningText(router);
    const routes = Array.from({ length: 60 }, (_, at) => `ip route 10.8.${String(at)}.0/24 blackhole`);
    const text = ["no router ospf", "interface lo\n no ip address 10.9.0.1/32", ...routes].join("\n");
    const plan = await cli.plan("load r1 @ --no-check --allow-management-path", text);
    // The paused daemon holds the write after its first commands.
    const crash = router.run(
      "sh",
      "-c",
      `for n in $(seq 2500); do ip route | grep -q 10.8.0 && break; sleep 0.01; done
      kill -STOP $(cat /run/frr/staticd.pid); kill -KILL $(cat /run/frr/ospfd.pid); kill -CONT $(cat /run/frr/staticd.pid)`,
    );
    await site.approve(plan);
    await crash;
    const { outcomes } = await site.planWhen(plan.plan, ({ state }) => state !== "applying");
    expect(outcomes[0]).toMatchObject({
      kind: "unknown",
      message: expect.stringMatching(/^ospfd stopped during the change.*Not restored: .*router ospf.*Start ospfd/u),
    });
    expect(await runningText(router)).toBe(before.replace(/router ospf\n[^!]*!\n/u, ""));
    await router.run("sh", "-c", "ospfd -d -P 0 </dev/null >/dev/null 2>&1");
    await cli.ok("device resolve r1");
    expect(await runningText(router)).toBe(before);
  });
});
