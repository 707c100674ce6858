/** Reading a reply with the runs of the one before, against reading it whole. */
import { expect, test, vi } from "vitest";
import { itemsOf } from "../../../codec/items.ts";
import { XmlDataReader } from "../../../codec/xml/data-from-xml.ts";
import { EntryLayout } from "../../../codec/xml/entry-layout.ts";
import { readXml } from "../../../codec/xml/read-xml.ts";
import { ReplyReader } from "../../../codec/xml/reply-reader.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { deviceReadOptions } from "../../../plan/device/scope/managed-scope.ts";
import { randomFrom } from "../../support/graph-random-ops.ts";
import { valueOf } from "../../support/results.ts";
import { runCount, testSeed } from "../../support/seed.ts";

const M = `module m { yang-version 1.1; namespace "urn:m"; prefix m; import ietf-yang-types { prefix y; }
  identity base; identity i { base base; }
  grouping g { list e { key k; ordered-by user; leaf k { type uint16; } leaf v { type string; } leaf pin { type string; }
    leaf d { type uint8; default 1; } leaf-list ds { type uint8; default 1; } leaf id { type identityref { base base; } }
    leaf up { config false; type string; } anydata any; leaf u { type union { type identityref { base base; } type string; } }
    leaf mac { type y:mac-address { pattern "[0-9A-F:]*"; } } list in { key k; leaf k { type string; } } } }
  container top { container a { uses g; anydata blob; leaf text { type string; } } container b { uses g; } } }`;
const N = 'module n { namespace "urn:n"; prefix n; import m { prefix m; } identity i { base m:base; } }';
const TYPES = 'module ietf-yang-types { namespace "urn:y"; prefix y; typedef mac-address { type string; } }';
const sources = Object.entries({ m: M, n: N, "ietf-yang-types": TYPES }).map(([name, text]) => ({ name, text }));
const schema = valueOf(compileYang(sources, { implement: "all", features: "all" }));
const standard = standardProfile("netconf");
const profile = {
  ...standard,
  xmlDialect: { namespaces: ["urn:native"] },
  quirks: { ...standard.quirks, secrets: [{ leaf: "pin", returned: "stable" }] },
};
const TAG = 'xmlns:w="urn:ietf:params:xml:ns:netconf:default:1.0" w:default="true"';
const PLAIN = [
  "",
  "<v>a</v>",
  '<v>é&amp;"\\😀\r\n</v>',
  "<id>p:i</id>",
  "<d>1</d>",
  "<mac>AA:00:00:00:00:01</mac>",
  "<in><k>z</k></in><in><k>y</k></in>",
];
const ODD = [
  '<p:u xmlns="">i</p:u>',
  ...["<pin>hunter2</pin>", `<d ${TAG}>1</d>`, `<ds ${TAG}>1</ds>`, "<d>x</d>", "<unknown/>", "<_/>", "<up>1</up>"],
  ...['<v inactive="inactive">a</v>', '<v note="n">a</v>', "<any><p:x/></any>", '<v xmlns="urn:native">a</v>', "text"],
];
const WRAPPERS = [
  ...["<a><!--|--></a>", "<a><text><![CDATA[|]]></text></a>", "<a><blob>|</blob></a>", "<a><gone>|</gone></a>"],
  ...["<b>|</b>", '<a xmlns:p="urn:n">|</a>', '<a inactive="inactive">|</a>', '<a xmlns="urn:native">|</a>'],
  ...["<a><text>t</text></a><a>|</a>", "<a>|", "<a><text>|</text></a>"],
];

function outcome(parsed, reader) {
  if (parsed.kind === "failed") return parsed;
  const result = reader.result();
  if (result.kind === "error") return result;
  const { unmanaged, readWarnings } = result.value;
  const items = itemsOf(result.value).sort((a, b) => (a.path < b.path ? -1 : 1));
  return { items, unmanaged, readWarnings, dialect: reader.dialectUse };
}

function read(text, options, before?, runCharacters = 60) {
  const memory = { runs: [...(before?.keys() ?? [])], digestOf: (xml) => xml, runCharacters };
  const reader = new ReplyReader(schema, options, { ...memory, entries: text.length % 2 === 0 ? before : undefined });
  let characters = 0;
  let bypassed = 0;
  const parsed = reader.read(text, (part, readSiblings) => {
    characters += part.length;
    const counting = (start) => {
      const siblings = readSiblings(start);
      bypassed += siblings.end - start;
      return siblings;
    };
    return readXml(part, reader, { readSiblings: readSiblings && counting });
  });
  return { outcome: outcome(parsed, reader.data), runs: reader.runs, characters, bypassed };
}

const reply = (entries, wrapper = "<a>|</a>") =>
  `<top xmlns="urn:m" xmlns:p="urn:m">${wrapper.replace("|", entries.join("\r\n"))}</top>`;

