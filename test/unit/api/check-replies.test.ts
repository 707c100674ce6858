import { expect, test } from "vitest";
import { z } from "zod";
import { replyProblem } from "../../../api/http/check-replies.ts";

const reply = z.array(z.object({ name: z.string(), data: z.unknown().optional() }));
const declaration = { role: "viewer", summary: "", reply } as const;

test.each([
  [200, [{ name: "a", data: { any: 1 } }], undefined],
  [200, [{ name: 1 }], expect.stringMatching(/^0\.name: /u)],
  [200, [{ name: "a" }, { name: "b", extra: 1 }], "1.extra is not declared"],
  [202, [], "status 202 is not declared"],
  [409, { code: "stale", message: "stale" }, undefined],
  [409, { message: "stale" }, expect.stringMatching(/^code: /u)],
])("status %d with %j", (status, body, problem) => {
  expect(replyProblem(declaration, status, JSON.stringify(body))).toEqual(problem);
});
