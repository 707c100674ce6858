/** The golden plans show every word that a section can say: a new kind of operation or finding comes with a story. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type JsonSchema, planJsonSchemas } from "../support/schemas/plan-schemas.ts";

/** No planner of ours says these; a plan of another version may. */
const NEVER = [
  "completeness incomplete",
  // Each entry is put behind the one before it.
  "insert last",
  "insert before",
  // A put now refuses such a literal.
  "findings secret-literal",
  // Needs an earlier read of unmanaged nodes; see test/pipeline/set-text.test.ts.
  "effect changed",
  // Of a device, not of a plan.
  "datastore candidate",
  "datastore startup",
  "defaultsMode report-all",
  // Needs a service that was removed with --keep; see pipeline-adoption.test.ts.
  "reason released",
  // Need a service from a user's put; see test/peers/resource-removal.test.ts.
  "reason existed",
  "reason replaced",
  // Need a put with repairs, or of several services; see test/pipeline/directory-puts.test.ts.
  "repair drift",
  "repair override",
  "causes implied",
  // Need the state tables of a device; see test/pipeline/state.test.ts.
  "onLoss report",
  "onLoss undo",
  // Needs a CLI device that can ping; see test/pipeline/exec.test.ts.
  "checks ping",
  // Need a device with filters; see test/pipeline/filters-plans.test.ts.
  "verdict same",
  "verdict changed",
  "verdict unknown",
];

const members = (schema: JsonSchema, name: string): Readonly<Record<string, JsonSchema>> =>
  (schema[name] ?? {}) as Readonly<Record<string, JsonSchema>>;
const branches = (schema: JsonSchema): readonly JsonSchema[] => (schema["oneOf"] ?? []) as readonly JsonSchema[];

/** Every word of a fixed vocabulary, after the member that has it. */
function vocabulary(schema: JsonSchema, name: string): readonly string[] {
  const words = (schema["const"] === undefined ? (schema["enum"] ?? []) : [schema["const"]]) as readonly string[];
  return [
    ...words.map((word) => `${name} ${word}`),
    ...branches(schema).flatMap((branch) => vocabulary(branch, name)),
    ...(schema["items"] === undefined ? [] : vocabulary(schema["items"] as JsonSchema, name)),
    ...Object.entries(members(schema, "properties")).flatMap(([member, each]) =>
      vocabulary(each, TAGS.has(member) ? name : member),
    ),
  ];
}
/** Members that say which branch of a union it is: their words are told by the member that holds it. */
const TAGS = new Set(["kind", "where"]);

function said(value: unknown, name: string): readonly string[] {
  if (typeof value === "string") return [`${name} ${value}`];
  if (Array.isArray(value)) return value.flatMap((each) => said(each, name));
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([member, each]) => said(each, TAGS.has(member) ? name : member));
}

test("every word occurs", () => {
  const heard = new Set<string>();
  for (const folder of ["plan", "whole-plan"].map((each) => join(import.meta.dirname, each))) {
    for (const story of readdirSync(folder)) {
      const file = readdirSync(join(folder, story)).find((each) => each.endsWith("-output-plan.json")) ?? "none";
      const document = JSON.parse(readFileSync(join(folder, story, file), "utf8")) as { readonly section?: object };
      const section = document.section ?? document;
      for (const word of said(section, "section")) heard.add(word);
      for (const impact of Object.keys((section as { readonly impact: object }).impact)) heard.add(`impact ${impact}`);
    }
  }
  const unheard = vocabulary(planJsonSchemas["plan-section"], "section").filter((word) => !heard.has(word));
  expect([...new Set(unheard)].sort()).toEqual([...NEVER].sort());
});
