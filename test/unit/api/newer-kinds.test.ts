/** Which clients get a calendar or a procedure. */
import { expect, test } from "vitest";
import { refuseUnknownDocument, withKnownKind } from "../../../api/http/newer-kinds.ts";

const actor = { "x-tenure-actor": "ann" };
const named = (agent: string) => ({ ...actor, "user-agent": agent });
const store = { plans: async () => [] };

function refusal(document: object, headers: object): Promise<string | undefined> {
  const reading = refuseUnknownDocument(store, { digest: "d", text: JSON.stringify(document) }, { headers });
  return reading.catch((error) => error.message);
}

test.each([
  ["a CLI that does not name its release", actor, "definition", true],
  ["the MCP server of such a CLI", { ...actor, "x-tenure-agent": "bot" }, "definition", true],
  ["0.18", named("tenure/0.18.0"), "definition", true],
  ["0.19", named("tenure/0.19.0"), "calendar", true],
  ["0.21", named("tenure/0.21.0"), "calendar", true],
  ["0.22", named("tenure/0.22.0"), "calendar", false],
  ["1.0", named("tenure/1.0.0"), "calendar", false],
  ["another program", named("curl/8.5.0"), "calendar", false],
])("the kinds for %s", async (_client, headers, kind, isRefused) => {
  expect(withKnownKind({ kind: "calendar" }, { headers }).kind).toBe(kind);
  const expected = isRefused ? expect.stringContaining("the plan is a procedure") : undefined;
  expect(await refusal({ format: "tenure-plan/1", procedure: {} }, headers)).toEqual(expected);
});

test("a plan with a parameter named procedure is no procedure", async () => {
  const header = { format: "tenure-plan/1", instances: [{ after: { parameters: { procedure: "x" } } }] };
  expect(await refusal(header, actor)).toBeUndefined();
});
