/** A plan that leaves configuration without the object that it names is refused until the request states that. */
import { afterAll, expect, test } from "vitest";
import { switchSite } from "../support/cli/switch-site.ts";

const { site, cli, added } = await switchSite();
afterAll(() => site.stop());

const PORT = "interface GigabitEthernet0/1\n switchport mode access";
const IN_USE = `vlan 40\n${PORT}\n switchport access vlan 40`;
const APPLIED = /^applied/u;

test("a VLAN in use is deleted only with a statement, or together with its use", async () => {
  await added("used", IN_USE);
  for (const line of ["delete used vlan 40", "load used @", "load used @ --no-check --expect-loss VLAN-4"])
    expect(await cli.tenure(line, "no vlan 40"), line).toMatchObject({
      code: 1,
      text: expect.stringMatching(/used: VLAN 40 is removed, but is still used by .* --expect-loss VLAN-40$/mu),
    });
  await cli.plan("load used @", `no vlan 40\n${PORT}\n no switchport access vlan`);
  expect(await cli.apply("load used @ --expect-loss VLAN-40", "no vlan 40")).toMatch(APPLIED);
  expect(await cli.apply("load used @", "vlan 50"), "an earlier break").toMatch(APPLIED);
});

test("a revert and a restore need no statement", async () => {
  await added("back", `${PORT}\n switchport access vlan 40`);
  const created = await cli.plan("load back @", "vlan 40");
  await site.apply(created);
  expect(await cli.ok("device restore back --version 1")).toContain("is still used by");
  expect(await cli.apply(`plan revert ${created.plan}`)).toMatch(APPLIED);
});

test("a device that is down at planning needs the statement for its desired configuration", async () => {
  await added("up", `vlan 40\n${PORT}`);
  await (await added("down", IN_USE)).stop();
  const line = "delete up,down vlan 40 --policy per-device";
  expect(await cli.tenure(line)).toMatchObject({
    code: 1,
    text: expect.stringMatching(/down: VLAN 40 is removed, but is still used by .* --expect-loss VLAN-40$/mu),
  });
  expect((await cli.tenure(`${line} --expect-loss VLAN-40`)).text).toContain("Expected loss: VLAN-40.");
});

test("a port in use is deleted only with the statement for that port", async () => {
  await added("source", "interface Loopback5\n description NTP\nntp source Loopback5");
  expect(await cli.tenure("load source @", "no interface Loopback5")).toMatchObject({
    code: 1,
    text: expect.stringMatching(/interface Loopback5 is removed, but is still used .* --expect-loss Loopback5$/mu),
  });
  await cli.plan("load source @ --expect-loss source:Loopback5", "no interface Loopback5");
});

test("a VTP server with a trunk deletes a VLAN only with a statement", async () => {
  await added("vtp", "vlan 40\ninterface GigabitEthernet0/1\n switchport mode trunk");
  expect(await cli.tenure("load vtp @", "no vlan 40")).toMatchObject({
    code: 1,
    text: expect.stringMatching(/VTP domain.* --expect-loss VLAN-40$/mu),
  });
  expect(await cli.apply("load vtp @ --expect-loss VLAN-40", "no vlan 40")).toMatch(APPLIED);
});
