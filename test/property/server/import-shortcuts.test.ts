import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Item } from "../../../model/item.ts";
import type { DataSchemaNode } from "../../../model/schema.ts";
import { plainValue } from "../../../model/value.ts";
import { redactRecord } from "../../../plan/device/secrets/redact-stored.ts";
import { redactChanges } from "../../../server/inventory/devices/import/redact-changes.ts";
import { SHOWN_CHANGES, importReport } from "../../../services/ownership/import-report.ts";
import { observeChange } from "../../../services/ownership/observe-change.ts";
import { compileModules } from "../../support/compare/random-schema.ts";
import { body, mtu, mtuPath, writesOf } from "../../support/graph-bodies.ts";
import { testSeed } from "../../support/seed.ts";

const text = `module m { namespace "urn:m"; prefix m;
  list user { key id; leaf id { type uint8; } leaf word { type string; } leaf-list tag { type string; } } }`;
const schema = compileModules([{ name: "m", text }]);
const item = fc
  .tuple(fc.constantFrom("1", "10", "2", "invalid"), fc.constantFrom("", "/word", "/tag[.='a']", "/tag", "/unknown"))
  .map(
    ([id, rest]): Item => ({
      kind: "leaf",
      path: `/m:user[id='${id}']${rest}`,
      value: plainValue("string", id),
      origin: "set",
    }),
  );
const items = fc.uniqueArray(item, { selector: ({ path }) => path, minLength: 1 });
const RUNS = { seed: testSeed("TENURE_HISTORY_SEED") };
const EMPTY = { device: "d", name: "d", moduleSet: "", items: new Map(), links: [] };

test("changes are redacted together as they are one by one", async () => {
  await fc.assert(
    fc.property(items, fc.subarray(["id", "word", "tag"]), (changes, secrets) => {
      const isSecret = ({ name }: DataSchemaNode): boolean => secrets.includes(name);
      expect(redactChanges(changes, schema, isSecret)).toEqual(
        changes.map((each) => redactRecord(each, schema, isSecret)),
      );
    }),
    RUNS,
  );
});

test("a first import writes what the draft of an empty device writes", async () => {
  const state = { revision: 1, devices: new Map([["d", EMPTY]]), services: new Map(), definitions: new Map() };
  await fc.assert(
    fc.property(items, (shown) => {
      const imported = (moduleSet: string | undefined) =>
        observeChange(state, new Map([["d", schema]]), [{ device: "d", items: shown, observation: "o", moduleSet }], {
          setBy: { kind: "import" },
        });
      const drafted = imported(undefined);
      expect(imported("new")).toEqual({ ...drafted, devices: [{ ...drafted.devices[0], moduleSet: "new" }] });
    }),
    RUNS,
  );
});

test("a report counts all changes and shows the first by path", () => {
  const names = Array.from({ length: 1500 }, (_, port) => `eth${1000 + port}`);
  const put = names.filter((_, at) => at % 5 !== 0).map((name) => mtu(name, "1"));
  const remove = names.filter((_, at) => at % 5 === 0).map(mtuPath);
  const { totals, changes } = importReport(EMPTY, schema, body({ devices: [writesOf("d", { put, remove })] }));
  expect(totals).toMatchObject({ added: 1200, removed: 300 });
  expect(changes.map(({ path }) => path)).toEqual(names.slice(0, SHOWN_CHANGES).map(mtuPath));
});
