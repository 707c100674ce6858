import { describe, expect, test } from "vitest";
import { readTypedFile } from "../../../client/cli/offline/typed-file.ts";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { ICMPV6_NAMES, ICMP_NAMES } from "../../../codec/cli/lists/acl-names.ts";
import { withKeptNumbers } from "../../../codec/cli/lists/keep-numbers.ts";
import { writeInProtocol } from "../../../plan/render/protocol-form.ts";
import {
  EOS,
  EOS_ACL,
  EOS_PREFIXES,
  EOS_PREFIX_LINES,
  FRR_PREFIXES,
  IOS,
  IOS_ACL,
  IOS_PREFIXES,
  LIST_KINDS,
  type ListKind,
  XE,
  entriesIn,
  listText,
  numberedText,
  peerWith,
  planned,
  replacement,
} from "../../support/cli/replaced-lists.ts";
import { typedDevice } from "../../support/cli/typed-device.ts";
import { valueOf } from "../../support/results.ts";

const configOf = (kind: ListKind, ids: readonly number[], step = 10): string =>
  kind.users +
  numberedText(
    kind,
    ids.map((id, at) => ({ seq: (at + 1) * step, rule: kind.rule(id) })),
  );
const edits = ({ commands }: { commands: readonly string[] }): readonly string[] =>
  commands
    .map((each) => each.trim())
    .filter((each) => !/^(?:exit$|do clear|ip(?:v6)? \S+ (?:extended )?L$)/u.test(each));
const loaded = (model, config: string, text: string) => planned(model, config, (device) => device.load(text));

/** As `tenure compare --as cli`. */
function compared({ schema, profile, read, operations }, config: string, text: string) {
  const observed = read(config);
  const reading = {
    format: "cli",
    nodes: "config",
    role: "desired",
    profile,
    replaced: observed,
    isSent: true,
  } as const;
  const desired = valueOf(readTypedFile(schema, dialectOf(schema), { name: "new.cfg", text }, reading));
  const change = { observed, operations: operations(observed, desired), patchId: "", profile };
  const { requests, warnings = [] } = valueOf(writeInProtocol("cli", change));
  return { commands: requests, warnings };
}

describe.each(LIST_KINDS)("$name that is replaced with one more entry", (kind) => {
  const config = configOf(kind, [1, 2, 3]);
  const rules = [1, 8, 2, 3].map(kind.rule);
  const added = [`${kind.isBlock ? "" : `${kind.list} `}${kind.seq}15 ${kind.rule(8)}`];

  test("takes one command after a load", () => {
    expect(edits(loaded(kind.model, config, replacement(kind, rules)))).toEqual(added);
  });

  test.for([
    ["typed", (text: string) => text],
    ["printed", (text: string) => `! saved\n${text}end\n`],
  ] as const)("takes one command in a comparison with a %s file", ([, framed]) => {
    expect(edits(compared(kind.model, config, framed(kind.users + listText(kind, rules))))).toEqual(added);
  });

  const services = [
    ["its negation", [{ lines: replacement(kind, rules) }]],
    ["exclusive", [{ lines: listText(kind, rules), exclusive: true }]],
  ];

  test.for(kind === EOS_PREFIX_LINES ? [] : services)(
    "takes one command from a service with %s, and none when that is put again",
    ([, service]) => {
      const plan = planned(kind.model, config, (device) => {
        device.put({ a: service });
        expect(device.put({ a: service })).toEqual([]);
      });
      expect(edits(plan)).toEqual(added);
    },
  );
});

