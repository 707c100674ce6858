/**
 * Stands between the CLI and a lab's server, so that a hint can run without changing the story.
 * Reads and requests for a new plan reach the server. Any other request is only checked, and ends the command.
 */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { ApiClient } from "../../../contract/api/client.ts";
import { startedSubmission } from "../../../contract/api/common.ts";
import type { RouteDeclaration } from "../../../contract/api/route.ts";
import { routes } from "../../../contract/api/routes.ts";

/** A user's access to the server. */
export interface Caller {
  readonly address: string;
  readonly token: string;
  readonly api: ApiClient;
}

export interface GuardedApi {
  readonly url: string;
  /** The plans that the command has made. */
  readonly plans: readonly string[];
  /** Set if a request was checked in place of being sent. `refusal` is undefined if the server would accept it. */
  readonly verdict?: { readonly refusal: string | undefined };
  close(): void;
}

interface Request {
  readonly endpoint: string;
  readonly route: RouteDeclaration;
  readonly params: Readonly<Record<string, string>>;
  readonly body: {
    readonly devices?: readonly string[];
    readonly digest?: string;
    readonly change?: true;
    readonly back?: true;
  };
}

/** Those that the actions route judges. */
const PLAN_ACTION = /^POST \/v1\/plans\/:plan\/(?!lift)(\w+)$/u;
const CONNECTION_HEADERS = ["host", "connection", "content-length", "transfer-encoding"];
/** `plan watch` would wait for the end of the plan. */
const WATCH = "GET /v1/plans/:plan/progress";

export async function guardApi(caller: Caller): Promise<GuardedApi> {
  const server = createServer(async (incoming, response) => {
    const { method = "", url = "" } = incoming;
    const body = await text(incoming);
    const request = requestOf(method, url, body);
    if (!isHarmless(request)) {
      guarded.verdict = { refusal: await refusalOf(caller.api, request).catch(String) };
      response.writeHead(409).end(JSON.stringify({ code: "checked", message: "the request was only checked" }));
      return;
    }
    const headers = Object.entries(incoming.headers).filter(([name]) => !CONNECTION_HEADERS.includes(name));
    const reply = await fetch(caller.address + url, { method, headers: headers as never, ...(body && { body }) });
    const answer = await reply.text();
    if (reply.ok && request.route.reply === startedSubmission) guarded.plans.push(JSON.parse(answer).plan);
    response.writeHead(reply.status, { "content-type": reply.headers.get("content-type") ?? "" }).end(answer);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const guarded = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    plans: [],
    verdict: undefined,
    close: () => server.close().closeAllConnections(),
  };
  return guarded;
}

function requestOf(method: string, url: string, body: string): Request {
  const matches = Object.entries(routes).flatMap(([endpoint, route]) => {
    const pattern = endpoint.replace("*", ".*").replace(/:(\w+)/gu, "(?<$1>[^/]+)");
    const match = new RegExp(`^${pattern}$`, "u").exec(`${method} ${url.split("?")[0]}`);
    return match === null ? [] : { endpoint, route, params: { ...match.groups }, body: JSON.parse(body || "{}") };
  });
  return matches.find(({ endpoint }) => !endpoint.includes(":")) ?? matches[0];
}

function isHarmless({ endpoint, route }: Request): boolean {
  if (endpoint === WATCH || PLAN_ACTION.test(endpoint)) return false;
  return endpoint.startsWith("GET ") || route.reply === startedSubmission;
}

async function refusalOf(api: ApiClient, request: Request): Promise<string | undefined> {
  const { endpoint, route, params, body } = request;
  route.body?.parse(body);
  const action = PLAN_ACTION.exec(endpoint)?.[1];
  if (action !== undefined) return actionRefusal(api, action, request);
  if (params["plan"] !== undefined) await api.call("GET /v1/plans/:plan", { params: { plan: params["plan"] } });
  if (params["service"] !== undefined)
    await api.call("GET /v1/services/:service", { params: { service: params["service"] } });
  for (const selector of [params["device"] ?? body.devices ?? []].flat()) {
    const devices = await api.call("GET /v1/devices", { query: { selector: decodeURIComponent(selector) } });
    if (devices.length === 0) return `there is no device ${selector}`;
  }
  const { user } = await api.call("GET /v1/session");
  const needed = [route.role].flat();
  return user?.roles.some((role) => needed.includes(role)) ? undefined : `it needs the role ${needed.join(" or ")}`;
}

async function actionRefusal(api: ApiClient, action: string, { params, body }: Request): Promise<string | undefined> {
  const input = { params: { plan: params["plan"] } };
  const actions = await api.call("GET /v1/plans/:plan/actions", input);
  const { allowed, leadsTo, reason } = actions[body.back ? "back" : action];
  if (!allowed || leadsTo === "stale") return reason ?? `${action} is not allowed`;
  const { digest } = await api.call("GET /v1/plans/:plan", input);
  return digest.startsWith(body.digest ?? "") ? undefined : `the plan's digest is ${digest}`;
}
