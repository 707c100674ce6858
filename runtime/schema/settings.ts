/** Environment settings of the YANG compiler and its cache. */
import { join } from "node:path";
import { type Result, failure, ok } from "../../model/diagnostic.ts";
import { DEFAULT_MAX_NODES, MAX_NODES_SETTING } from "../../model/yang/tree/node-budget.ts";
import type { Environment } from "../environment.ts";
import { cacheFolder } from "../paths.ts";

export function schemaCacheFolder(environment: Environment = process.env): string {
  return join(cacheFolder(environment), "schemas");
}

export function maxSchemaNodes(environment: Environment = process.env): Result<number> {
  const text = environment[MAX_NODES_SETTING] ?? "";
  if (text === "") return ok(DEFAULT_MAX_NODES);
  if (/^[1-9]\d{0,9}$/.test(text)) return ok(Number(text));
  const message = `invalid ${MAX_NODES_SETTING}: ${JSON.stringify(text)}`;
  const expected = `a positive integer, such as ${String(DEFAULT_MAX_NODES)}`;
  return failure([{ code: "setting-invalid", severity: "error", message, places: [], expected }]);
}