describe("the numbers of a replaced list", () => {
  const numbers = (old: string, typed: string): string => {
    const entries = (text: string, step: number) =>
      text.split(" ").map((each, at) => {
        const seq = Number.parseInt(each);
        return { seq: seq || (at + 1) * step, rule: each.at(-1) ?? "", isChosen: Number.isNaN(seq) };
      });
    return withKeptNumbers(entries(old, 0), entries(typed, 10))
      .map(({ seq, rule }) => String(seq) + rule)
      .join(" ");
  };

  test.for([
    ["avoid that of a removed entry", "10a 20b", "a c", "10a 30c"],
    ["reuse one if no other is free", "1a 2b 3c", "a x c", "1a 2x 3c"],
    ["change only where there is no room", "10a 11b 20c 30d", "a x b c d", "3a 6x 11b 20c 30d"],
    ["change for the one entry that moves", "10a 20b 30c 40d", "d a b c", "5d 10a 20b 30c"],
    ["stay for equal remarks", "10- 20a 30- 40b", "- x - a - b", "10- 13x 16- 20a 30- 40b"],
    ["are those that the text gives", "10a 20b 30c", "x a 25b c", "5x 10a 25b 30c"],
    ["stay within the range of EOS", "65530a", "a b", "65530a 65533b"],
  ])("%s", ([, old, typed, result]) => {
    expect(numbers(old, typed)).toBe(result);
  });

  test.for([
    ["permit A;permit B;seq 7 deny C", "A C B"],
    ["permit A;permit B;no permit A;permit C", "B C"],
    ["permit B;permit C;permit B;permit A;permit C", "B C A"],
    ["permit A;permit C;per A;permit B", "A C B"],
    ["seq 30 permit B;permit A;permit B", "B A"],
  ])("leave %j in the order that a device gives it", ([lines, order]) => {
    const spelled = (text: string): string =>
      text.replace(/[ABC]/gu, (name) => `10.${String(name.codePointAt(0))}.0.0/16`);
    const device = typedDevice(IOS, listText(IOS_PREFIXES, ["seq 100 permit A", "seq 200 permit B"].map(spelled)));
    device.load(replacement(IOS_PREFIXES, spelled(lines).split(";")).replace(/(.*) no /u, "no $1 "));
    expect(
      entriesIn(device.text())
        .map(({ rule }) => rule.split(" ")[1])
        .join(" "),
    ).toBe(spelled(order));
  });

  test("stay with the remarks of their entries", () => {
    const config = `${XE}ip access-list extended L\n 10 remark web\n 10 permit tcp any any eq www\n 20 deny ip any any\n`;
    const text = replacement(IOS_ACL, [
      "remark dns",
      "permit udp any any eq 53",
      "remark web",
      "permit 6 any any eq 80",
      "deny ip any any",
    ]);
    const added = ["5 remark dns", "5 permit udp any any eq domain"];
    expect(edits(loaded(IOS, config, text))).toEqual(added);
    expect(edits(planned(IOS, config, (device) => device.put({ a: text })))).toEqual(added);
  });

  test.for([
    [EOS_PREFIXES, EOS_PREFIX_LINES],
    [EOS_PREFIX_LINES, EOS_PREFIXES],
  ])("stay when the text has the other form of EOS", ([printed, typed]) => {
    const plan = loaded(EOS, configOf(printed, [1, 2]), replacement(typed, [1, 8, 2].map(typed.rule)));
    expect(edits(plan)).toEqual([expect.stringContaining(`seq 15 ${typed.rule(8)}`)]);
  });

  test("are chosen across the rounds and rules of a service", () => {
    const rules = [
      { for: "net in params.nets", lines: "ip prefix-list L permit ${net}", exclusive: true },
      { lines: "ip prefix-list L deny 0.0.0.0/0 le 32" },
    ];
    const device = typedDevice(FRR_PREFIXES.model, FRR_PREFIXES.users);
    device.put({ a: rules }, { nets: ["10.1.0.0/16", "10.3.0.0/16"] });
    expect(device.put({ a: rules }, { nets: ["10.1.0.0/16", "10.2.0.0/16"] })).toEqual([
      "- ip prefix-list L seq 10 permit 10.3.0.0/16",
      "+ ip prefix-list L seq 9 permit 10.2.0.0/16",
    ]);
  });

  test("are not chosen for a service that would claim the other prefix lists of EOS", () => {
    const device = typedDevice(EOS, configOf(EOS_PREFIX_LINES, [1]));
    expect(() => device.put({ a: replacement(EOS_PREFIX_LINES, ["permit 10.0.0.0/8"]) })).toThrow("its position");
  });
});

describe("an edit of a prefix list behind a route map", () => {
  const customer = (entries: string): string => IOS_PREFIXES.users + listText(IOS_PREFIXES, entries.split(";"));

  test.for([
    ["seq 5 permit 10.0.0.0/25", ["permit 10.0.0.0/24"], ["seq 10 permit 10.0.0.0/24", "no seq 5 permit 10.0.0.0/25"]],
    ["seq 5 permit 10.2.0.0/16", ["permit 10.1.0.0/16", "permit 10.2.0.0/16"], ["seq 2 permit 10.1.0.0/16"]],
    ["seq 5 permit 10.1.0.0/16;seq 10 permit 10.2.0.0/16", ["permit 10.2.0.0/16"], ["no seq 5 permit 10.1.0.0/16"]],
  ] as const)("from %j to %j is made in place", ([old, rules, commands]) => {
    const plan = loaded(IOS, customer(old), replacement(IOS_PREFIXES, rules));
    expect(edits(plan).map((each) => each.replace("ip prefix-list L ", ""))).toEqual(commands);
    expect([...plan.gaps, ...plan.undoGaps]).toEqual([]);
  });

  test.for(["L", "L OTHER", "OTHER L"])(
    "that reuses a number keeps the session up, where the map matches %s",
    (lists) => {
      const config = `${peerWith(`ip address prefix-list ${lists}`, IOS)}ip prefix-list OTHER seq 5 permit 10.9.0.0/16
ip prefix-list L seq 5 permit 10.0.0.0/25`;
      const plan = loaded(IOS, config, replacement(IOS_PREFIXES, ["seq 5 permit 10.0.0.0/24"]));
      expect([...plan.gaps, ...plan.undoGaps]).toEqual([]);
      expect(plan.commands.join("\n")).not.toContain("shutdown");
    },
  );

  test("that reuses a number is made while the map reads only the copy", () => {
    const plan = loaded(IOS, customer("seq 5 permit 10.0.0.0/25"), "ip prefix-list L seq 5 permit 10.0.0.0/24");
    expect(edits(plan).join("\n")).toMatch(/no match ip address prefix-list L\n[^]*L seq 5 permit 10.0.0.0\/24/u);
  });
});

