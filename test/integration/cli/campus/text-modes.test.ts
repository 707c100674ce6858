/** A text is read by its modes and prompts, as a device reads it. */
import { describe, expect, test } from "vitest";
import { cliModel } from "../../../support/cli/dialects.ts";
import { typedDevice } from "../../../support/cli/typed-device.ts";
import { valueOf } from "../../../support/results.ts";

const MODELS = {
  ios: await cliModel("cisco-ios-cli"),
  eos: await cliModel("arista-eos-cli"),
  frr: await cliModel("frr"),
};
type Platform = keyof typeof MODELS;
const [ONE, TWO] = ["interface Ethernet1", "interface Ethernet2"];
const CONFIG = `${ONE}\n description old\n${TWO}\n`;
const RENAMED = [`- ${ONE} > description old`, `+ ${ONE} > description new`];
const BGP = "router bgp 64501";

const device = (platform: Platform, more = "") => typedDevice(MODELS[platform], CONFIG + more);
const notesOf = (platform: Platform, text: string, more = ""): readonly string[] =>
  device(platform, more).compile(text).notes;

function commandsOf(platform: Platform, text: string, more = ""): readonly string[] {
  const own = device(platform, more);
  const before = own.text();
  own.load(text);
  const { commands, unsure } = valueOf(MODELS[platform].plan(before, own.text()));
  expect(unsure).toEqual([]);
  return commands;
}

describe.for(["ios", "eos", "frr"] as const)("on %s", (platform) => {
  describe.for([
    ["a load", (text: string) => device(platform).load(text)],
    [
      "a service",
      (text: string) =>
        device(platform)
          .put({ s: text })
          .filter((each) => !each.startsWith("!")),
    ],
  ] as const)("%s", ([, change]) => {
    test.for([
      [`${BGP}\n neighbor 192.0.2.9 remote-as 2\n  neighbor 192.0.2.9 description far\n neighbor 192.0.2.9 shutdown`],
      [`${TWO}\n description b\n interface Loopback7\n description c`],
      [`  ${TWO}\n description b\n    interface Loopback7\n  description c\n   shutdown`],
      [`${TWO}\n description b\nshutdown`],
      [
        `${BGP}\n  neighbor 192.0.2.9 remote-as 2\n   address-family ipv6\n    network 2001:db8::/32\n  network 2001:db8:5::/48`,
      ],
      [`${TWO}\n# second floor\n description b`],
    ])("reads %j as it does without indentation", ([text]) => {
      const flat = change(text.replace(/^ +/gmu, ""));
      expect(flat.length).toBeGreaterThan(0);
      expect(change(text)).toEqual(flat);
    });

    test.for([
      [
        "the output of show",
        `a#show run\n!\n${TWO}\n shutdown\nend\na#conf t\na(config)#${ONE}\na(config-if)#desc new`,
      ],
      [
        "output inside a block",
        `a(config)#${ONE}\na(config-if)#do sh run | sec 2\n${TWO}\n shutdown\na(config-if)#desc new`,
      ],
      ["output at its end", `a(config)#${ONE}\na(config-if)#desc new\na(config-if)#end\na#sh run\n${TWO}\n shutdown`],
      [
        "the output of other commands",
        `a#ping b\n!!!!!\nSuccess rate\nB>* 0.0.0.0/0\na(config)#${ONE}\na(config-if)#desc new`,
      ],
      ["no host", `#sh run\n${TWO}\n shutdown\n#conf t\n(config)#${ONE}\n(config-if)#desc new`],
      ["help", `a(config)#${ONE}\na(config-if)#description ?\n  LINE  Some text\na(config-if)#description new`],
      [
        "the tab key",
        `a(config)#${ONE}\na(config-if)#no shu\na(config-if)#no shutdown\na(config-if)#desc\na(config-if)#description new`,
      ],
      ["another host that is only asked", `b#show clock\n12:00\na(config)#${ONE}\na(config-if)#desc new`],
      [
        "a shortened host",
        `building-seven-floor-two#conf t\nbuilding-seven-floor(config)#${ONE}\nbuilding-seven-floor(config-if)#desc new`,
      ],
      ["a code fence", `\`\`\`text\n${ONE}\n description new\n\`\`\``],
      ["quote marks", `> ${ONE}\n>  description new`],
    ])("reads a text with %s", ([, text]) => {
      expect(change(text)).toEqual(RENAMED);
    });

    test.for([
      [
        `a(config)#${ONE}\na(config-if)#shut\nb#conf t\nb(config)#${TWO}`,
        "several hosts: a from line 1, b from line 3",
      ],
      [`a#conf t\n${ONE}\n shut\nb#conf t\n${TWO}\n shut`, "several hosts: a from line 1, b from line 4"],
      [`a(config)#hostname new-a\nb(config)#${TWO}\nb(config-if)#shut`, "several hosts: a from line 1, b from line 2"],
      ["a(config-if)#shutdown\na(config-if)#end", "a block that the text does not enter"],
      ["Extended IP access list GUESTS\n    10 permit ip any any", "use the lines of show running-config"],
      [`${ONE}\n> shutdown`, "remove the line or its quote mark"],
      [`#!/bin/sh\n${ONE}`, "a shell script"],
    ])("refuses %j", ([text, message]) => {
      expect(() => change(text)).toThrow(message);
    });
  });

  test("a host keeps its identity when it is renamed", () => {
    expect(device(platform).load(`a(config)#hostname b\nb(config)#${TWO}\nb(config-if)#shut`)).toContain(
      `+ ${TWO} > shutdown`,
    );
  });

  test("a log that only shows the configuration loads it", () => {
    expect(device(platform).load(`a#show running-config\n${ONE}\n description new\nend\na#`)).toEqual(RENAMED);
  });

  test("the skipped output is named", () => {
    const text = `a(config)#${ONE}\na(config-if)#do show run\n${TWO}\n shutdown\na(config-if)#desc new`;
    expect(notesOf(platform, text)).toEqual(["line 2: part of a terminal session, not loaded (lines 2-4)"]);
  });

  test("a command that acts at once is not sent, and a service cannot have it", () => {
    const text = `${ONE}\n description new\n do clear ip bgp 192.0.2.9`;
    expect(device(platform).load(text)).toEqual(RENAMED);
    expect(notesOf(platform, text)).toEqual([expect.stringMatching(/^line 3: .*no session is reset/u)]);
    expect(() => device(platform).put({ s: text })).toThrow("is not configuration");
  });

  test.for([
    [`${ONE}\n description new\nend\n${ONE}\n description old`, "line 5", "line 2"],
    [`${TWO}\n shutdown\n! Rollback\n${TWO}\n no shutdown`, "line 5", "line 2"],
    [`${BGP}\n neighbor 192.0.2.9 remote-as 2\nend\nno ${BGP}`, "line 4", "line 1"],
  ])("a later session of %j is said to undo an earlier one", ([text, later, earlier]) => {
    const note = new RegExp(`^${later}: .*undoes ${earlier}; the text has 2 configuration sessions`, "u");
    expect(notesOf(platform, text)).toContainEqual(expect.stringMatching(note));
  });
});

