/** Reading a JSON reply with the runs of the one before, against reading it whole. */
import { expect, test } from "vitest";
import { itemsOf } from "../../../codec/items.ts";
import { writeContent } from "../../../codec/json/content-writer.ts";
import { dataFromJsonText } from "../../../codec/json/data-from-json.ts";
import { readJsonReply } from "../../../codec/json/reply-reader.ts";
import { withoutStateEntries } from "../../../model/key-targets.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { deviceReadOptions } from "../../../plan/device/scope/managed-scope.ts";
import { randomFrom } from "../../support/graph-random-ops.ts";
import { valueOf } from "../../support/results.ts";
import { runCount, testSeed } from "../../support/seed.ts";

const M = `module m { yang-version 1.1; namespace "urn:m"; prefix m; import ietf-yang-types { prefix y; }
  identity base; identity i { base base; }
  grouping keyed { leaf k { type leafref { path "../config/k"; } } container config { leaf k { type uint16; default 0; } } }
  grouping g { list e { key k; ordered-by user; uses keyed; leaf v { type string; } leaf pin { type string; }
    leaf d { type uint8; default 1; } leaf-list ds { type uint8; default 1; } leaf id { type identityref { base base; } }
    container state { config false; leaf pin { type string; } } anydata any; leaf on { type empty; } container p { presence ""; }
    leaf u { type union { type string { length 1; } type int64; type uint8; } }
    leaf mac { type y:mac-address { pattern "[0-9A-F:]*"; } } list in { key k; uses keyed; } } }
  container a { uses g; anydata blob; leaf text { type string; } } container b { uses g; } uses g; }`;
const TYPES = 'module ietf-yang-types { namespace "urn:y"; prefix y; typedef mac-address { type string; } }';
const sources = Object.entries({ m: M, "ietf-yang-types": TYPES }).map(([name, text]) => ({ name, text }));
const schema = valueOf(compileYang(sources, { implement: "all", features: "all" }));
const standard = standardProfile("gnmi");
const profile = { ...standard, quirks: { ...standard.quirks, secrets: [{ leaf: "pin", returned: "stable" }] } };

const TAG = '{"ietf-netconf-with-defaults:default":true}';
const PLAIN = [
  ...[
    '"v":"a"',
    '"m:v" :\t"é\\"\\\\😀\\r\\n"',
    '"\\u0076":"\\u0061\\/},{"',
    '"id":"i"',
    '"d":1',
    '"d":2.0',
    '"ds":[3,2]',
  ],
  ...['"ds":[]', '"on":[null]', '"p":{}', '"config":{}', '"u":7', '"u":"+7"', '"mac":"AA:00:00:00:00:01"'],
  ...[
    '"any":{"z": 1e3,"a":"\\ud800"}',
    '"in":[{"k":0}]',
    '"in":[{"k":2,"config":{"k":2}},{"k":1}]',
    '"v":"b","in":[{"k":1}]',
  ],
];
const ODD = [
  ...[
    '"pin":"hunter2"',
    '"state":{"pin":"hunter2"}',
    '"gone":"hunter2"',
    `"d":1,"@d":${TAG}`,
    `"@ds":[${TAG}],"ds":[1]`,
  ],
  ...['"d":"x"', '"d":"1"', '"d":null', '"id":"x:i"', '"v":"\\q"', '"v":"\u0001"', '"v":"a"', '"k":1', '"in":[{},7]'],
  ...['"@":{"x:inactive":true}', '"@v":{"x:note":"n"}', '"@":{"ietf-netconf:operation":"delete"}'],
];
const USUAL = '{"m:a":{"e":[|]}}';
const WRAPPERS = [
  ...['{"m:b":{"e":[|]}}', '{"m:e":[|]}', '{"m:a":{"blob":{"e":[|]}}}', '{"m:a":{"gone":[|]}}', '{"m:a":{"text":"|"}}'],
  ...['{"m:a":{"e":[[|]]}}', '{"m:a":{"e":|}}', '{"m:a":{"e":[|', '{"m:a":{"e":[|,]}}', '{"m:a":{"e":[|],"e":[|]}}'],
  ...['{"m:a":{"text":"t"},"m:a":{"e":[|]}}', '{"m:a":{"e":[|],"@e":[null,{"x:inactive":true}]}}'],
  ...['{ "m:a": { "@": {"x:inactive":true}, "e": [\n|\n] } }', '{"m:a":{"e":[{"k":1,"in":[|]}]}}'],
];

