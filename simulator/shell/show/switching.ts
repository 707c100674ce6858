/**
 * VLANs, interfaces and channels. `show vlan`, `show vtp status` and the header of `show etherchannel summary` are shortened from
 * the recordings in networktocode/ntc-templates. The other layouts are unconfirmed.
 */
import type { Groups } from "../behaviours/behaviour.ts";
import { type Block, captures, has, lineOf, linesOf, valueOf } from "../config-lines.ts";
import { type Call, type ExecCommand, columns } from "../exec-command.ts";
import {
  addressesOf,
  carries,
  channelNumber,
  isBundled,
  isSwitched,
  isTrunk,
  isUp,
  membersOf,
  nameOf,
  shortName,
} from "../interfaces.ts";
import { type Reply, confirmed } from "../reply.ts";
import type { ShellDevice } from "../shell-device.ts";
import { vtpMode } from "../unlisted.ts";

const LEGACY_VLANS = new Map([
  [1002, "fddi-default"],
  [1003, "token-ring-default"],
  [1004, "fddinet-default"],
  [1005, "trnet-default"],
]);

export const SWITCHING_COMMANDS: readonly ExecCommand[] = [
  [/^show vlan( brief)?(?: id (\d+))?/u, showVlans],
  [/^vtp primary/u, becomePrimary],
  [/^show vtp status/u, showVtp],
  [/^show vtp password/u, showVtpPassword],
  [/^show interfaces(.*)/u, showInterfaces],
  [/^show ip interface brief/u, showAddresses],
  [/^show (?:etherchannel|port-channel)/u, showChannels],
];

function vlanIds({ running, platform }: ShellDevice): number[] {
  const configured = captures(running, /^vlan (\d+)$/u).map(([id]) => Number(id));
  return [...new Set([1, ...configured, ...(platform === "ios" ? LEGACY_VLANS.keys() : [])])].sort((a, b) => a - b);
}

function showVlans({ device }: Call, [brief, only]: Groups): string {
  const isIos = device.platform === "ios";
  const ids = vlanIds(device).filter((id) => only === undefined || id === Number(only));
  if (ids.length === 0) return `${isIos ? "VLAN id" : "% VLAN"} ${only ?? ""} not found in current VLAN database`;
  const widths = [isIos ? 4 : 5, 32, 9];
  const rows = [
    columns(widths, "VLAN", "Name", "Status", "Ports"),
    [...widths, 31].map((width) => "-".repeat(width)).join(" "),
  ];
  const ports = linesOf(device.running, "interface").filter(
    (port) => !has(port, "channel-group") && !(isIos && isTrunk(port)),
  );
  for (const id of ids) {
    const names = ports
      .filter((port) => carries(port, id) || has(port, `switchport voice vlan ${id}`))
      .map((port) => shortName(nameOf(port)));
    rows.push(columns(widths, id, ...nameAndStatus(device, id), names.splice(0, 3).join(", ")));
    while (names.length > 0) rows.push(columns(widths, "", "", "", names.splice(0, 3).join(", ")));
  }
  if (isIos && brief === undefined)
    rows.push(
      "\nVLAN Type  SAID       MTU   Parent RingNo BridgeNo Stp  BrdgMode Trans1 Trans2",
      "---- ----- ---------- ----- ------ ------ -------- ---- -------- ------ ------",
      ...ids.map((id) =>
        columns([4, 5, 10], id, "enet", 100_000 + id, "1500  -      -      -        -    -        0      0"),
      ),
    );
  return (isIos ? "\n" : "") + rows.join("\n");
}

function nameAndStatus({ running, platform }: ShellDevice, id: number): string[] {
  const legacy = LEGACY_VLANS.get(id);
  if (platform === "ios" && legacy !== undefined) return [legacy, "act/unsup"];
  const vlan = lineOf(running, `vlan ${id}`);
  const name = valueOf(vlan, "name") ?? (id === 1 ? "default" : `VLAN${String(id).padStart(4, "0")}`);
  if (has(vlan, "state suspend")) return [name, "suspended"];
  return [name, has(vlan, "shutdown") ? "act/lshut" : "active"];
}

