/**
 * The configuration, its saving, users and ACLs. `show users` of EOS is recorded on 4.36.1F.
 * `show users` and `show snmp user` of IOS follow the recordings in networktocode/ntc-templates and CiscoTestAutomation/genieparser.
 * Published lab transcripts have the two questions of a save. The other layouts are unconfirmed.
 */
import { isAcl, isRemark, listedEntries } from "../access-lists.ts";
import type { Groups } from "../behaviours/behaviour.ts";
import { ENGINE_ID } from "../behaviours/secrets.ts";
import { type Block, captures, lastWord, linesOf } from "../config-lines.ts";
import { type Call, type ExecCommand, columns } from "../exec-command.ts";
import { clockText } from "../ios-rollback.ts";
import { type Reply, confirmed } from "../reply.ts";

const VERSIONS = {
  "ios-15":
    "Cisco IOS Software, C3750E Software (C3750E-UNIVERSALK9-M), Version 15.2(4)E10, simulated\nModel number : WS-C3750X-48P",
  "ios-xe-17":
    "Cisco IOS XE Software, Version 17.09.04\nCisco IOS Software [Cupertino], Catalyst L3 Switch Software (CAT9K_IOSXE), Version 17.9.4, simulated\nModel Number : C9300-48P",
  "eos-4.28": "Arista vEOS, simulated\nSoftware image version: 4.28.3M",
  "eos-4.35": "Arista vEOS, simulated\nSoftware image version: 4.35.0F",
};
const OVERWRITE_QUESTION = `Warning: Attempting to overwrite an NVRAM configuration previously written
by a different version of the system image.
Overwrite the previous NVRAM configuration?[confirm]`;

export const SYSTEM_COMMANDS: readonly ExecCommand[] = [
  [/^show version/u, ({ device }) => VERSIONS[device.model.release]],
  [/^show clock/u, () => clockText(new Date())],
  [/^show running-config(?: (.+))?/u, showRunning],
  [/^show startup-config/u, showStartup],
  [/^show users/u, showUsers],
  [/^show tcp/u, showConnection],
  [/^show snmp user/u, showSnmpUsers],
  [/^show (\w+ )?access-lists(?: (\S+))?/u, showAccessLists],
  [/^write/u, save],
  [
    /^copy/u,
    (call) =>
      call.device.platform === "eos"
        ? save(call)
        : { text: "Destination filename [startup-config]? ", answer: () => save(call) },
  ],
  // No BGP session runs, so a reset has no effect.
  [/^(?:clear|terminal)/u, () => ""],
];

function showRunning({ device }: Call, [header]: Groups): string {
  const text = device.text(
    header === undefined ? device.running : { text: "", lines: linesOf(device.running, header) },
  );
  if (device.platform === "eos") return `! Command: show running-config\n!\n${text}end`;
  const change = `! Last configuration change at ${clockText(new Date())}`;
  return `Building configuration...\n\nCurrent configuration : ${text.length} bytes\n!\n${change}\n!\n${text}end`;
}

function showStartup({ device: { platform, startup } }: Call): string {
  const head = platform === "ios" ? `Using ${startup.length} out of 2097152 bytes` : "! Command: show startup-config";
  return `${head}\n!\n${startup}end`;
}

function save({ device }: Call): Reply {
  const isIos = device.platform === "ios";
  return confirmed(isIos && device.savedByOtherRelease ? OVERWRITE_QUESTION : undefined, () => {
    device.save();
    return isIos ? "Building configuration...\n[OK]" : "Copy completed successfully.";
  });
}

function showUsers({ device, user }: Call): string {
  const { client } = device.management;
  if (device.platform === "eos")
    return `   Line     User          Host(s) Idle     Location
-- -------- ------------- ------- -------- -------------
*  1 vty 4  ${user.padEnd(13)} idle    0:00:00  ${client}`;
  return `    Line       User       Host(s)              Idle       Location
*  1 vty 0     ${user.slice(0, 10).padEnd(10)} idle                 00:00:00 ${client}

  Interface    User               Mode         Idle     Peer Address
`;
}

function showConnection({ device: { management } }: Call): string {
  const widths = [9, 27, 27];
  const row = columns(widths, "05A1B2C4", `${management.address}.22`, `${management.client}.50000`, "ESTAB");
  return `${columns(widths, "TCB", "Local Address", "Foreign Address", "(state)")}\n${row}`;
}

function showSnmpUsers({ device }: Call): string {
  const users = captures(device.running, /^snmp-server user (\S+) (\S+) v3(.*)/u).map(
    ([name = "", group = "", rest = ""]) => {
      const auth = / auth (\S+)/u.exec(rest)?.[1]?.toUpperCase() ?? "None";
      const privacy = / priv (aes \d{3}\b|\S+)/u.exec(rest)?.[1]?.replace(" ", "").toUpperCase() ?? "None";
      const acl = / access (\S+)$/u.exec(rest)?.[1];
      if (device.platform === "eos")
        return `
User name      : ${name}
Security model : v3
Engine ID      : ${ENGINE_ID}
Authentication : ${auth}
Privacy        : ${privacy}
Group          : ${group}`;
      return `
User name: ${name}
Engine ID: ${ENGINE_ID}
storage-type: nonvolatile\t active${acl === undefined ? "" : `\taccess-list: ${acl}`}
Authentication Protocol: ${auth}
Privacy Protocol: ${privacy}
Group-name: ${group}`;
    },
  );
  return users.join("\n");
}

function showAccessLists({ device }: Call, [family = "", name]: Groups): string {
  return device
    .linesOf(family)
    .filter((line) => isAcl(line) && (name === undefined || lastWord(line.text) === name))
    .flatMap(device.platform === "ios" ? iosList : eosList)
    .join("\n");
}

function iosList(acl: Block): string[] {
  const name = lastWord(acl.text);
  const entries = listedEntries(acl).filter(({ rule }) => !isRemark(rule));
  if (acl.text.startsWith("ipv6"))
    return [`IPv6 access list ${name}`, ...entries.map(({ number, rule }) => `    ${rule} sequence ${number}`)];
  const rows = entries.map(({ number, rule }) => `    ${number} ${rule}`);
  if (acl.text.includes(" extended ")) return [`Extended IP access list ${name}`, ...rows];
  const standard = rows.map((row) => row.replace("deny ", "deny   ").replace(/(?<=\.\d+) (?=\d)/u, ", wildcard bits "));
  return [`Standard IP access list ${name}`, ...standard];
}

function eosList({ text, lines }: Block): string[] {
  const kind = (text.includes(" standard ") ? "Standard " : "") + (text.startsWith("ipv6") ? "IPV6" : "IP");
  return [`${kind} Access List ${lastWord(text)}`, ...lines.map((line) => `        ${line.text}`), ""];
}
