/** Environment settings of the YANG compiler and its cache. */
import { homedir } from "node:os";
import { isAbsolute, join, resolve } from "node:path";
import { type Result, failure, ok } from "../../model/diagnostic.ts";
import { DEFAULT_MAX_NODES, MAX_NODES_SETTING } from "../../model/yang/node-budget.ts";

type Environment = Readonly<Record<string, string | undefined>>;

/** `schemas` in `TENURE_CACHE_DIR`, else in `$XDG_CACHE_HOME/tenure`, else in `~/.cache/tenure`. */
export function schemaCacheFolder(environment: Environment = process.env): string {
  const own = environment["TENURE_CACHE_DIR"] ?? "";
  if (own !== "") return resolve(own, "schemas");
  const xdg = environment["XDG_CACHE_HOME"] ?? "";
  return join(isAbsolute(xdg) ? xdg : join(homedir(), ".cache"), "tenure", "schemas");
}

export function maxSchemaNodes(environment: Environment = process.env): Result<number> {
  const text = environment[MAX_NODES_SETTING] ?? "";
  if (text === "") return ok(DEFAULT_MAX_NODES);
  if (/^[1-9]\d{0,9}$/.test(text)) return ok(Number(text));
  const message = `invalid ${MAX_NODES_SETTING}: ${JSON.stringify(text)}`;
  const expected = `a positive integer, such as ${String(DEFAULT_MAX_NODES)}`;
  return failure([{ code: "setting-invalid", severity: "error", message, places: [], expected }]);
}