function optionsOf(faults = "warn", mode = "report-all") {
  const options = deviceReadOptions({ ...profile, unknownNodes: faults, invalidValues: faults }, mode);
  return { ...options, quirks: ["stringly", "loose-identity"], source: "reply" };
}

function outcome(result) {
  if (result.kind === "error") return result;
  const { unmanaged, readWarnings, ignoredEdit } = result.value;
  const withoutState = writeContent(withoutStateEntries(result.value, () => false));
  const items = itemsOf(result.value).sort((a, b) => (a.path < b.path ? -1 : 1));
  return { items, withoutState, unmanaged, readWarnings, ignoredEdit };
}

function read(text, options, before = new Map(), runCharacters = 50) {
  const entries = text.length % 2 === 0 ? before : undefined;
  const memory = { runs: [...before.keys()], entries, digestOf: (json) => json, runCharacters };
  const { result, runs } = readJsonReply(schema, text, options, memory);
  return { result, runs, reused: [...runs.keys()].filter((run) => before.has(run)).length };
}

test("the tree, its state entries, the unmanaged nodes, the warnings and the errors are those of a whole read", () => {
  const random = randomFrom(testSeed());
  const pick = (values) => values[random(values.length)];
  const entry = () => `{${random(6) === 0 ? `${pick(ODD)},` : ""}"k":${random(150)},${pick(PLAIN)}}`;
  let abridged = 0;
  for (let run = 0; run < runCount(40, 3000); run += 1) {
    const options = optionsOf(pick(["warn", "warn", "error"]), pick(["explicit", "report-all"]));
    const entries = Array.from({ length: 10 }, entry);
    let runs;
    for (let step = 0; step < 12; step += 1) {
      const removed = entries.splice(random(entries.length), random(2));
      entries.splice(random(entries.length), 0, ...pick([removed, [entry()], [pick(entries)]]));
      const wrapper = random(4) === 0 ? pick(WRAPPERS) : USUAL;
      const text = wrapper.replaceAll("|", entries.join(random(8) === 0 ? " ,\r\n" : ","));
      const partly = read(text, options, runs);
      expect(outcome(partly.result), text).toEqual(outcome(dataFromJsonText(schema, text, options)));
      runs = partly.runs;
      expect([...runs.keys()].map(({ digest, json }) => digest + json).join()).not.toContain("hunter2");
      abridged += Number(partly.reused > 0);
    }
  }
  expect(abridged).toBeGreaterThan(80);
});

test.each([1, 200])(
  "after a change of one entry, one run is parsed (entries start with %i equal letters)",
  (letters) => {
    const entries = Array.from({ length: 400 }, (_, k) => ({ v: "x".repeat(letters), k }));
    const text = JSON.stringify({ "m:e": entries });
    const { runs } = read(text, optionsOf(), undefined, 1000);
    const changed = read(text.replace('"k":123', '"k":123,"d":2'), optionsOf(), runs, 1000);
    expect(changed.reused).toBe(runs.size - 1);
    const { roots } = withoutStateEntries(valueOf(changed.result), () => false);
    expect([...roots.values()].filter(({ children }) => children.isUnpacked === false)).toHaveLength(400);
  },
);

test("a reply that was refused for a duplicate member is refused again", () => {
  const text = '{"m:e":[{"k":1,"any":{"z":1,"z":2}},{"k":2},{"k":3},{"k":4}]}';
  const first = read(text, optionsOf("error"));
  expect(first.result.kind).toBe("error");
  expect(read(text, optionsOf("error"), first.runs).result.kind).toBe("error");
});
