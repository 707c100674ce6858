import { expect, test } from "vitest";
import { pathReader } from "../../../analysis/query/path-reader.ts";
import { dialectModule, dialectOf } from "../../../codec/cli/dialect.ts";
import { treeOfLines } from "../../../codec/cli/read-lines.ts";
import { splitLines } from "../../../codec/cli/split-lines.ts";
import { itemsOf } from "../../../codec/items.ts";
import { formatInstancePath } from "../../../model/path.ts";
import { withoutPauses } from "../../../model/steps.ts";
import { plainValue } from "../../../model/value.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { listedOrder } from "../../../plan/cli/listed-order.ts";
import { plannedCommands } from "../../../plan/cli/planned-commands.ts";
import { compareSeen } from "../../../plan/device/compare-device.ts";
import { sealSecrets } from "../../../plan/device/secrets/seal-secrets.ts";
import { translateDevice } from "../../../services/dialects/translate-device.ts";
import { withApprovedAccess } from "../../../services/dialects/translate-impact.ts";
import { Translation } from "../../../services/dialects/translation.ts";
import { valueOf } from "../../support/results.ts";

const isSecret = ({ extensions }, text = "") => text.includes("@") || extensions.some(({ name }) => name === "secret");
const seal = ({ type, text }, path) => ({ kind: "sealed", type, keyId: path, hmac: text });
const reveal = ({ keyId, hmac }, path) => (keyId === path ? hmac : "of another place");

function model(patterns, more = {}) {
  const text = dialectModule({ patterns: [patterns], blocks: [{ start: "^banner \\w+" }], ...more });
  const schema = valueOf(compileYang([{ name: "cli", text }], { implement: "all", features: "all" }));
  const dialect = dialectOf(schema);
  const sealing = { isSecret, seal: (value, path) => seal(value, formatInstancePath(path)) };
  return {
    schema,
    dialect,
    read: (lines) => sealSecrets(treeOfLines(schema, dialect, splitLines(lines, dialect)), sealing),
  };
}

const FEW = model("port <name> %block\nfilter <name> %ordered\nrelay {word}\nspeed {word}");
const MANY = model(
  `port <name>
  cost {number} %default=10
  vlans {numbers}
filter <name> %ordered
  rule <seq:number> {action:text}
relay {address}
speed {word} %default=auto
vlan <id:number> %ranges
banner <kind> %text
peer <name> %inline
  weight {number}
  password {secret-word} always
area <id> %vanishes
  map <name> {action:permit|deny}
    tag {number}`,
  { ignore: ["^clock "] },
);

function translated(lines, links = [], from = FEW, to = MANY) {
  const items = itemsOf(from.read(lines)).map((item) => [
    item.path,
    { item, setBy: { kind: "import" }, since: 4, retained: false },
  ]);
  const terms = { service: "s", device: "d", relation: "owns", scope: "node", onRemove: "delete", implied: false };
  const whole = links.map((link) => ({ ...terms, ...link, path: `/tenure-cli:${link.path}` }));
  const earlier = { device: "d", name: "d", moduleSet: "a", items: new Map(items), links: whole };
  return translateDevice({ from, to, moduleSet: "b", isSecret, seal, reveal }, earlier).device;
}

function linkTexts({ links }) {
  return links.map(({ relation, path, value, absent, exclusive, implied, existedBefore }) => {
    const kind = exclusive ? "only" : absent ? "absent" : implied ? "implied" : relation;
    const before = existedBefore?.value && `was ${existedBefore.value.text}`;
    return [kind, path.replace("/tenure-cli:", ""), value?.text, before].filter(Boolean).join(" ");
  });
}

test.each([
  ["nested blocks", "area 1\n map m permit\n  tag 5\n  unknown"],
  ["an ordered list", "filter f\n z first\n rule 10 permit\n a last\n a last"],
  [
    "a group with a secret inside a line",
    "peer a weight 3\npeer a password example always\npeer a other password example",
  ],
  ["defaults and another canonical form", "speed auto\nrelay 2001:DB8:0::1\nport 1\n cost 10"],
  ["sets and ranges", "vlan 5,7\nport 1\n vlans 1-3\n vlans add 9"],
  ["a text block and an ignored line", "banner motd #\nhello\n#\nclock 12"],
  ["two lines for one node", "port 1\n cost 1\n cost 2"],
])("the translation of %s equals a new read, and keeps the revisions", (_, lines) => {
  const items = [...translated(lines).items.values()];
  expect(new Set(items.map(({ item }) => item))).toEqual(new Set(itemsOf(MANY.read(lines))));
  expect(new Set(items.map(({ since }) => since))).toEqual(new Set([4]));
});

test("comments that get a pattern in every block equal a new read", () => {
  const lines = "port 1\n !! a\n !! b\nfilter f\n !! c\n z first";
  const patterns = "port <name> %block\nfilter <name> %ordered";
  const to = model(`${patterns}\n@blocks !! <text:text> %name=comment %priority`);
  const items = [...translated(lines, [], model(patterns), to).items.values()];
  expect(new Set(items.map(({ item }) => item))).toEqual(new Set(itemsOf(to.read(lines))));
});

const COST = "port[name='1']/line[text='cost 5']";
const word = (text) => plainValue("string", text);

