import { expect, test } from "vitest";
import { formatDiagnostic } from "../../../../model/diagnostic.ts";
import { readTerms } from "../../../../server/integrations/ci/terms/read-terms.ts";

const block = (text: string) => `Why.\n\n\`\`\`tenure\n${text}\n\`\`\`\n`;
const window = (from: string, zone = "Europe/Berlin") =>
  block(`window:\n  from: ${from}\n  until: 2031-01-01 00:00\n  zone: ${zone}`);
function read(description: string) {
  const result = readTerms(description);
  return result.kind === "ok" ? result.value : result.diagnostics.map(formatDiagnostic).join("\n");
}

test.each([
  ["2030-01-05 22:00", "2030-01-05T21:00Z"],
  ["2030-07-06T22:00", "2030-07-06T20:00Z"],
  ["2030-03-31 03:00", "2030-03-31T01:00Z"],
  ["2030-10-27 02:30+01:00", "2030-10-27T01:30Z"],
])("%s in Berlin is %s", (local, utc) => {
  expect(read(window(local))).toMatchObject({ window: { at: Date.parse(utc) } });
});

test("a window without offsets or a zone is in the team's zone, which then counts for the digest", () => {
  const local = block("window: { from: 2030-01-05 22:00, until: 2031-01-01 00:00 }");
  const { digest } = read(window("2030-01-05 22:00"));
  expect(readTerms(local, "Europe/Berlin").value).toMatchObject({
    window: { at: Date.parse("2030-01-05T21:00Z") },
    digest,
  });
  expect(read(local)).toContain("has no offset");
  const exact = block("window: { from: 2030-01-05T22:00Z, until: 2031-01-01T00:00Z }");
  expect(readTerms(exact, "Europe/Berlin").value.digest).toBe(read(exact).digest);
});

test.each([
  [window("2030-03-31 02:30"), "5:3: window.from: 2030-03-31 02:30 does not exist"],
  [window("2030-10-27 02:30"), "5:3: window.from: 2030-10-27 02:30 occurs twice"],
  [window("2030-07-06 22:00+01:00"), "5:3: window.from: Europe/Berlin has another offset"],
  [window("2030-02-30 22:00"), "5:3: window.from: expected a time"],
  [window("+2h"), "5:3: window.from: expected a time"],
  [window("2031-01-02 00:00"), "6:3: window.until: must be later"],
  [window("2030-01-05 22:00", "Europe/Berln"), "7:3: window.zone: unknown time zone"],
  [window("2030-01-05 22:00", "EST"), "7:3: window.zone: unknown time zone"],
  [block("window: { from: 2030-01-05 22:00, until: 2030-01-06 02:00 }"), "4:11: window.from: 2030-01-05 22:00 has no"],
  [block("windwo: {}"), "4:1: unknown field windwo"],
  [block("nextCredentials: env:X"), "4:1: unknown field nextCredentials"],
  [block("checks: [bpg]"), "4:10: checks.0.check"],
  [block("policy: per-device") + block("checks: [bgp]"), "8:1: only one tenure block"],
  ["```tenure\npolicy: per-device", "1:1: the block is not closed"],
  ["> ```tenure\n> policy: per-device\n> ```", "1:1: ```tenure must be alone"],
])("bad terms are refused with their place: %j", (description, message) => {
  expect(read(description)).toContain(`description:${message}`);
});

test.each(["", block("# nothing"), `<!--\n${block("x: 1")}-->`, `~~~~\n${block("x: 1")}~~~~`, "```tenure ci plan```"])(
  "%j states nothing",
  (description) => {
    expect(read(description)).toBeUndefined();
  },
);

test("layout, short forms and the text around the block do not change the digest", () => {
  const { digest } = read(block("checks: [bgp]\nrollout: { canary: r1 }")) as { digest: string };
  const other = "  ~~~ Tenure\r\n  rollout:\r\n    canary: [r1] # first\r\n  checks:\r\n  - check: bgp\r\n  ~~~\r\nBye";
  expect(read(other)).toMatchObject({ digest });
  expect(read(block("checks: [bgp]\nrollout: { canary: r2 }"))).not.toMatchObject({ digest });
});