test("the tree, the unmanaged nodes, the warnings and the errors are those of a whole read", () => {
  const random = randomFrom(testSeed());
  const pick = (values) => values[random(values.length)];
  const entry = () => `<e><k>${random(150)}</k>${pick(PLAIN)}${random(5) === 0 ? pick(ODD) : ""}</e>`;
  let abridged = 0;
  for (let run = 0; run < runCount(80, 3000); run += 1) {
    const faults = pick(["warn", "warn", "error"]);
    const mode = pick(["explicit", "report-all"]);
    const options = deviceReadOptions({ ...profile, unknownNodes: faults, invalidValues: faults }, mode);
    const entries = Array.from({ length: 10 }, entry);
    let runs;
    for (let step = 0; step < 12; step += 1) {
      entries.splice(random(entries.length), random(2), ...pick([[], [entry()], [entry()], [pick(entries)]]));
      const text = reply(entries, random(4) === 0 ? pick(WRAPPERS) : undefined);
      const [partly, whole] = [read(text, options, runs), new XmlDataReader(schema, options)];
      expect(partly.outcome, text).toEqual(outcome(readXml(text, whole), whole));
      runs = partly.runs;
      expect([...runs.keys()].map(({ digest, json }) => digest + json).join()).not.toContain("hunter2");
      abridged += Number(partly.characters < text.length);
    }
  }
  expect(abridged).toBeGreaterThan(200);
});

/** Each `?` takes one of the contents, mostly one of the first two. */
const LEAFS = [
  ["<v>?</v>", "a", '"é\\😀]', "", " ", "a&amp;b", "a\r\nb", "]]>", "\u0001", "\uffff", "a<!--</e><e>-->b", "\\u00000"],
  ["<d>?</d>", "1", "2", " 01 ", "256", ""],
  ["<ds>?</ds>", "1", "2", "x"],
  ["<ds>?</ds><!-- (a|b)* --><ds>?</ds>", "3", "2", "1"],
  ["<id>?</id>", "p:i", "i", "q:i"],
  ['<id xmlns:p="urn:n">?</id>', "p:i", "i"],
  ["<u>?</u>", "p:i", "text", "m:i"],
  ["<mac>?</mac>", "AA:00:00:00:00:01", "00:00:00:00:00:02", "aa"],
  ["<in><k>?</k></in>", "a", "b'", ""],
  ["<in><k>?</k></in> <in><k>?</k></in>", "b", "a", "c"],
  ["<any><x>?</x></any>", "a", "b"],
  ["<pin>?</pin>", "hunter2", ""],
  ["?", "<v/>", "\n ", ...ODD],
];

test("entries that share a layout are read as the parser reads them", () => {
  const random = randomFrom(testSeed());
  const pick = (values) => values[random(values.length)];
  const fill = ([markup, ...contents]) =>
    markup.replaceAll("?", () => pick(random(6) === 0 ? contents : contents.slice(0, 2)));
  let shortened = 0;
  for (let run = 0; run < runCount(300, 20_000); run += 1) {
    const faults = pick(["warn", "warn", "error"]);
    const mode = pick(["explicit", "report-all"]);
    const options = deviceReadOptions({ ...profile, unknownNodes: faults, invalidValues: faults }, mode);
    const leafs = [pick(LEAFS), pick(LEAFS)];
    const entries = () => Array.from({ length: 6 }, () => `<e>${leafs.map(fill).join("")}<k>${random(90) - 1}</k></e>`);
    const text = reply(entries(), `<a>|</a>${pick(WRAPPERS).replace("|", entries().join(""))}`);
    const whole = new XmlDataReader(schema, options);
    const expected = outcome(readXml(text, whole), whole);
    const first = read(text, options);
    expect(first.outcome, text).toEqual(expected);
    expect(read(text, options, first.runs).outcome, text).toEqual(expected);
    expect([...first.runs.keys()].map(({ digest, json }) => digest + json).join()).not.toContain("hunter2");
    shortened += Number(first.bypassed > 0);
  }
  expect(shortened).toBeGreaterThan(100);
});

test("a value with brackets bypasses the parser, beside a reported default", () => {
  const entries = [1, 2].map((key) => `<e><k>${key}</k><d>1</d><v>uplink [circuit ${key}]</v></e>`);
  const { bypassed } = read(reply(entries), deviceReadOptions(profile, "report-all"));
  expect(bypassed).toBe(`\r\n${entries[1]}`.length);
});

test.each([
  ["need the parser", 100, () => "<v>R&amp;D</v>"],
  ["differ in their markup", 600, (at) => (at === 0 ? "" : `<ds>1</ds><ds>2</ds><!--${at}-->`)],
])("few layouts are tried on entries that all %s", (_name, length, leafs) => {
  const entries = Array.from({ length }, (_, at) => `<e><k>${at}</k>${leafs(at)}</e>`);
  const attempts = vi.spyOn(EntryLayout.prototype, "read");
  read(reply(entries), deviceReadOptions(profile, "explicit"));
  expect(attempts.mock.calls.length).toBeLessThan(length / 2);
  attempts.mockRestore();
});

test("entries that bypass the parser count towards its limit of elements", () => {
  const text = reply(Array.from({ length: 50 }, (_, at) => `<e><k>${at}</k></e>`));
  const kinds = [101, 102].map((maxElements) => {
    const memory = { runs: [], digestOf: String, runCharacters: 60 };
    const reader = new ReplyReader(schema, deviceReadOptions(profile, "explicit"), memory);
    return reader.read(text, (part, readSiblings) => readXml(part, reader, { readSiblings, limits: { maxElements } }))
      .kind;
  });
  expect(kinds).toEqual(["failed", "ok"]);
});

test("after a change of one entry, one run is parsed", () => {
  const options = deviceReadOptions(profile, "explicit");
  const text = reply(Array.from({ length: 2000 }, (_, at) => `<e><k>${at}</k><v>value ${at}</v></e>`));
  const { runs } = read(text, options, undefined, 2000);
  expect(read(text.replace("value 1234", "other"), options, runs, 2000).characters).toBeLessThan(2500);
});