test.each([
  [
    "an adopted line keeps its value to restore",
    "port 1\n cost 5",
    [{ path: COST, existedBefore: { since: 1 } }],
    ["owns port[name='1']/cost 5 was 5"],
  ],
  [
    "an overridden dependency keeps its value",
    "port 1\n cost 6",
    [{ path: COST, relation: "depends" }],
    ["depends port[name='1']/cost 5"],
  ],
  ["a forbidden line forbids no other value", "port 1\n cost 6", [{ path: COST, absent: true }], [`absent ${COST}`]],
  ["a default is owned as an absence", "speed auto", [{ path: "speed", value: word("auto") }], ["absent speed"]],
  [
    "a default is not restored",
    "speed 10",
    [{ path: "speed", value: word("10"), existedBefore: { since: 1, value: word("auto") } }],
    ["owns speed 10"],
  ],
  [
    "a value becomes canonical",
    "relay 2001:DB8::1",
    [{ path: "relay", value: word("2001:DB8::1") }],
    ["owns relay 2001:db8::1"],
  ],
  [
    "a new group is implied",
    "peer a weight 3",
    [{ path: "line[text='peer a weight 3']" }],
    ["owns peer[name='a']/weight 3", "implied peer[name='a']"],
  ],
  [
    "an addition owns only its numbers",
    "port 1\n vlans 1\n vlans add 9",
    [{ path: "port[name='1']/line[text='vlans add 9']" }],
    ["depends port[name='1']/vlans", "owns port[name='1']/vlans/id[.='9'] 9"],
  ],
])("%s", (_, lines, links, expected) => {
  expect(linkTexts(translated(lines, links))).toEqual(expected);
});

test("an exclusive list covers the list that its entries moved to", () => {
  const list = "filter[name='f']/line";
  const links = [{ path: list, absent: true, exclusive: {} }, { path: `${list}[text='rule 10 permit']` }];
  expect(linkTexts(translated("filter f\n rule 10 permit", links))).toContain("only filter[name='f']/rule");
});

test("a line that loses its pattern keeps its owner", () => {
  const link = { path: "peer[name='a']/weight", value: plainValue("uint32", "3") };
  expect(linkTexts(translated("peer a weight 3", [link], MANY, FEW))).toEqual(["owns line[text='peer a weight 3']"]);
});

test("a plan keeps its order of commands where no rule asks for another", () => {
  const { dialect, read } = model("speed {word}\nrelay {word}", { patternOrder: false });
  const listed = ["relay a", "speed 10"];
  const after = read(listed.join("\n"));
  const written = listedOrder(dialect, read(""), after, listed);
  expect(valueOf(plannedCommands(read(""), after, { written })).commands).toEqual(listed);
});

test("only the changes that were approved as management access keep that class", () => {
  const change = { from: FEW, to: MANY, moduleSet: "b", isSecret, seal, reveal };
  const before = new Translation(change, itemsOf(FEW.read("port 1\n cost 5")));
  const after = new Translation(change, itemsOf(FEW.read("port 1\npeer a weight 3\npeer b weight 3")));
  const { operations } = compareSeen(after.tree, before.tree, { defaultsMode: "explicit" });
  const approved = [
    { path: `/tenure-cli:${COST}`, impact: "management-path" },
    { path: "/tenure-cli:line[text='peer a weight 3']", impact: "management-path" },
    { path: "/tenure-cli:line[text='peer b weight 3']", impact: "ordinary" },
  ] as const;
  const all = withApprovedAccess(operations, approved, [before, after]);
  expect(Object.fromEntries(all.map(({ path, impact }) => [formatInstancePath(path), impact]))).toEqual({
    "/tenure-cli:port[name='1']/cost": "management-path",
    "/tenure-cli:peer[name='a']": "management-path",
    "/tenure-cli:peer[name='b']": "ordinary",
  });
});

const GENERAL_PATTERNS = "import <source> {options:text?}\nkey {secret}\ncost {number} %name=own-cost";
const GENERAL = model(GENERAL_PATTERNS);
const SPECIFIC = model(
  `import table <id:number> {options:text?}
key {key:secret-word} <address:address> %name=key-of
cost {number}
${GENERAL_PATTERNS}`,
);
const TAKEN = "import static\nimport table 5 metric 3\nkey example 192.0.2.1\ncost 7";

test("a line that a more specific pattern takes keeps its owner", () => {
  const links = [
    { path: "import[source='table']/options", value: word("5 metric 3") },
    { path: "key", value: seal(word("example 192.0.2.1"), "/tenure-cli:key") },
  ];
  expect(linkTexts(translated(TAKEN, links, GENERAL, SPECIFIC))).toEqual([
    "owns import-table[id='5']",
    "owns import-table[id='5']/options metric 3",
    "owns key-of[address='192.0.2.1']",
    "owns key-of[address='192.0.2.1']/key",
  ]);
});

test.each([
  ["/import/source", ["static", "table"]],
  ["/import[source='table']/options", ["5 metric 3"]],
  ["/import-table/options", ["metric 3"]],
  ["/own-cost", ["7"]],
])("the query %s finds a line that a newer pattern has taken", (path, values) => {
  const reader = pathReader(path, { schema: SPECIFIC.schema, firstSchema: GENERAL.schema });
  const { items } = translated(TAKEN, [], GENERAL, SPECIFIC);
  const nodes = "read" in reader ? withoutPauses(reader.read({ items })).nodes : [];
  expect(nodes.map(({ value }) => String(value))).toEqual(values);
});

test("a value that is a secret by its form stays encrypted in a line that moves", () => {
  const from = model("port <name> %block\n  note {text} %name=earlier");
  const to = model("port <name> %block\n  note {text}");
  const items = itemsOf(from.read("port 1\n note ftp://ops:example@host"));
  const translation = new Translation({ from, to, moduleSet: "b", isSecret, seal, reveal }, items);
  const secret = items.find((item) => item.value?.kind === "sealed");
  const moved = translation.move(secret.path).targets.flatMap((line) => translation.nodesOf(line));
  for (const nodes of [[...translation.items.values()], moved])
    expect(nodes.flatMap(({ value }) => value?.kind ?? [])).toEqual(["sealed"]);
});
