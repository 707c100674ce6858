import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { z } from "zod";
import { displayedSchema } from "../../../console/pages/services/form/form-schema.ts";
import { integerValue, yamlText, yamlValue } from "../../../console/pages/services/form/form-values.ts";
import {
  SOURCE,
  consentsOf,
  documentOf,
  draftOf,
  isSameDocument,
  problemsOf,
  withConsent,
} from "../../../console/pages/services/form/instance-draft.ts";
import { fieldTitle, kindSchema } from "../../../console/pages/services/form/kind-schema.ts";
import { parameterValidator } from "../../../console/pages/services/form/validator.ts";
import { CORE_KINDS } from "../../../resources/kinds.ts";
import { readSubmission } from "../../../services/documents/documents.ts";
import { checkParameters } from "../../../services/documents/parameters.ts";

const definition = { name: "d", version: "1" };
const edit = (text: string, secretParameters: readonly string[] = []) =>
  draftOf({ definition, schema: {}, secretParameters, instance: { text } });

const STORED = `kind: service
definition: d
version: "1"
pinned: false
name: a
description: "two\\nlines"
targets: ["role=leaf,site=ams", r1]
parameters:
  big: 18446744073709551615
  digits: "18446744073709551615"
  tpid: 0x8100
  flag: TRUE
  empty: ""
  none: []
  order: { z: 1, a: 2 }
  note: "(secret 1)"
  users:
    - { name: ann, word: hunter2 }
    - { name: bob, word: { secretRef: "env:BOB" } }
    - { name: eve, word: 123456 }
  password: swordfish
  old-password: null
  hash: "$6$abcdefgh"
`;

test("an unchanged draft gives the stored document, and holds no secret among its fields", () => {
  const draft = edit(STORED, ["word"]);
  expect(documentOf(draft)).toBe(STORED);
  expect(JSON.stringify(draft.parameters)).not.toMatch(/hunter2|123456|swordfish|abcdefgh/u);
  expect(JSON.stringify(draft.parameters)).toContain("env:BOB");
});

test("a resource can ask to wait, and a peer also to pass all routes", () => {
  const text = "kind: BGPPeer\nname: p\ntargets: [r1]\nwait: true\nspec: { address: 192.0.2.1, peerAs: 64511 }\n";
  const peer = draftOf({
    definition: { name: "BGPPeer", version: "1" },
    schema: {},
    secretParameters: [],
    instance: { text },
  });
  expect([peer, edit("kind: VRF\n"), edit(STORED)].map(consentsOf)).toEqual([["allRoutes", "wait"], ["wait"], []]);
  expect(parse(documentOf({ ...peer, ...withConsent(peer, "allRoutes", true) }))).toEqual({
    ...parse(text),
    allRoutes: true,
  });
  expect(parse(documentOf({ ...peer, ...withConsent(peer, "wait", false) }))).not.toHaveProperty("wait");
});

test("a secret moves with its list entry", () => {
  const draft = edit(STORED, ["word"]);
  const parameters = { users: draft.parameters.users.slice(2) };
  expect(documentOf({ ...draft, parameters })).toContain("users:\n    - { name: eve, word: 123456 }\n");
});

test("typed text stays text, in a field and in a YAML control", async () => {
  const text = fc.oneof(
    fc.string({ unit: "binary" }),
    fc.constantFrom("0x10", "null", "1.5", "a: b", "\n---\n", " x ", " a\nb", "a\n\nb\n", "a \n b"),
  );
  await fc.assert(
    fc.property(text, (value) => {
      const document = documentOf({ ...edit(STORED), parameters: { value } });
      expect(readSubmission([{ name: "f", text: document }]).value.instances[0].parameters).toEqual({ value });
      for (const data of [value, [value], { list: [{ value }] }]) expect(yamlValue(yamlText(data))).toEqual(data);
    }),
    { seed: 1, numRuns: 40 },
  );
});

const SCHEMA = {
  type: "object",
  required: ["peers", "mtu"],
  $defs: { asn: { type: "integer", minimum: 1 } },
  properties: {
    mtu: { type: "integer", default: 9000 },
    mode: { enum: ["a", "b"], default: "b" },
    host: { type: "string", format: "ipv4" },
    peers: {
      type: "array",
      items: { type: "object", required: ["asn"], properties: { asn: { $ref: "#/$defs/asn" } } },
    },
  },
  if: { properties: { mode: { const: "a" } } },
  then: { required: ["extra"], properties: { extra: { type: "string" } } },
};
const check = (data: unknown) => parameterValidator(SCHEMA, []).rawValidation({}, data).errors;

test("the browser's check refuses nothing that the server accepts", () => {
  const peers = ["0x10", "18446744073709551615", "7"].map((text) => ({ asn: integerValue(text) }));
  expect(check({ host: "not checked", peers })).toEqual([]);
});

