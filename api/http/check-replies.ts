/** With `TENURE_CHECK_REPLIES=1`, as in all tests, a reply that differs from its declaration becomes an error. */
import type { FastifyInstance } from "fastify";
import type { z } from "zod";
import { errorBody } from "../../contract/api/common.ts";
import type { RouteDeclaration } from "../../contract/api/route.ts";

export function checkReplies(app: FastifyInstance): void {
  app.addHook("onSend", ({ method, routeOptions: { url = "", config } }, reply, payload, done) => {
    const problem =
      url.startsWith("/v1/") && config.declaration && typeof payload === "string"
        ? replyProblem(config.declaration, reply.statusCode, payload)
        : undefined;
    if (problem !== undefined) reply.code(500);
    const error = problem && { code: "internal", message: `invalid reply of ${method} ${url}: ${problem}` };
    done(null, error ? JSON.stringify(error) : payload);
  });
}

export function replyProblem(declaration: RouteDeclaration, status: number, body: string): string | undefined {
  if (status >= 400) return mismatch(errorBody, JSON.parse(body));
  if (status !== (declaration.status ?? 200)) return `status ${status} is not declared`;
  return declaration.reply && mismatch(declaration.reply, JSON.parse(body));
}

function mismatch(schema: z.ZodType, reply: unknown): string | undefined {
  const { data, error } = schema.safeParse(reply);
  if (error !== undefined) return error.issues.map(({ path, message }) => `${path.join(".")}: ${message}`).join("; ");
  const field = droppedField(reply, data);
  return field && `${field} is not declared`;
}

/** Parsing drops the fields that a schema does not declare. */
function droppedField(sent: unknown, parsed: unknown): string | undefined {
  if (typeof sent !== "object" || sent === null || sent === parsed) return undefined;
  for (const [key, child] of Object.entries(sent)) {
    if (key === "__proto__") continue;
    if (!Object.hasOwn(parsed as object, key)) return key;
    const below = droppedField(child, Reflect.get(parsed as object, key));
    if (below !== undefined) return `${key}.${below}`;
  }
  return undefined;
}
