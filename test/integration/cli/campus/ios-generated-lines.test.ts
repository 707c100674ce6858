/** Commands after which IOS shows other lines than were typed. Each ticket is also reverted. */
import { describe, expect, test } from "vitest";
import { IOS, runTicket } from "../../../support/cli/campus.ts";
import { cliModel } from "../../../support/cli/dialects.ts";

const ios = await cliModel("cisco-ios-cli");
const PORT = "interface GigabitEthernet1/0/1";
const SVI = "interface Vlan10\n ip address 10.0.0.2 255.255.255.0";
const SCHEDULE = "ip sla schedule 1 life forever start-time now";
const PROBE = "ip sla 1\n icmp-echo 192.0.2.1";

describe.for(IOS)("on %s", (release) => {
  test.for([
    ["", "standby 0", "standby"],
    ["\n standby version 2", "standby", "standby 0"],
  ])("with %j, %s is stored as %s", async ([version, typed, stored]) => {
    const text = `interface Vlan10\n ${typed} ip 10.0.0.1\n ${typed} authentication md5 key-string word`;
    const { changes } = await runTicket(release, SVI + version, text);
    expect(changes).toContain(`+ interface Vlan10 > ${stored} ip 10.0.0.1`);
  });

  test("a new HSRP version does not remove group 0", async () => {
    const { commands, revert } = await runTicket(release, `${SVI}\n standby ip 10.0.0.1`, `${SVI}\n standby version 2`);
    expect([...commands, ...revert].join()).not.toContain(" ip");
  });

  test("a probe is created with its settings", async () => {
    const { commands } = await runTicket(release, PORT, `${PROBE}\n  frequency 10\n${SCHEDULE}`);
    expect(commands.join("\n")).toBe(`${PROBE}\n frequency 10\nexit\n${SCHEDULE}`);
  });

  test("a running probe is stopped for a new setting", async () => {
    const { commands } = await runTicket(release, `${PROBE}\n${SCHEDULE}`, "ip sla 1\n frequency 10");
    expect(commands).toEqual(["no ip sla schedule 1", "ip sla 1", " frequency 10", "exit", SCHEDULE]);
  });

  test("the first auto qos is refused", async () => {
    await expect(runTicket(release, PORT, `${PORT}\n auto qos voip cisco-phone`)).rejects.toThrow(
      "enter it on one port",
    );
  });
});

test.for([
  ["route-map M permit 10", "match ip address 10", "match ip address prefix-list P"],
  ["route-map M permit 10", "match ip address prefix-list P", "match ip address 10"],
])("in %s, %s rules out %s", ([block, present, added]) => {
  const { diagnostics } = ios.plan(`${block}\n ${present}`, `${block}\n ${present}\n ${added}`);
  expect(diagnostics[0].message).toContain(`conflicts with "${block} > ${present}"`);
});

test("one warning names all VLANs that spread", () => {
  const { warnings } = ios.plan("vtp mode server\nvlan 10", "vtp mode server\nvlan 20\n name voice").value;
  expect(warnings).toEqual([expect.stringMatching(/^removing "vlan 10", setting "vlan 20": this switch is a VTP/u)]);
});

test("access-session does not convert a switch with authentication lines", () => {
  const legacy = `${PORT}\n authentication port-control auto`;
  expect(ios.plan(legacy, `${legacy}\n access-session closed`).diagnostics[0].message).toContain("would convert");
});

test("a SPAN port leaves one side before it joins the other", async () => {
  const span = (from, to, no = "") =>
    `${no}monitor session 1 source interface Gi1/0/${from}\n${no}monitor session 1 destination interface Gi1/0/${to}`;
  const config = `${PORT}\ninterface GigabitEthernet1/0/2\n${span(1, 2)}`;
  const { changes } = await runTicket("ios-xe-17", config, `${span(1, 2, "no ")}\n${span(2, 1)}`);
  expect(changes).toHaveLength(4);
});
