import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { BUILT_IN_TYPES } from "../../../codec/cli/grammar/word-types.ts";
import { PROPERTIES } from "../../../codec/cli/pattern.ts";
import { commandLines, commandsBetween } from "../../../plan/cli/commands.ts";
import { ownDialect, replayed } from "../../support/cli/transcript.ts";

const page = readFileSync("docs/reference/dialects.md", "utf8");
const examples = Array.from(page.matchAll(/```patterns\n([^`]*)```\n\n```(\w+)\n([^`]*)\n```/gu), (match) => ({
  heading: page
    .slice(0, match.index)
    .match(/^#+ .*/gmu)
    .at(-1),
  patterns: match[1],
  kind: match[2],
  text: match[3],
}));
const FIELDS = { daemons: ["zebra"], blocks: [{ start: "^banner ", end: "EOF" }] };

test.each(examples.filter(({ kind }) => kind === "session"))(
  "the session under $heading is as predicted",
  ({ patterns, text }) => {
    expect(replayed(ownDialect(patterns, FIELDS), text)).toBe(text);
  },
);

test.each(examples.filter(({ kind }) => kind === "change"))(
  "the change under $heading has these commands",
  ({ patterns, text }) => {
    const { dialect, read } = ownDialect(patterns, FIELDS);
    const rows = (marks) => text.split("\n").flatMap((row) => (marks.includes(row[0]) ? row.slice(2) : []));
    const plan = commandsBetween(dialect, read(rows(" -").join("\n")), read(rows(" +").join("\n")));
    if (plan.kind === "ok") expect(commandLines(plan.value.commands)).toEqual(rows(">"));
    else expect(plan.diagnostics.map(({ message }) => message)).toEqual(rows("!"));
  },
);

test("every property has an example, and every type is listed", () => {
  const used = new Set(examples.flatMap(({ patterns }) => patterns.match(/(?<=%)[\w-]+/gu)));
  expect(Object.keys(PROPERTIES).filter((name) => !used.has(name))).toEqual([]);
  expect([...BUILT_IN_TYPES.keys()].filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
});