function showVtp({ device }: Call): string {
  const { running } = device;
  return `VTP Version capable             : 1 to 3
VTP version running             : ${valueOf(running, "vtp version") ?? "1"}
VTP Domain Name                 : ${valueOf(running, "vtp domain") ?? ""}
VTP Pruning Mode                : ${has(running, "vtp pruning") ? "Enabled" : "Disabled"}
VTP Traps Generation            : Disabled
Device ID                       : 0200.0000.0001
Configuration last modified by 0.0.0.0 at 0-0-00 00:00:00

Feature VLAN:
--------------
VTP Operating Mode                : ${has(running, "vtp primary") ? "Primary " : ""}${vtpMode(running).replace(/^./u, (first) => first.toUpperCase())}
Maximum VLANs supported locally   : 1005
Number of existing VLANs          : ${vlanIds(device).length}
Configuration Revision            : 0`;
}

/** The role is stored as an unlisted line. The question is from a published transcript; the refusal is unconfirmed. */
function becomePrimary({ device: { running } }: Call): Reply {
  if (vtpMode(running) !== "server" || !has(running, "vtp version 3"))
    return "% Only a VTP version 3 server can become primary";
  const question = `This system is becoming primary server for feature vlan
No conflicting VTP3 devices found.
Do you want to continue? [confirm]`;
  return confirmed(question, () => {
    if (!has(running, "vtp primary")) running.lines.push({ text: "vtp primary", lines: [] });
    return "";
  });
}

function showVtpPassword({ device }: Call): string {
  const password = valueOf(device.running, "vtp password");
  return password === undefined ? "The VTP password is not configured." : `VTP Password: ${password}`;
}

function statusOf({ running, platform }: ShellDevice, port: Block): [link: string, protocol: string] {
  const state = isUp(running, port, platform) ? "up" : "down";
  return [has(port, "shutdown") ? "administratively down" : state, state];
}

function showInterfaces({ device }: Call, [name = ""]: Groups): string {
  const rows = linesOf(device.running, `interface${name}`).flatMap((port) => {
    const [link, protocol] = statusOf(device, port);
    const cause = { up: "connected", down: "notconnect" }[link] ?? "disabled";
    return [
      `${nameOf(port)} is ${link}, line protocol is ${protocol}${isSwitched(port) ? ` (${cause})` : ""}`,
      ...captures(port, /^description (.*)/u).map(([text = ""]) => `  Description: ${text}`),
      ...addressesOf(port)
        .slice(0, 1)
        .map(({ address, length }) => `  Internet address is ${address}/${length}`),
    ];
  });
  return rows.join("\n");
}

function showAddresses({ device }: Call): string {
  const widths = [22, 15, 10, 21];
  const rows = linesOf(device.running, "interface").map((port) =>
    columns(
      widths,
      nameOf(port),
      addressesOf(port)[0]?.address ?? "unassigned",
      "YES NVRAM",
      ...statusOf(device, port),
    ),
  );
  return [columns(widths, "Interface", "IP-Address", "OK? Method", "Status", "Protocol"), ...rows].join("\n");
}

function showChannels({ device }: Call): string {
  const head =
    device.platform === "ios"
      ? "Group  Port-channel  Protocol    Ports\n------+-------------+-----------+-----------------------------------------------"
      : "   Port-Channel       Protocol    Ports\n------------------ -------------- ------------------";
  const channels = device.running.lines.filter((line) => channelNumber(line) !== undefined);
  return [head, ...channels.map((channel) => channelRow(device, channel))].join("\n");
}

function channelRow({ running, platform }: ShellDevice, channel: Block): string {
  const members = membersOf(running, channel);
  const ports = members.map((port) => {
    const fault = has(port, "shutdown") ? "D" : "s";
    return `${shortName(nameOf(port))}(${isBundled(port, channel, platform) ? "P" : fault})`;
  });
  const mode = valueOf(members[0], "channel-group")?.split(" ")[2] ?? "on";
  const protocol = { on: "-", auto: "PAgP", desirable: "PAgP" }[mode] ?? "LACP";
  const number = channelNumber(channel) ?? "";
  const state = isUp(running, channel, platform) ? "U" : "D";
  if (platform === "eos") return columns([2, 18, 11], "", `Po${number}(${state})`, protocol, ...ports);
  return columns([6, 15, 9], number, `Po${number}(${isSwitched(channel) ? "S" : "R"}${state})`, protocol, ...ports);
}
