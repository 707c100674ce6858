/** docs/reference/limits.md is generated from model/input-limits.ts. UPDATE_GOLDEN=1 writes it. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import {
  INPUT_LIMITS,
  INVENTORY_COLUMNS,
  INVENTORY_DEVICES,
  INVENTORY_VALUES,
  type InputLimit,
  YAML_CHARACTERS,
  countText,
  sizeText,
} from "../../../model/input-limits.ts";
import { ROOT } from "./pages.ts";

const INTRODUCTION = `# Input limits

Tenure checks these limits before it parses a file or standard input, and a refusal names the file and the limit.
A YAML document also has at most ${countText(YAML_CHARACTERS)} characters.

| Input | Size | Lines | Characters in a line | Other limits |
|---|---|---|---|---|
`;

const OTHERS: Readonly<Record<string, readonly string[]>> = {
  inventory: [
    `${countText(INVENTORY_DEVICES)} devices in one load`,
    `${countText(INVENTORY_VALUES)} values, counting ranges and inherited variables`,
  ],
  cliCommands: ["Applies to `tenure load`, and to text that a device did not print"],
  inventoryRows: [`${countText(INVENTORY_COLUMNS)} CSV columns`],
};

function rowOf([kind, { what, bytes, lines, lineLength, totalBytes, jsonValues }]: [string, InputLimit]): string {
  const others = [
    ...(totalBytes === undefined ? [] : [`${sizeText(totalBytes)} for all files together`]),
    ...(jsonValues === undefined ? [] : [`${countText(jsonValues)} JSON values`]),
    ...(OTHERS[kind] ?? []),
  ];
  const name = what.replace(/^[a-z](?=[a-z]*(?:[ ,]|$))/u, (first) => first.toUpperCase());
  const counts = [lines, lineLength].map((count) => (count === undefined ? "" : countText(count)));
  return `| ${[name, sizeText(bytes), ...counts, others.join("; ")].join(" | ")} |\n`;
}

test("docs/reference/limits.md matches the source; UPDATE_GOLDEN=1 rewrites it", () => {
  const file = join(ROOT, "docs", "reference", "limits.md");
  const page = INTRODUCTION + Object.entries(INPUT_LIMITS).map(rowOf).join("");
  if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(file, page);
  expect(readFileSync(file, "utf8")).toBe(page);
});
