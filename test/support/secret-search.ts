/** Searches everything that a server stores, logs, sends or shows a viewer. */
import { readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "vitest";
import type { StartedRun } from "../../contract/api/common.ts";
import type { RouteDeclaration } from "../../contract/api/route.ts";
import { routes } from "../../contract/api/routes.ts";
import type { WebhookView } from "../../contract/api/system/webhooks.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { devServerFile } from "../../runtime/temporal/settings.ts";
import { eventually } from "./eventually.ts";
import { testFolder } from "./graph-bodies.ts";
import { send } from "./identity/api-with-users.ts";
import type { Receiver } from "./identity/webhook-receiver.ts";
import { type RawApi, rawApi } from "./raw-api.ts";
import { storedBytes } from "./stored-bytes.ts";

export interface SearchedServer {
  /** It has Temporal's database too. */
  readonly dataFolder: string;
  readonly receiver: Receiver;
  readonly log: () => string;
}

/** Bytes by the name of their place, such as `backup/journal/1.jsonl` or `reply/v1/status`. */
export type Places = ReadonlyMap<string, Buffer>;

/** Every planted secret starts with it. */
export const PLANTED = "planted-";

/** Each has the name of a device in every story. */
const NAMING_PLACES = ["data/", "backup/", "temporal/", "reply/"];
/** The viewer asks for this many devices, plans, services and definitions. */
const SAMPLE = 3;
/** They take seconds, or wait for a change. */
const COSTLY = /\/(?:openapi\.json|progress|discovery|coverage)$/u;

/**
 * Adds a user and makes a backup, so call it last. Fails if it finds no device's name where one must be, because such a
 * search would find no secret either.
 */
export async function readPlaces({ dataFolder, receiver, log }: SearchedServer): Promise<Places> {
  const { address, token } = (await readApiAccess(dataFolder))!;
  const api = rawApi({ dataFolder, actor: "search", token });
  const replies = await viewersReplies(address, api);
  const backup = await backUp(api);
  await api.post(`/webhooks/${receiver.settings.name}/test`);
  await receiver.accepted(1);
  await eventually("the webhook's deliveries", async () =>
    (await api.get<WebhookView[]>("/webhooks")).every(({ pending }) => pending === 0) ? true : undefined,
  );
  const temporal = dirname(devServerFile(dataFolder));
  const texts = [
    ...replies,
    ...receiver.requests.map(({ event }, index) => [`webhook/${index}`, JSON.stringify(event)]),
    ["log", log()],
  ];
  const places = new Map([
    ...filesBelow(dataFolder, "data").filter(([name]) => !name.startsWith("data/temporal/")),
    ...filesBelow(temporal, "temporal"),
    ...filesBelow(backup, "backup"),
    ...texts.map(([name, text]) => [name, Buffer.from(text)] as const),
  ]);
  const devices = await api.get<{ name: string }[]>("/devices");
  const found = devices.flatMap(({ name }) => placesWith(places, name));
  expect(NAMING_PLACES.filter((kind) => !found.some((place) => place.startsWith(kind)))).toEqual([]);
  return places;
}

export function placesWith(places: Places, text: string): readonly string[] {
  return [...places].flatMap(([place, bytes]) => (bytes.includes(text) ? place : []));
}

/** Each place that has one of the secrets, with the text around it. */
export function leaks(places: Places, secrets: readonly string[]): readonly string[] {
  return secrets.flatMap((secret) =>
    placesWith(places, secret).map((place) => {
      const bytes = places.get(place)!;
      const at = bytes.indexOf(secret);
      return `${place}: ${bytes.toString("latin1", Math.max(0, at - 80), at + 80)}`;
    }),
  );
}

function filesBelow(folder: string, kind: string): readonly (readonly [string, Buffer])[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((each) => each.isFile())
    .map((each) => join(each.parentPath, each.name))
    .map((path) => [kind + path.slice(folder.length), storedBytes(path)]);
}

async function backUp(api: RawApi): Promise<string> {
  const folder = join(testFolder(), "backup");
  const { run } = await api.post<StartedRun>("/backups", { folder });
  const ended = await eventually("the backup", async () => {
    const view = await api.get<{ kind: string }>(`/runs/${run}`, { wait: 10 });
    return view.kind === "running" ? undefined : view;
  });
  expect(ended).toMatchObject({ kind: "completed" });
  return folder;
}

/** Of each route that a viewer may read, so that a new one is covered too. An error is a reply like any other. */
async function viewersReplies(address: string, api: RawApi): Promise<readonly (readonly [string, string])[]> {
  for (const { name, provider } of await api.get<{ name: string; provider?: string }[]>("/devices"))
    if (provider === "cli") await api.post(`/devices/${encodeURIComponent(name)}/accept-guessed-secrets`);
  await api.post("/users", { name: "onlooker", roles: ["viewer"] });
  const { token } = await api.post<{ token: string }>("/tokens", { user: "onlooker" });
  const replies: (readonly [string, string])[] = [];
  const ask = async (path: string) => {
    const reply = await send(address, `GET ${path}`, { token });
    replies.push([`reply${path}`, JSON.stringify(reply.body)]);
    return reply;
  };
  const required = async (path: string) => {
    const { status, body } = await ask(path);
    expect(status, path).toBe(200);
    return body;
  };
  const parameters: Record<string, readonly string[]> = {};
  for (const noun of ["device", "plan", "service", "definition"]) {
    const listed: readonly { name?: string; plan?: string }[] = await required(`/v1/${noun}s`);
    parameters[noun] = listed.slice(-SAMPLE).map(({ name, plan }) => encodeURIComponent(name ?? plan));
  }
  const { revision } = await required("/v1/health");
  await required(`/v1/diff?from=0&to=${revision}`);
  await required("/v1/search?text=example");
  for (const [endpoint, { role }] of Object.entries<RouteDeclaration>(routes))
    if (endpoint.startsWith("GET /v1/") && [role].flat().includes("viewer") && !COSTLY.test(endpoint))
      for (const path of filled(endpoint.slice("GET ".length), parameters)) await ask(path);
  return replies;
}

/** Nothing if a parameter has no values. */
function filled(path: string, parameters: Readonly<Record<string, readonly string[]>>): readonly string[] {
  const name = /:(\w+)/u.exec(path)?.[1];
  if (name === undefined) return [path];
  return (parameters[name] ?? []).flatMap((value) => filled(path.replace(`:${name}`, value), parameters));
}
