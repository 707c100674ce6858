import { expect, test } from "vitest";
import { MAX_BYTES, bounded, visibleJson } from "../../../client/mcp/bounded.ts";
import { toolResult } from "../../../client/mcp/tool.ts";
import { clearSecrets, withoutSecrets } from "../../../services/review/clear-secrets.ts";

test.each([
  ["a long list", { rows: Array.from({ length: 3000 }, (_, index) => index) }],
  ["a long string", { text: "😀".repeat(20_000) }],
  ["a large map", Object.fromEntries(Array.from({ length: 3000 }, (_, index) => [index, 1]))],
  ["a long member name", { ["k".repeat(MAX_BYTES)]: 1 }],
])("%s is cut, and the cut is reported", (_, value) => {
  const result = bounded(value);
  expect(Buffer.byteLength(visibleJson(result))).toBeLessThanOrEqual(MAX_BYTES);
  expect(result.cut).toHaveLength(1);
});

test("a page that lost rows has no cursor, which would skip them", () => {
  const rows = Array.from({ length: 100 }, () => "x".repeat(900));
  expect(toolResult({ data: { rows }, totals: { rows: 500 }, next: "cursor" }).structuredContent).toMatchObject({
    cut: [{ at: "/rows", shown: 32, total: 500 }],
    next: undefined,
  });
});

test("invisible characters are escaped without changing the value", () => {
  const value = { text: "a\u009b\u202e\u{e0041}\n" };
  expect(visibleJson(value)).toMatch(/^[ -~]+$/u);
  expect(JSON.parse(visibleJson(value))).toEqual(value);
});

test.each([
  [{ path: "/m:a/psk", found: { kind: "plain", type: "string", text: "ab" } }, 'table "ab"', 'table "(redacted)"'],
  [{ path: "/m:a", before: { peer: [{ psk: 'a"(', name: "b" }] } }, 'b "a\\"("', 'b "(redacted)"'],
  [{ path: "/m:a/psk", after: "one\ntwo" }, "| two", "| (redacted)"],
  [["/m:a[psk='ab']/b"], "a ab b", "a (redacted) b"],
  [{}, '"$6$salt$hash" fails', '"(redacted)" fails'],
  [{ path: "/m:a/psk", value: { kind: "plain", type: "boolean", text: "true" } }, "true", "true"],
])("the secrets in %j are hidden in %s", (data, text, shown) => {
  const secrets = clearSecrets([data, text], (steps) => steps.at(-1) === "psk");
  expect(withoutSecrets({ text }, secrets)).toEqual({ text: shown });
});