test.for([
  ["ip access-list extended A\n 15 deny ip any any\nend\nip access-list extended A\n no 15", 1],
  [`${ONE}\n switchport trunk allowed vlan add 7\nend\n${ONE}\n switchport trunk allowed vlan remove 7`, 1],
  [`${ONE}\n switchport trunk allowed vlan add 7\nend\n${ONE}\n switchport trunk allowed vlan add 8`, 0],
  [`${ONE}\n description a\nend\n${ONE}\n shutdown`, 0],
  [`${ONE}\n description a\ndefault ${ONE}\n${ONE}\n description b\nend`, 0],
] as const)("%j undoes %i lines", ([text, count]) => {
  const notes = notesOf("ios", text, `${ONE}\n switchport trunk allowed vlan 5`);
  expect(notes.filter((each) => each.includes("undoes"))).toHaveLength(count);
});

test("a prompt shows the block of a line without a pattern", () => {
  const text = `a(config)#vault east\na(config-vault)#depth 3\na(config-vault)#${TWO}\na(config-if)#ip irdp`;
  expect(device("ios").load(text).sort()).toEqual([`+ ${TWO} > ip irdp`, "+ vault east", "+ vault east > depth 3"]);
});

test("a banner in a log has neither the device's request nor fewer rows", () => {
  const typed = "banner motd %\n# staff only\nexit\n%";
  const log = `a(config)#${typed.replace("\n", "\nEnter TEXT message.  End with the character '%'.\n")}\na(config)#end`;
  expect(commandsOf("ios", log)).toEqual(commandsOf("ios", typed));
  expect(commandsOf("ios", typed).join("\n")).toContain("# staff only\nexit");
});

test("a line without a pattern is no child of a line that opens no block", () => {
  expect(device("ios").load(`${TWO}\n shutdown\n  ip irdp`)).toContain(`+ ${TWO} > ip irdp`);
});

test("an entry of a list stays one if the next is indented more", () => {
  const list = "ip access-list extended A\n permit tcp any any eq 80\n permit udp any any eq 53";
  expect(commandsOf("ios", list.replace(" permit udp", "   permit udp"))).toEqual(commandsOf("ios", list));
  expect(device("ios").put({ s: list.replace(" permit udp", "   permit udp") })).toEqual(
    device("ios").put({ s: list }),
  );
});

