import { expect, test } from "vitest";
import { z } from "zod";
import { startedSubmission } from "../../../contract/api/common.ts";
import type { RouteDeclaration } from "../../../contract/api/route.ts";
import { routes } from "../../../contract/api/routes.ts";

function takesWindow(body: z.ZodType): boolean {
  const { properties = {} } = z.toJSONSchema(body, { io: "input", unrepresentable: "any" });
  return "at" in properties && "until" in properties;
}

test("each request that makes a plan takes a window, apart from a freeze, which has times of its own", () => {
  const planning = Object.entries<RouteDeclaration>(routes).filter(([, { reply }]) => reply === startedSubmission);
  const lacking = planning.filter(([, { body }]) => !takesWindow(body)).map(([endpoint]) => endpoint);
  expect(lacking).toEqual(["POST /v1/freezes", "POST /v1/freezes/end"]);
});
