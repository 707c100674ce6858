/**
 * Logging, DNS, SNMP, AAA and terminal lines. Sources: each command's entry in the manuals that the command tables name.
 * The printed spellings are unconfirmed.
 */
import { has, removeLines } from "../config-lines.ts";
import { derive } from "../store.ts";
import { type Behaviour, INVALID } from "./behaviour.ts";

const LOGIN = /^(?:no )?login(?: local)?$/u;
const LEVELS = "emergencies alerts critical errors warnings notifications informational debugging".split(" ");

const ONE_SERVER_A_LINE: Behaviour = {
  when: /^((?:no )?ip name-server(?: vrf \S+)?) ([\da-f.:]+(?: [\da-f.:]+)+)$/iu,
  instead: (edit, [start = "", servers = ""]) => {
    for (const server of servers.split(" ")) derive(edit, `${start} ${server}`);
  },
};

export const SYSTEM: readonly Behaviour[] = [
  { on: "ios-xe-17", when: /(?<=^(?:no )?)snmp-server(?= ifindex persist$)/u, respell: "snmp ifmib" },
  {
    on: "ios",
    when: /^(?:no|vtp|cdp) | auto$/u,
    after: ({ block, line, printedDefaults }) => {
      const text = line.replace(/^no (speed|duplex).*/u, "$1 auto");
      if (printedDefaults.has(text)) block.lines.push({ text, lines: [] });
    },
  },
  { on: "ios", when: /^((?:no )?logging) (?=\d)/u, respell: "$1 host " },
  // A transcript of a CSR in ansible/ansible, "Improve ios_logging log host deletion". Other releases are unconfirmed.
  {
    on: "ios-xe-17",
    when: /^no (logging host \S+)$/u,
    after: ({ block }, [host = ""]) => removeLines(block, host),
  },
  {
    when: /(?<=^logging (?:trap|console|monitor|buffered(?: \d+)?) )([0-7])$/u,
    respell: (_, [level]) => LEVELS[Number(level)] ?? "",
  },
  // For EOS: the issues 198 and 2169 of aristanetworks/avd.
  { when: /(?<=^logging buffered \d+) debugging/u, respell: "" },
  { on: "eos", when: /(?<=^(?:no )?(?:logging|ntp (?:server|local-interface))) vrf default(?= )/u, respell: "" },
  { on: "ios", when: /(?<=^logging host .*) transport udp(?: port 514)?(?! port)(?= |$)/u, respell: "" },
  { on: "ios-15", when: /(?<=^(?:no )?ip domain) /u, respell: "-" },
  { on: "ios-xe-17", when: /(?<=^(?:no )?ip domain)-/u, respell: " " },
  { on: "eos", when: /(?<=^(?:no )?)ip domain-name/u, respell: "dns domain" },
  { on: "eos", when: /^(?:no )?ip name-server (?!vrf)/u, respell: "$&vrf default " },
  { ...ONE_SERVER_A_LINE, on: "ios-15" },
  { ...ONE_SERVER_A_LINE, on: "eos" },
  { when: /^(?!.* r[ow](?: |$))snmp-server community \S+(?: view \S+)?/iu, respell: "$& ro" },
  { when: /(?<=^(?:no )?snmp-server host \S+(?: vrf \S+)?) traps(?= )/u, respell: "" },
  { on: "ios", when: /^clock timezone \S+ \S+$/u, respell: "$& 0" },
  {
    on: "ios",
    when: /^(?:aaa (?!new-model)|login authentication)/u,
    refuse: ({ root }) => !has(root, "aaa new-model") && INVALID,
  },
  // Cisco document 200173, on "login local" with AAA: AAA removes that line, and without AAA a vty has "login".
  {
    when: /^aaa new-model/u,
    after: (edit) => {
      if (edit.isNew) derive(edit, "aaa session-id common");
      for (const terminal of edit.root.lines.filter(({ text }) => text.startsWith("line ")))
        terminal.lines = terminal.lines.filter(({ text }) => !LOGIN.test(text));
    },
  },
  // The question: vswitch (see switching.ts), on 15.2(7)E0a.
  {
    when: /^no aaa new-model/u,
    ask: ({ root }) =>
      has(root, "aaa new-model") &&
      "Changing configuration back to no aaa new-model is not supported.\nContinue?[confirm]",
    after: (edit) => {
      derive(edit, "no aaa session-id");
      for (const { lines } of edit.root.lines.filter(({ text }) => text.startsWith("line vty ")))
        if (!lines.some(({ text }) => LOGIN.test(text))) lines.push({ text: "login", lines: [] });
    },
  },
  {
    on: "ios",
    when: /^tacacs-server host /u,
    after: ({ say, line }) =>
      say(` Warning: The cli will be deprecated soon\n '${line}'\n Please move to 'tacacs server <name>' CLI`),
  },
  { mode: /^radius-server$/u, when: /^address \S+ \S+$/u, respell: "$& auth-port 1645 acct-port 1646" },
  { when: /^line console/u, respell: "line con" },
  { when: /^no line (?:con|aux|vty [0-4]\b)/u, refuse: () => "% Can't delete last 5 VTY lines" },
  { when: /^exec-timeout \d+$/u, respell: "$& 0" },
  { when: /^no exec-timeout.*/u, respell: ({ isDefault }) => (isDefault ? "exec-timeout 10 0" : "exec-timeout 0 0") },
  { when: /(?<=^transport \w+ )ssh telnet/u, respell: "telnet ssh" },
];
