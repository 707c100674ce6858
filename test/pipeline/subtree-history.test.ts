/** `tenure history DEVICE PATH` for a node that has nodes below it. */
import { afterAll, expect, test } from "vitest";
import { switchSite } from "../support/cli/switch-site.ts";
import { interfaceXml } from "../support/pipeline-site.ts";

const { site, cli, added } = await switchSite();
afterAll(() => site.stop());

/** The path and value of each row. */
async function historyOf(words: string) {
  const [header, ...rows] = (await cli.ok(`history ${words}`)).trimEnd().split("\n");
  const cells = (row) => row.slice(header.indexOf("PATH"), header.indexOf("SET BY"));
  return rows.map((row) => cells(row).trim().replaceAll(/ +/gu, " "));
}

test("a port's history has the changes of its lines, also of deleted ones, and of no other port", async () => {
  await added(
    "sw1",
    "interface GigabitEthernet0/1\n description old\ninterface GigabitEthernet0/10\n description other",
  );
  await cli.apply("load sw1 @", "interface GigabitEthernet0/1\n description new");
  await cli.apply("load sw1 @", "interface GigabitEthernet0/10\n description another");
  await cli.apply("load sw1 @", "interface GigabitEthernet0/1\n no description");
  expect(await historyOf("sw1 interface GigabitEthernet0/1")).toEqual([
    "interface GigabitEthernet0/1 description deleted",
    "interface GigabitEthernet0/1 description new",
    "interface GigabitEthernet0/1 present",
    "interface GigabitEthernet0/1 description old",
  ]);
  expect(JSON.parse(await cli.ok("history sw1 interface GigabitEthernet0/1 --json"))).toHaveLength(1);
  expect(await cli.ok("history sw1 interface GigabitEthernet0/1 description")).not.toContain("PATH");
});

test("a container has the history of its nodes, also after they are deleted", async () => {
  await site.imported(["r1"], { initialConfigXml: interfaceXml("eth0", "<type>ethernet</type><mtu>1500</mtu>") });
  await cli.apply("set r1 interfaces interface eth0 mtu 9000");
  await cli.apply("delete r1 interfaces interface eth0");
  for (const path of ["interfaces", "interfaces interface eth0"])
    expect((await historyOf(`r1 ${path}`)).filter((row) => row.includes("mtu"))).toEqual([
      "interfaces interface eth0 mtu deleted",
      "interfaces interface eth0 mtu 9000",
      "interfaces interface eth0 mtu 1500",
    ]);
});
