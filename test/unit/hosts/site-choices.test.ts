/** Choices that the contract leaves open are marked in the code and listed in the design note: the same ones. */
import { readFileSync, readdirSync } from "node:fs";
import { expect, test } from "vitest";

const root = new URL("../../../", import.meta.url);

test("every open choice has its mark and its row", () => {
  const folder = new URL("hosts/", root);
  const sources = readdirSync(folder).map((name) => readFileSync(new URL(name, folder), "utf8"));
  const marks = sources.flatMap((text) =>
    [...text.matchAll(/\/\/ Open choices? (.*)\.$/gm)].map(([, names]) => names ?? ""),
  );
  const marked = marks.flatMap((names) => [...names.matchAll(/`([a-z-]+)`/g)].map(([, name]) => name));
  const note = readFileSync(new URL("docs/development/design/site-compiler.md", root), "utf8");
  const told = [...note.matchAll(/^\| `([a-z-]+)` \|/gm)].map(([, name]) => name);
  expect(marked.length).toBeGreaterThan(10);
  expect([...marked].sort()).toEqual([...told].sort());
});
