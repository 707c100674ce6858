/** What IOS and EOS print beside their running configuration, on a scripted terminal. */
import { expect, test } from "vitest";
import { readRunning } from "../../../../providers/cli/read-running.ts";
import { cliWriter, mechanismOf } from "../../../../providers/cli/write/cli-writer.ts";
import { sendCommand } from "../../../../providers/cli/write/send-command.ts";
import { cliModel } from "../../../support/cli/dialects.ts";
import { settingsOf } from "../../../support/cli/frr-goals.ts";
import { scriptedShell } from "../../../support/cli/scripted-shell.ts";
import { typedDevice } from "../../../support/cli/typed-device.ts";

const ios = await cliModel("cisco-ios-cli");
const INVALID = "% Invalid input detected at '^' marker.";
const DENIED = "Command authorization failed.";
const VTP = {
  "show vtp status":
    "Feature VLAN:\nVTP Operating Mode : Primary Server\nFeature MST:\nVTP Operating Mode : Transparent",
  "show vlan brief": `VLAN Name          Status    Ports
1    default       active    Gi0/1, Gi0/2
                             Gi0/3
10   not active    active    Gi0/4
20   VLAN0020      suspended
30   VLAN0031      act/lshut
1002 fddi-default  act/unsup
2000 wide          active`,
};

function terminal(profile, outputs, options) {
  const log = [];
  const answer = (line) => {
    log.push(line);
    const output = outputs[line] ?? INVALID;
    return `${line}\n${output}${output.endsWith("[confirm]") ? "" : "\nsw#"}`;
  };
  return { log, shell: scriptedShell(profile, answer, options) };
}

async function read(config, outputs, options) {
  const basic = { "show running-config": `${config}\nend`, "show privilege": "Current privilege level is 15" };
  const { shell, log } = terminal(ios.profile, { ...basic, ...outputs }, options);
  const { tree } = (await readRunning(shell, shell.rules, ios.schema)).parse();
  return { lines: settingsOf(ios.print(tree)), extra: log.filter((line) => !(line in basic)) };
}

const linesOf = (config) => settingsOf(ios.print(ios.read(config)));

test("a VTP server's VLANs are lines, without the defaults", async () => {
  const vlans = "vlan 10\n name not active\nvlan 20\n state suspend\nvlan 30\n name VLAN0031\n shutdown";
  const { lines } = await read("vlan 2000\n name wide", VTP);
  expect(lines).toEqual(linesOf(`vtp mode server\n${vlans}\nvlan 2000\n name wide`));
});

test.for([
  ["a transparent switch", "vtp mode transparent", VTP, []],
  ["a router", "hostname r", {}, ["show vtp status"]],
  ["a router with VTP", "hostname r", { ...VTP, "show vlan brief": INVALID }, Object.keys(VTP)],
])("%s gets no further lines", async ([, config, outputs, extra]) => {
  expect(await read(config, outputs)).toEqual({ lines: linesOf(config), extra });
});

test("a VLAN's status may be on the row after its long name, but must be known", async () => {
  const name = "printers-of-the-second-floor-east-wing";
  const withStatus = (status) => ({ ...VTP, "show vlan brief": `VLAN Name Status\n40   ${name}\n      ${status}` });
  const vlan = `vtp mode server\nvlan 40\n name ${name}`;
  expect((await read("", withStatus("active    Gi0/1"))).lines).toEqual(linesOf(vlan));
  expect((await read("", withStatus("sus/lshut"))).lines).toEqual(linesOf(`${vlan}\n state suspend\n shutdown`));
  await expect(read("", withStatus("pending"))).rejects.toThrow("not read whole");
});

test.for([DENIED, `${DENIED}\n${INVALID}`, "", "busy"])("the answer %j does not mean no VLANs", async (answer) => {
  const outputs = { ...VTP, "show vlan brief": answer };
  await expect(read("hostname r", outputs)).rejects.toThrow('not read whole: "show vlan brief" printed');
  expect((await read("hostname r", outputs, { skippedReads: ["vlans"] })).extra).toEqual([]);
});

