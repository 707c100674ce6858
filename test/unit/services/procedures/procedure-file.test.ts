import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { formatDiagnostic } from "../../../../model/diagnostic.ts";
import { expandProcedure } from "../../../../services/procedures/expand-procedure.ts";
import { procedureSchema } from "../../../../services/procedures/procedure-schema.ts";
import { readProcedure } from "../../../../services/procedures/read-procedure.ts";

const DEVICES = [
  { id: "d-10", name: "spine10", labels: { role: "spine" }, variables: { asn: 65010 } },
  { id: "d-2", name: "spine2", labels: { role: "spine" }, variables: { asn: 65002 } },
  { id: "d-l", name: "leaf1", labels: { role: "leaf" } },
];
const FILES = new Map([["drain.cfg", { name: "work/drain.cfg", text: "router bgp ${vars.asn}\n" }]]);
const SET = "{ name: mtu, set: { device: leaf1, path: /mtu, value: 9000 } }";

function expand(steps, head = "") {
  const text = `kind: procedure\nname: work\nsteps:\n${steps.map((step) => `  - ${step}\n`).join("")}${head}`;
  const document = readProcedure("work.yaml", text);
  return document.kind === "ok" ? expandProcedure(document.value, { devices: DEVICES, files: FILES }) : document;
}

test("the published schema is current", () => {
  const file = new URL("../../../../docs/schemas/procedure.schema.json", import.meta.url);
  const schema = z.toJSONSchema(procedureSchema, { io: "input", unrepresentable: "any" });
  if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(file, `${JSON.stringify(schema, null, 2)}\n`);
  expect(JSON.parse(readFileSync(file, "utf8"))).toEqual(JSON.parse(JSON.stringify(schema)));
});

test.for([
  [[SET, "{ wiat: 30s }"], "work.yaml:5:7", "unknown field steps.1.wiat"],
  [[SET, "{ wait: 30 }"], "work.yaml:5:13", "expected a duration"],
  [[SET, "{ name: pause }"], "work.yaml:5:5", "step 2: it does nothing"],
  [[SET, "{ wait: 30s, confirm: ok }"], "work.yaml:5:27", "it has both wait and confirm"],
  [[SET, "{ wait: 30s, settle: 1m }"], "work.yaml:5:26", "settle belongs to a step with check"],
  [[SET, SET], "work.yaml:5:13", "an earlier step also has the name mtu"],
  [["{ revert: mtu }", SET], "work.yaml:4:15", "no earlier change has the name mtu"],
  [[SET, "{ revert: mtu }", "{ revert: mtu }"], "work.yaml:6:15", "an earlier step already reverts mtu"],
  [["{ delete: { path: /mtu } }"], "work.yaml:4:7", "delete names no device"],
  [["{ load: { device: leaf1 } }"], "work.yaml:4:7", "load needs either file or text"],
  [["{ load: { device: leaf1, text: a, also: [{ device: spine2 }] } }"], "work.yaml:4:46", "either file or text"],
  [["{ load: { device: leaf1, text: a, also: [{ device: l*, text: b }] } }"], "work.yaml:4:56", "leaf1 is given two"],
  [["{ set: { device: leaf1, path: /mtu, value: } }"], "work.yaml:4:", "value is empty"],
  [["{ put: absent.yaml }"], "work.yaml:4:12", "there is no file absent.yaml"],
  [["{ delete: { device: role=core, path: /mtu } }"], "work.yaml:4:25", "role=core"],
  [[SET, "{ check: state, witnesses: [leaf9] }"], "work.yaml:5:21", "no device leaf9"],
  [["{ wait: 30s }"], "work.yaml:3:1", "no step changes anything"],
])("%j is refused at its place", ([steps, place, message]) => {
  const text = expand(steps).diagnostics.map(formatDiagnostic).join("\n");
  expect(text).toContain(place);
  expect(text).toContain(message);
});

test("a load gives each device its own lines, in one edit", () => {
  const load = '{ load: { text: "to leaf1", also: [{ device: leaf1, file: drain.cfg }] } }';
  const [{ steps }] = expand([load], "each: spine2").value;
  expect(steps[0].label).toBe("load text, drain.cfg");
  expect(steps[0].change).toMatchObject({
    devices: ["d-2", "d-l"],
    edit: { file: { text: "to leaf1" }, also: [{ devices: ["d-l"], file: { text: "router bgp 65002\n" } }] },
  });
});

describe("each", () => {
  const LOAD = "{ load: { file: drain.cfg } }";

  test("takes the devices of a selector in natural order, and those of a list as listed", () => {
    const order = (each) => expand([LOAD], `each: ${each}`).value.map(({ device }) => device);
    expect(order("role=spine")).toEqual(["spine2", "spine10"]);
    expect(order("[spine10, role=spine]")).toEqual(["spine10", "spine2"]);
  });

  test("refuses two terms that YAML reads as two selectors", () => {
    expect(expand([LOAD], "each: [role=spine,role=leaf]").diagnostics).toMatchObject([{ code: "selector-syntax" }]);
  });

  test("fills expressions in files and values, and leaves a text without one alone", () => {
    const set = '{ set: { path: /x, value: { name: "to ${device}", hash: "$1$$a" } } }';
    const [{ steps }] = expand([LOAD, set], "each: spine2").value;
    expect(steps[0].change).toMatchObject({ devices: ["d-2"], edit: { file: { text: "router bgp 65002\n" } } });
    expect(JSON.parse(steps[1].change.edit.value)).toEqual({ name: "to spine2", hash: "$1$$a" });
  });

  test("ends each round with one check, unless checkEach is false", () => {
    const kinds = (steps, more = "") => expand(steps, `each: spine2\n${more}`).value[0].steps.map(({ kind }) => kind);
    expect(kinds([LOAD])).toEqual(["change", "check"]);
    expect(kinds([LOAD, "{ check: state }"])).toEqual(["change", "check"]);
    expect(kinds([LOAD], "checkEach: false")).toEqual(["change"]);
  });
});
