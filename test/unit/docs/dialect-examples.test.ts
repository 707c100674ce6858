import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { ownDialect, replayed } from "../../support/cli/transcript.ts";

const pages = ["dialects", "dialect-commands"]
  .map((name) => readFileSync(`docs/reference/${name}.md`, "utf8"))
  .join("");
const examples = Array.from(pages.matchAll(/```patterns\n([^`]*)```\n```(\w+)\n([^`]*)\n```/gu), (match) => ({
  heading: pages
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