test("an SNMPv3 user is a line whose passwords cannot be sent back", async () => {
  const user = "snmp-server user nms OPS v3 auth sha ? priv aes 128 ? access 7";
  const config = "snmp-server group OPS v3 priv\nsnmp-server user old OPS v2c";
  const { lines } = await read(config, {
    "show snmp user": `User name: nms\nstorage-type: nonvolatile\t active\taccess-list: 7
Authentication Protocol: SHA\nPrivacy Protocol: AES128\nGroup-name: OPS\n\nUser name: old\nGroup-name: OPS`,
  });
  expect(lines).toEqual(linesOf(`${config}\n${user}`));
  expect(ios.plan(config, `${config}\n${user}`).kind).toBe("error");
});

test.for([
  ["hostname a", []],
  ["hostname a\nvlan 30", ["+ vlan 30"]],
  ["hostname a\nno vlan 20", ["- vlan 20"]],
  ["hostname a\nvtp mode server\nvlan 10\n name staff", ["- vlan 20"]],
])("a replacement by %j deletes only VLANs that the text knows of", ([text, changes]) => {
  const device = typedDevice(ios, "hostname a\nvtp mode server\nvlan 10\n name staff\nvlan 20");
  expect(device.load(text, ["/"])).toEqual(changes);
});

test.for([
  [
    "%Warning: portfast should only be enabled on\n a host port\n\n%Portfast has been configured on Gi0/1\n but",
    "accepted",
  ],
  ["% Voice VLAN does not exist. Creating vlan 9", "accepted"],
  ["Warning: Changing STP mode can disrupt the traffic\nRecommend to change STP mode only", "accepted"],
  ["class map VOICE not configured", "refused"],
  ["%Warning: something new", "unknown"],
  ["Bad mask /24 for address 192.0.2.0", "refused"],
])("the IOS output %j counts as %s", async ([output, kind]) => {
  const { shell } = terminal(ios.profile, { line: output });
  expect((await sendCommand(shell, { text: "line", shown: "line", changes: [] }, [""])).kind).toBe(kind);
});

test("IOS saves over the NVRAM of another release", async () => {
  const { shell } = terminal(ios.profile, {
    "show archive": "Archive feature not enabled",
    "write memory": "Overwrite the previous NVRAM configuration?[confirm]",
    "": "[OK]",
  });
  const writer = cliWriter(shell, ios.profile, await mechanismOf(shell, shell.rules));
  expect(await writer.saving.save()).toEqual({ warnings: [] });
});

const TABLE = "show configuration sessions";
const DETAILS = `${TABLE} detail | json`;
const HEAD = "Maximum number of pending sessions: 5\n";

test.for([
  [TABLE, `${HEAD}  other pendingCommitTimer`],
  [TABLE, `${HEAD}Session with pending commit timer: other\n  other committed`],
  [DETAILS, '{"sessions":{"other":{"state":"pendingCommitTimer"}}}'],
  [DETAILS, '{"sessions":{"other":{"state":"committed"}},"commitTimerSessionName":"other"}'],
])("another user's EOS timer is seen in %s: %j", async ([command, output]) => {
  const { shell } = terminal({ shell: { write: "eos-session" } }, { [command]: output });
  await expect((await mechanismOf(shell, shell.rules)).requireIdle()).rejects.toThrow("session other");
});

const TIMERS = "show archive config rollback timer";
const timerOf = (start, user = "tenure") => [
  `Time configured(or reconfigured): ${start}`,
  "Timer value: 10 min",
  `User: ${user}`,
];

test.for([
  ["23:50:48 CET Sat Feb 21 2009", "tenure", true],
  ["04:35:48 NPT Sun Feb 22 2009", "tenure", true],
  ["23:50:48 CET Sat Feb 21 2009", "alice", false],
  ["22:53:48 UTC Sat Feb 21 2009", "tenure", false],
  ["22:50:48 UTC Mon Feb 23 2009", "tenure", false],
])("an IOS timer shown as started at %s by %s is the plan's own: %s", async ([start, user, isOwn]) => {
  const { shell, log } = terminal(ios.profile, {
    "show archive": "The next archive file will be named flash:backup-0",
    "configure confirm": "",
    get [TIMERS]() {
      return log.includes("configure confirm")
        ? "%No Rollback Confirmed Change pending"
        : timerOf(start, user).join("\n");
    },
  });
  const { confirmedCommit } = await mechanismOf(shell, shell.rules);
  const confirmed = confirmedCommit.confirm(timerOf("22:50:48 UTC Sat Feb 21 2009").join("; "));
  if (isOwn) expect(await confirmed).toMatchObject({ kind: "done" });
  else await expect(confirmed).rejects.toThrow("not known to be that of this plan");
});
