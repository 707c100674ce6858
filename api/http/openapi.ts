/** Serves an OpenAPI 3.1 document made from the route declarations. */
import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { type RouteDeclaration, route } from "./route.ts";

export interface DeclaredRoute extends RouteDeclaration {
  readonly method: string;
  readonly url: string;
}

declare module "fastify" {
  interface FastifyInstance {
    readonly declaredRoutes: readonly DeclaredRoute[];
  }
}

const errorSchema = z.looseObject({ code: z.string(), message: z.string(), remedy: z.string().optional() });

/** Call it before adding other routes. From then on, adding a route without a declaration throws. */
export function addOpenApi(app: FastifyInstance, version: string): void {
  const routes: DeclaredRoute[] = [];
  app.decorate("declaredRoutes", routes);
  app.addHook("onRoute", ({ method, url, config }) => {
    if (config?.declaration === undefined) throw new TypeError(`${url} has no role: declare it with route()`);
    if (method !== "HEAD") routes.push({ ...config.declaration, method: String(method), url });
  });
  route(app, "GET /v1/openapi.json", {
    role: "viewer",
    summary: "Get this OpenAPI document",
    handle: () =>
      openApiDocument(
        routes.filter(({ url }) => url.startsWith("/v1/")),
        version,
      ),
  });
}

function openApiDocument(routes: readonly DeclaredRoute[], version: string): object {
  const paths: Record<string, Record<string, object>> = {};
  const schemas: Record<string, unknown> = { Error: jsonSchema(errorSchema) };
  for (const declared of routes) {
    const { url, method, body } = declared;
    (paths[url.replace(/:(\w+)/gu, "{$1}")] ??= {})[method.toLowerCase()] = operation(declared);
    if (body !== undefined) schemas[operationId(declared)] = component(body, operationId(declared));
  }
  return {
    openapi: "3.1.0",
    info: { title: "Tenure", version },
    paths,
    components: { schemas, securitySchemes: { token: { type: "http", scheme: "bearer" } } },
  };
}

function operation(declared: DeclaredRoute): object {
  const { url, role, summary, body, query, status = 200 } = declared;
  const id = operationId(declared);
  const inPath = [...url.matchAll(/:(\w+)/gu)].map(([, name]) => ({
    name,
    in: "path",
    required: true,
    schema: { type: "string" },
  }));
  return {
    operationId: id,
    summary,
    tags: [url.split("/")[2]],
    security: role === "public" ? [] : [role].flat().map((each) => ({ token: [each] })),
    parameters: [...inPath, ...(query === undefined ? [] : queryParameters(query))],
    requestBody: body && { required: !body.safeParse({}).success, content: jsonContent(id) },
    responses: {
      [status]: { description: "Success" },
      default: { description: "Error", content: jsonContent("Error") },
    },
  };
}

/** `GET /v1/plans/:plan` is `getPlansByPlan`. */
function operationId({ method, url }: DeclaredRoute): string {
  const words = url.slice("/v1".length).replaceAll(":", "by/");
  return method.toLowerCase() + words.replace(/\W+(\w)/gu, (_, letter: string) => letter.toUpperCase());
}

function queryParameters(query: z.ZodType): readonly object[] {
  const { properties = {}, required = [] } = jsonSchema(query);
  return Object.entries(properties).map(([name, schema]) => ({
    name,
    in: "query",
    required: required.includes(name),
    schema,
  }));
}

function jsonContent(name: string): object {
  return { "application/json": { schema: { $ref: `#/components/schemas/${name}` } } };
}

/** References within a recursive schema have to start at the document's root. */
function component(schema: z.ZodType, name: string): unknown {
  return JSON.parse(JSON.stringify(jsonSchema(schema)).replaceAll('"$ref":"#', `"$ref":"#/components/schemas/${name}`));
}

function jsonSchema(schema: z.ZodType): z.core.JSONSchema.BaseSchema {
  const { $schema: _dialect, ...converted } = z.toJSONSchema(schema, { io: "input", unrepresentable: "any" });
  return converted;
}