test.for([
  ["at the top", 0],
  ["in the middle", 1],
  ["above the last entry", -1],
] as const)("an IOS access list has no gap when new entries %s have used up the numbers", ([, at]) => {
  let rules = [IOS_ACL.rule(0), IOS_ACL.rule(1), "deny ip any any"];
  let config = `${IOS_ACL.users}${listText(
    IOS_ACL,
    rules.map((rule, index) => `${String(index + 1)}0 ${rule}`),
  )}`;
  for (let id = 2; id < 14; id += 1) {
    rules = rules.toSpliced(at, 0, IOS_ACL.rule(id));
    const plan = loaded(IOS, config, replacement(IOS_ACL, rules));
    expect([...plan.gaps, ...plan.undoGaps], `${config}${plan.commands.join("\n")}`).toEqual([]);
    config = plan.text;
  }
});

test("a comparison warns of a gap, unless the device commits at once", () => {
  const filled = (kind: ListKind) => compared(kind.model, kind.users, configOf(kind, [1, 2])).warnings;
  expect(filled(IOS_ACL)).toEqual([expect.stringMatching(/^no order of commands avoids a gap: .* L lacks/u)]);
  expect(filled(EOS_ACL)).toEqual([]);
});

describe("an entry in another spelling", () => {
  const V4 = [IOS, `${XE}ip access-list extended L\n 10 `, "ip access-list extended L"] as const;
  const V6 = [IOS, `${XE}ipv6 access-list L\n sequence 10 `, "ipv6 access-list L"] as const;
  const HIDDEN = [IOS, "version 15.2\nip access-list extended L\n ", "ip access-list extended L"] as const;
  const EOS_V4 = [EOS, "ip access-list L\n 10 ", "ip access-list L"] as const;
  const EOS_V6 = [EOS, "ipv6 access-list L\n 10 ", "ipv6 access-list L"] as const;
  const PAIRS = [
    ["icmp any any 8", "icmp any any echo"],
    ["1 any any 3 4 log", "icmp any any packet-too-big log"],
    ["icmp any any 3 99", "icmp any any 3 99"],
    ["icmp any any dscp 46", "icmp any any dscp ef"],
    ["ip any any log dscp 10", "ip any any dscp af11 log"],
    ["tcp any any log established", "tcp any any established log"],
  ];

  test.for([
    ...[V4, HIDDEN, EOS_V4].flatMap((list) => PAIRS.map(([typed, printed]) => ({ list, typed, printed }))),
    { list: V6, typed: "icmp any any 128", printed: "icmp any any echo-request" },
    { list: V6, typed: "58 any any 135", printed: "icmp any any nd-ns" },
    { list: EOS_V6, typed: "icmpv6 any any 135", printed: "icmpv6 any any neighbor-solicitation" },
  ])("$typed is $printed", ({ list: [model, start, header], typed, printed }) => {
    const text = `no ${header}\n${header}\n permit ${typed}`;
    expect(typedDevice(model, `${start}permit ${printed}`).load(text)).toEqual([]);
    const other = `${start}permit udp any any`;
    for (const edit of [(device) => device.load(text), (device) => device.put({ a: text })])
      expect(edit(typedDevice(model, other)).at(-1)).toMatch(new RegExp(`^\\+ .* permit ${printed}$`, "u"));
  });

  test.for([
    ["tcp any any eq 135", "tcp any any eq msrpc"],
    ["132 any any", "sctp any any"],
    ["ip any any fragments log", "ip any any log fragments"],
  ])("%s is no change where the device prints %s", ([typed, printed]) => {
    expect(typedDevice(IOS, `${V4[1]}permit ${printed}`).load(replacement(IOS_ACL, [`permit ${typed}`]))).toEqual([]);
  });

  test.for([
    [V4, "icmp", ICMP_NAMES],
    [V6, "icmp", ICMPV6_NAMES],
    [EOS_V4, "icmp", ICMP_NAMES],
    [EOS_V6, "icmpv6", ICMPV6_NAMES],
  ] as const)(
    "gets an ICMP name with the same meaning for the effects",
    ([[model, start, header], protocol, names]) => {
      const messages = [...new Set(names.values())];
      const device = typedDevice(model, `${start}permit udp any any`);
      device.load(
        [
          `no ${header}`,
          header,
          ...messages.map((each) => ` permit ${protocol} any any ${each.replace("/", " ")}`),
        ].join("\n"),
      );
      const stored = entriesIn(device.text()).map(({ rule }) => rule.split("any any ")[1]);
      expect(stored.map((each) => names.get(each) ?? each.replace(" ", "/"))).toEqual(messages);
    },
  );

  test("the older command for persistent interface indexes is no difference on IOS-XE", () => {
    const config = `${XE}snmp ifmib ifindex persist`;
    expect(compared(IOS, config, `${XE}snmp-server ifindex persist`).commands).toEqual([]);
    expect(typedDevice(IOS, "version 15.2").load("snmp-server ifindex persist")).toEqual([
      "+ snmp-server ifindex persist",
    ]);
  });
});
