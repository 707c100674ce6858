/** A pending change that builds on another is not sent once that one is cancelled. */
import { afterAll, expect, test } from "vitest";
import { switchSite } from "../support/cli/switch-site.ts";

const { site, cli, added } = await switchSite();
afterAll(() => site.stop());

const PORT = "interface GigabitEthernet0/1\n switchport mode access";

async function pendingLoad(text) {
  const plan = await cli.plan("load sw* @ --policy per-device", text);
  await site.apply(plan);
  return plan;
}

test("a port does not move into a VLAN that its switch will not get, and an unrelated change is sent", async () => {
  await added("sw1", PORT);
  const late = await added("sw2", PORT);
  late.fault = () => undefined;
  const vlan = await pendingLoad("vlan 77");
  const label = await pendingLoad("interface GigabitEthernet0/1\n description printer");
  const move = await pendingLoad("interface GigabitEthernet0/1\n switchport access vlan 77");
  expect(await cli.ok(`plan cancel ${vlan.plan}`)).toContain(move.plan);
  late.fault = undefined;
  await site.drift(["sw2"]);
  await site.planWhen(label.plan, ({ change }) => change.status === "applied");
  await site.planWhen(move.plan, ({ change }) => change.status !== "pending" && change.status !== "applied");
  expect(await cli.ok("status")).toMatch(
    new RegExp(`refers to configuration of plan ${vlan.plan}|[Vv][Ll][Aa][Nn] 77`, "u"),
  );
  expect(await cli.ok("show sw2 --running")).not.toContain("access vlan 77");
});
