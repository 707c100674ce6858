import { expect, test } from "vitest";
import { gainedKeys } from "../../../../plan/state/gained-rows.ts";
import { NO_MODEL, SKIPPED } from "../../../../plan/state/tables.ts";

const table = (name, rows) => [{ name, rows: Object.entries(rows).map(([key, value]) => ({ key, value })) }];
const NEW_ROUTES = { before: table("routes", { bgp4: 1, ospf4: 0 }), after: table("routes", { bgp4: 9, ospf4: 3 }) };

test("a neighbor that has come up is a gain, and one that stays down is none", () => {
  const before = table("ospf", { a: "full", b: "init" });
  const after = table("ospf", { a: "full", b: "full", c: "full", d: "init" });
  expect(gainedKeys([{ before, after }])).toEqual(["b", "c"]);
});

test("a count is a gain only if it was zero", () => {
  expect(gainedKeys([NEW_ROUTES])).toEqual(["ospf4"]);
});

test("a key that would hide a loss on another device, or as a wildcard, is left out", () => {
  expect(gainedKeys([NEW_ROUTES, { before: table("routes", { ospf4: 5 }), after: [] }])).toEqual([]);
  expect(gainedKeys([{ before: table("lldp", { a: "present" }), after: table("lldp", { "*": "present" }) }])).toEqual(
    [],
  );
});

test("a table that was not read before has no gains", () => {
  expect(gainedKeys([{ ...NEW_ROUTES, before: [{ name: "routes", problem: "refused" }] }])).toEqual([]);
});

test("a table that another device failed to report has no gains, and the other tables keep theirs", () => {
  const newNeighbor = { before: table("ospf", {}), after: table("ospf", { a: "full" }) };
  const witness = { before: [{ name: "routes", problem: "timed out" }], after: table("routes", { ospf4: 500 }) };
  expect(gainedKeys([NEW_ROUTES, newNeighbor, witness])).toEqual(["a"]);
});

test.each([NO_MODEL, SKIPPED])("a table that is never read on another device keeps its gains: %s", (problem) => {
  expect(gainedKeys([NEW_ROUTES, { before: [{ name: "routes", problem }], after: [] }])).toEqual(["ospf4"]);
});

test("a table that another device always refuses keeps its gains, unlike one that fails in different ways", () => {
  const refused = [{ name: "routes", problem: "refused" }];
  const timedOut = [{ name: "routes", problem: "timed out" }];
  expect(gainedKeys([NEW_ROUTES, { before: refused, after: refused }])).toEqual(["ospf4"]);
  expect(gainedKeys([NEW_ROUTES, { before: timedOut, after: refused }])).toEqual([]);
});
