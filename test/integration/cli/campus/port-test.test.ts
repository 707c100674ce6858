/** The pure parts of a device test on a spare port. */
import { expect, test } from "vitest";
import { networkOf } from "../../../../plan/cli/roles/network.ts";
import { ticketsOf, ticketsText } from "../../../../plan/device-test/port-tickets.ts";
import { changeProblem, findPort, portProblem } from "../../../../plan/device-test/spare-port.ts";
import { startingConfig } from "../../../../simulator/shell/starting-config.ts";
import { EOS, IOS, runTicket } from "../../../support/cli/campus.ts";
import { cliModel } from "../../../support/cli/dialects.ts";
import { scriptedShell } from "../../../support/cli/scripted-shell.ts";

const ios = await cliModel("cisco-ios-cli");
const eos = await cliModel("arista-eos-cli");
const networkIn = ({ profile, read }, config) => networkOf(profile.roles, read(config));

test.for([...IOS, ...EOS])("every port ticket changes a line on %s", async (release) => {
  const model = IOS.includes(release) ? ios : eos;
  const network = networkIn(model, startingConfig(release));
  const tickets = ticketsOf(model.profile);
  const text = ticketsText(network, findPort(network, model === ios ? "Gi1/0/8" : "et8"), tickets);
  const { changes } = await runTicket(release, startingConfig(release), text);
  const lines = changes.map((change) => change.split(" > ")[1]);
  expect(tickets.filter(({ shows }) => !lines.some((line) => line.match(shows)))).toEqual([]);
});

test("tickets use only VLANs that exist and are new to the port", () => {
  const network = networkIn(eos, "vlan 1\nvlan 30\nvlan 40\ninterface Ethernet1\n switchport access vlan 30");
  const text = ticketsText(network, findPort(network, "Et1"), ticketsOf(eos.profile));
  expect(text.match(/\w+ vlan .*/gu)).toEqual(["access vlan 40", "native vlan 40"]);
});

test("an ambiguous name finds no port", () => {
  const network = networkIn(ios, "interface TwoGigabitEthernet1/1\ninterface TwentyFiveGigE1/1");
  expect(findPort(network, "Tw1/1")).toBeUndefined();
});

test("a test stays within a shut-down port that has no part in management", () => {
  const { ports } = networkIn(eos, "interface Ethernet1\n description MGMT\n shutdown\ninterface Ethernet2");
  const shut = ports.get("Ethernet1");
  const path = "/tenure-cli:hostname";
  expect(portProblem(shut, [])).toContain("management port");
  expect(changeProblem(shut, [{ path, impact: "management-path" }])).toContain("management path");
  expect(changeProblem(shut, [{ path, impact: "ordinary" }])).toContain(`also change ${path}`);
  expect(changeProblem(ports.get("Ethernet2"), [])).toContain("would enable it");
});

test("the text of a failed exchange is not traced as the reply to a later command", async () => {
  const events = [];
  const options = { trace: (event) => events.push(event), timeouts: { requestMs: 1 } };
  const shell = scriptedShell(ios.profile, (line) => `${line}\nweak: hunter2\n`, options);
  const secrets = ["hunter2"];
  await expect(shell.run("key hunter2", { secrets })).rejects.toThrow("sw");
  await expect(shell.run("end")).rejects.toThrow("sw");
  expect(events).toEqual([
    { kind: "sent", text: "key hunter2", secrets },
    { kind: "received", text: "weak: hunter2\n", secrets },
  ]);
});