test("even indentation ends a block for a line that both modes take", () => {
  const text = `${BGP}\n vrf red\n  rd 1:1\n router-id 192.0.2.1\nvlan 7`;
  expect(device("eos").load(text)).toEqual(expect.arrayContaining([`+ ${BGP} > router-id 192.0.2.1`, "+ vlan 7"]));
});

test("a setting of an address family never becomes one of the whole router", () => {
  expect(() => commandsOf("ios", "router isis\n address-family ipv6\n  maximum-paths 2")).toThrow();
});

test("on IOS, a neighbor that is declared in a family is activated there", () => {
  const text = `${BGP}\naddress-family ipv6\nneighbor 2001:DB8::9 remote-as 2\nneighbor 2001:DB8::9 activate`;
  expect(device("ios").load(text).join("\n")).toMatch(/\+ .* > address-family ipv6 > neighbor \S+ activate/u);
});

test("a line that leaves its indented block is named", () => {
  expect(notesOf("ios", `${ONE}\n ntp server 192.0.2.9`)).toEqual([expect.stringContaining("loaded as a global line")]);
});

test.for([
  [`!\n${TWO}\n shutdown\n  ip irdp\nend`, /f:4:.*indented below line 3, which opens no block/u],
  [`!\n${TWO}\n shutdown\n hostname b\nend`, /f:4:.*indented below line 2/u],
] as const)("the refusal of the printed text %j names the indented line", ([text, message]) => {
  expect(() => device("ios").load(text)).toThrow(message);
});

test.for(["ios", "eos"] as const)("on %s, a refusal names the entry that has the question mark", (platform) => {
  const entries = ["^64510$", "^64510(_64511)?$"].map((path) => `ip as-path access-list 7 permit ${path}`);
  expect(() => device(platform).load(entries.join("\n"))).toThrow(/^f:2:.*64511[^]*write two entries/u);
});

test("a replacement may negate one of its own lines without a pattern", () => {
  const line = "ip wccp 61 redirect-list 5";
  expect(device("ios", line).load(`${CONFIG}${line}\nno ${line}`, ["/"])).toEqual([`- ${line}`]);
});

test.for([
  [
    "fhrp version vrrp v3\ninterface Vlan7\n vrrp 7 address-family ipv4\n  address 192.0.2.7",
    "address 192.0.2.7",
    "address 192.0.2.7 primary",
  ],
  [`${BGP}\n redistribute ospf 3 match external route-map M`, "external", "external 1 external 2"],
])("the short form in %j means the long one", ([text, short, long]) => {
  expect(commandsOf("ios", text)).toEqual(commandsOf("ios", text.replace(short, long)));
  const own = device("ios");
  own.load(text.replace(short, long));
  expect(own.load(text)).toEqual([]);
});

test("a RIP metric stays in its VRF", () => {
  const text = "vrf definition A\n address-family ipv4\nrouter rip\n address-family ipv4 vrf A\n  default-metric 4";
  expect(commandsOf("ios", text).join("\n")).toContain(" address-family ipv4 vrf A\n  default-metric 4");
});

test("format is a setting only in a locator", () => {
  const text = "segment-routing srv6\n locators\n  locator west\n   format usid-f3216";
  expect(commandsOf("ios", text)).toContain("   format usid-f3216");
  expect(() => commandsOf("ios", "format flash:")).toThrow("it may be a command");
});

test("the defaults of EOS ports are set and undone without an interface", () => {
  const text = "interface defaults\n mtu 9100";
  const { commands, warnings, unsure } = valueOf(MODELS.eos.plan(CONFIG, CONFIG + text));
  expect({ commands: commands.map((each) => each.trim()), warnings, unsure }).toEqual({
    commands: ["interface defaults", "mtu 9100", "exit"],
    warnings: [expect.stringContaining("every routed port")],
    unsure: [],
  });
  const undo = valueOf(MODELS.eos.plan(CONFIG + text, CONFIG)).commands;
  expect(undo.map((each) => each.trim())).toEqual(["interface defaults", "no mtu", "exit"]);
  expect(() => commandsOf("eos", "interface default\n mtu 9100")).toThrow();
});

test("a script that the device stores keeps its rows", () => {
  const script = "event-handler nightly\n action bash\n  # rotate\n  for f in a b\n  do echo $f\n  done\n  EOF\n";
  expect(device("eos", script).load(CONFIG + script, ["/"])).toEqual([]);
});

test("a list that is written again may be indented below its removal", () => {
  const [old, text] = ["ip access-list standard A\n 10 deny any", "no ip access-list standard A\n"];
  const list = " ip access-list standard A\n permit any";
  expect(commandsOf("ios", text + list, old)).toEqual(commandsOf("ios", text + list.trimStart(), old));
  expect(device("ios", old).put({ s: text + list })).toEqual(device("ios", old).put({ s: text + list.trimStart() }));
});
