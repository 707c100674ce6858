/** Choices that the contract leaves open are marked in the code and told in decision 0050: the same ones. */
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
  const decision = readFileSync(new URL("docs/decisions/0050-site-compiler.md", root), "utf8");
  const told = [...decision.matchAll(/^\| `([a-z-]+)` \|/gm)].map(([, name]) => name);
  expect(marked.length).toBeGreaterThan(10);
  expect([...marked].sort()).toEqual([...told].sort());
});