test("the browser's check names each wrong field", () => {
  expect(check({ mtu: integerValue("1.5"), peers: [{ asn: 0 }, {}, undefined] })).toEqual([
    { path: ["mtu"], message: "must be of type integer" },
    { path: ["peers", "0", "asn"], message: "must be at least 1" },
    { path: ["peers", "1", "asn"], message: "is required" },
    { path: ["peers", "2"], message: "needs a value" },
  ]);
  expect(check({ peers: yamlValue("[1,") })).toEqual([{ path: ["peers"], message: "is not valid YAML" }]);
});

test("the displayed schema has the fields of every branch, required ones first, and no default to fill in", () => {
  const { properties } = displayedSchema(SCHEMA);
  expect(Object.keys(properties)).toEqual(["peers", "mtu", "mode", "host", "extra"]);
  expect(properties.mtu).toEqual({ type: "integer", shownDefault: 9000 });
});

test("the server's diagnostics find their fields", () => {
  const text = documentOf({ ...edit(STORED), parameters: { mode: "a", peers: [{ asn: 1 }, { asn: 0 }, {}] } });
  const [instance] = readSubmission([{ name: SOURCE, text }]).value.instances;
  const { diagnostics } = checkParameters({ name: "d", parameters: SCHEMA }, instance);
  expect(problemsOf(diagnostics, text)).toEqual(
    expect.arrayContaining([
      { path: ["parameters", "extra"], message: "is required" },
      { path: ["parameters", "peers", 1, "asn"], message: "must be >= 1" },
      { path: ["parameters", "peers", 2, "asn"], message: "is required" },
    ]),
  );
});

test("an invalid field of the document is shown without its name, whatever the message says", () => {
  const text = documentOf({ ...edit(STORED), name: "no spaces", parameters: {} });
  const [error] = readSubmission([{ name: SOURCE, text }]).diagnostics;
  const [{ path, message }] = problemsOf([{ ...error, message: "reworded" }], text);
  expect(path).toEqual(["name"]);
  expect(error.message).toBe(`name: ${message}`);
});

test("a name that is taken is reported at the name", () => {
  const error = { code: "service-exists", severity: "error", message: "service a already exists", places: [] };
  expect(problemsOf([error], STORED)).toEqual([{ path: ["name"], message: error.message }]);
});

test("a YANG type error is placed at the one parameter that has the invalid value", () => {
  const error = { code: "rule-value", severity: "error", message: "out of range", invalidValue: "70000", places: [] };
  const pathFor = (parameters: object) => problemsOf([error], documentOf({ ...edit(STORED), parameters }))[0].path;
  expect(pathFor({ servers: [{ port: 514 }, { port: 70000 }] })).toEqual(["parameters", "servers", 1, "port"]);
  expect(pathFor({ port: 70000, cost: 70000 })).toEqual([]);
});

test("a resource keeps its other members and its expressions, which only the server checks", () => {
  const text = "kind: VLAN\nname: a\ntargets: [r1]\nfor: n in [1, 2]\nspec:\n  id: ${n}\n  name: old\n";
  const draft = draftOf({ definition: { name: "VLAN", version: "1" }, secretParameters: [], instance: { text } });
  const edited = { ...draft, parameters: { ...draft.parameters, name: "new" } };
  expect(parse(documentOf(edited))).toEqual(parse(text.replace("old", "new")));
  const validator = parameterValidator(kindSchema(z.toJSONSchema(CORE_KINDS.VLAN.schema, { io: "input" })), []);
  expect(validator.rawValidation({}, edited.parameters).errors).toEqual([]);
  expect(validator.rawValidation({}, { id: 5000 }).errors).toEqual([{ path: ["id"], message: "must be at most 4094" }]);
});

test.each([
  ["routerId", "Router ID"],
  ["ipv4", "IPv4"],
  ["nativeVlan", "Native VLAN"],
  ["vlans", "VLANs"],
  ["peerAs", "Peer AS"],
])("the field %s is labelled %s", (name, title) => expect(fieldTitle(name)).toBe(title));

test("a form is unchanged if only the order of its fields differs", () => {
  const text =
    "kind: service\nname: a\ndefinition: d\ntargets: [r1]\nparameters: { mtu: 9000, id: 18446744073709551615 }\n";
  const formOf = (written: string) =>
    draftOf({ definition: { name: "d" }, instance: { text: written }, secretParameters: [] });
  const initial = formOf(text);
  const { mtu, id } = initial.parameters;
  expect(isSameDocument({ ...initial, parameters: { id, mtu } }, initial)).toBe(true);
  expect(isSameDocument(formOf(text.replace("615", "614")), initial)).toBe(false);
  expect(isSameDocument({ ...initial, targets: "r1\nr2" }, initial)).toBe(false);
});
