/** The published JSON Schemas of plans and their readers say the same of every document. */
import { readFileSync, writeFileSync } from "node:fs";
import { Ajv2020 } from "ajv/dist/2020.js";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { headerSchema } from "../../../plan/documents/header-schema.ts";
import { headerFormat, sectionFormat } from "../../../plan/documents/plan-document.ts";
import { planFileFormat, planFileSchema } from "../../../plan/documents/plan-file.ts";
import { readForm } from "../../../plan/documents/read-form.ts";
import { sectionSchema } from "../../../plan/documents/section-schema.ts";
import { planJsonSchemas } from "../../support/schemas/plan-schemas.ts";
import { type Fields, type Json, changedJson } from "../../support/changed-json.ts";

const schemaFile = (name: string): URL => new URL(`../../../docs/schemas/${name}.schema.json`, import.meta.url);
const digest = "0123456789abcdef".repeat(4);

const header: Fields = {
  format: headerFormat,
  direction: "enforce",
  policy: "per-device",
  scope: { kind: "devices", devices: ["r1"], paths: ["/a:b"] },
  allowUnrelated: false,
  includeDrift: true,
  proposal: digest,
  approval: { policy: "p", approvals: 1, author: "may-approve" },
  affected: [
    {
      service: "s",
      status: "inconsistent",
      because: [{ device: "r1", path: "/a:b", reason: "missing", required: 5 }],
      more: 2,
    },
  ],
  sections: { r1: digest },
};

const operation: Fields = { path: "/a:b", causes: [{ kind: "service-put", service: "s" }], impact: "ordinary" };
const section: Fields = {
  format: sectionFormat,
  device: "d-1",
  name: "r1",
  ...Object.fromEntries(
    ["goalBefore", "goalAfter", "observation", "expectedState", "moduleSet", "profile"].map((name) => [name, digest]),
  ),
  datastore: "running",
  defaultsMode: "trim",
  completeness: "complete",
  operations: [
    {
      op: "move",
      ...operation,
      insert: Object.fromEntries([
        ["where", "after"],
        ["anchor", "/a:c"],
      ]),
    },
    { op: "create", ...operation, after: { k: [null] }, implied: [{ path: "/a:d", before: 1 }] },
    { op: "replace", ...operation, before: 1, after: "2" },
  ],
  services: [
    {
      service: "s",
      effect: "put",
      lines: [
        { kind: "removed", path: "/a:b", existedSince: 3 },
        { kind: "kept", path: "/a:b", keptBy: [{ service: "t", relation: "owns" }], reason: "owned", setBy: "import" },
      ],
    },
  ],
  impact: { ordinary: 3 },
  findings: [
    { kind: "taken-along", path: "/a:b", reason: "referenced", for: "/a:c" },
    { kind: "drift", scope: "unrelated", op: "create", path: "/a:b", expected: true },
  ],
};

const file: Fields = {
  ...{ format: planFileFormat, plan: "p-1", digest, author: "alice", opened: "2026-01-01T00:00:00Z" },
  ...{ documents: { [digest]: "{}" }, sha256: digest },
};

describe.each([
  ["plan-header", headerSchema, header],
  ["plan-section", sectionSchema, section],
  ["plan-file", planFileSchema, file],
] as const)("%s", (name, schema, document) => {
  if (process.env["UPDATE_GOLDEN"] === "1")
    writeFileSync(schemaFile(name), `${JSON.stringify(planJsonSchemas[name], null, 2)}\n`);
  const published = JSON.parse(readFileSync(schemaFile(name), "utf8")) as object;
  const validate = new Ajv2020({ strict: true }).compile(published);
  const verdicts = (value: Json) => ({ reader: readForm(schema, value).kind === "ok", schema: validate(value) });

  test("the published schema is that of the code, and takes such a document", () => {
    expect(published).toEqual(JSON.parse(JSON.stringify(planJsonSchemas[name])));
    expect(verdicts(document)).toEqual({ reader: true, schema: true });
  });

  test("reader and schema agree on documents in which anything was changed", async () => {
    const places = JSON.stringify(document).split(/[,[{]/u).length;
    const words = [digest, "after", "create", "drift", "s", "/a:b", 0, -1, 1.5, 2 ** 53, null, [], {}, true];
    const counts = { taken: 0, refused: 0 };
    await fc.assert(
      fc.property(changedJson([document], { places, words }), (changed) => {
        const { reader, schema } = verdicts(changed);
        counts[reader ? "taken" : "refused"] += 1;
        expect([reader, JSON.stringify(changed)]).toEqual([schema, JSON.stringify(changed)]);
      }),
      { numRuns: 2_000 },
    );
    // A law about refusals alone would say nothing.
    expect(Math.min(counts.taken, counts.refused)).toBeGreaterThan(50);
  });
});
