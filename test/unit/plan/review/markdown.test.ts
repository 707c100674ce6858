import { expect, test } from "vitest";
import { markdownCode, markdownText } from "../../../../plan/review/markdown.ts";

test.each([
  ["mtu 1500 -> 9000 (eth0).", "mtu 1500 -> 9000 (eth0)."],
  ["<img src=x> **ok** [a](b)", "`<img` src=x> `**ok**` `[a](b)`"],
  ["@team #12 https://example.net", "`@team` `#12` `https://example.net`"],
  ["at 14:02:11Z :tada: :100:", "at 14:02:11Z `:tada:` `:100:`"],
  ["a`b ``", "`` a`b `` ``` `` ```"],
  ["one\n## two", "`one\\n##` two"],
])("%j stays text", (text, markdown) => {
  expect(markdownText(text)).toBe(markdown);
});

test("no line can close its code block", () => {
  expect(markdownCode("diff", ["```", "a\n````"])).toEqual(["`````diff", "```", "a\\n````", "`````"]);
});
