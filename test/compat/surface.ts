/** The public interface of an installation as lists of lines, so that "nothing was removed" is a subset check. */
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { FastifyInstance } from "fastify";
import type { Installation } from "./installation.ts";

/** Every command, flag and flag choice that `--help` lists. */
export async function commandLines(tenure: Installation, words: readonly string[] = []): Promise<string[]> {
  const { text } = await tenure.cli([...words, "--help", ...(words.length === 0 ? ["--all"] : [])]);
  const entries = (title: string): string[] =>
    (text.split(`\n${title}:`)[1]?.split("\n\n")[0] ?? "").split(/\n {2}(?=\S)/u).slice(1);
  const command = ["tenure", ...words].join(" ");
  const lines = [
    command,
    ...(text.match(/^(?:Options|\S.* options)(?=:$)/gmu) ?? [])
      .flatMap(entries)
      .flatMap(flagLines)
      .map((flag) => `${command} ${flag}`),
  ];
  // The top level lists its commands under several headings.
  const headings = words.length > 0 ? ["Commands"] : (text.match(/^(?!Options)\S.*(?=:$)/gmu) ?? []);
  for (const entry of headings.flatMap(entries)) {
    const [name = ""] = entry.split(/[ |]/u);
    if (name !== "help") lines.push(...(await commandLines(tenure, [...words, name])));
  }
  return lines;
}

function flagLines(entry: string): string[] {
  const [, flag = "", value] = /(--[\w-]+)( [<[])?/u.exec(entry) ?? [];
  if (flag === "--help") return [];
  const choices = /\(choices:((?:\s+"[^"]+",?)+)/u.exec(entry)?.[1]?.match(/[^\s",]+/gu) ?? [];
  return [value === undefined ? flag : `${flag} VALUE`, ...choices.map((choice) => `${flag} ${choice}`)];
}

/** Every `/v1` route that the server registers, without the names of its parameters. */
export async function routeLines(tenure: Installation): Promise<string[]> {
  const { createApi } = await tenure.load<{ createApi(options: object): FastifyInstance }>("api/create-api.js");
  const routes: string[] = [];
  const onServer = (message: unknown): void => {
    (message as { fastify: FastifyInstance }).fastify.addHook("onRoute", ({ method, url }) => {
      if (method !== "HEAD" && url.startsWith("/v1/")) routes.push(`${String(method)} ${url.replace(/:\w+/gu, "*")}`);
    });
  };
  subscribe("fastify.initialization", onServer);
  // Registering routes needs neither a store nor Temporal. Releases before 0.7.0 take no context.
  await createApi({
    store: {},
    temporal: {},
    context: { store: {}, repositories: [], close: () => undefined },
  }).close();
  unsubscribe("fastify.initialization", onServer);
  return routes.sort();
}

/** Fields whose values scripts branch on. */
const ENUMERATED = /\.(kind|state|code|op|direction|policy)$/u;

/** Each field of a JSON value with its type, such as `.outcomes[].name:string`. */
export function fieldsOf(value: unknown, path: string = ""): string[] {
  if (value === null || value === undefined) return [];
  if (typeof value !== "object")
    return [ENUMERATED.test(path) ? `${path}=${String(value)}` : `${path}:${typeof value}`];
  const below = Object.entries(value).flatMap(([key, child]) =>
    fieldsOf(child, Array.isArray(value) ? `${path}[]` : `${path}.${key}`),
  );
  return [...new Set([`${path}:${Array.isArray(value) ? "array" : "object"}`, ...below])];
}

export function missingFrom(current: readonly string[], released: readonly string[]): string[] {
  return released.filter((line) => !current.includes(line));
}
