/** The lines that `tenure up` prints once the server is ready. */
import { type ApiRequest, apiClient } from "../../contract/api/client.ts";
import { ACTOR_HEADER } from "../../contract/api/protocol.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { localActor } from "../../runtime/api/local-actor.ts";
import type { TenureConfig } from "../settings/config.ts";

export async function welcomeLines(dataFolder: string, { approval }: TenureConfig): Promise<readonly string[]> {
  const api = apiClient((request) => send(dataFolder, request));
  try {
    const { mode } = await api.call("GET /v1/session");
    const { url } = await api.call("POST /v1/session/codes");
    const link = `console at ${url} (${mode === "users" ? "read-only; " : ""}for a new link: tenure console)`;
    if (mode === "users" || approval.policy !== undefined || approval.author === "may-not-approve") return [link];
    return ["approval policy author-may-approve, since there are no users yet (tenure user add)", link];
  } catch {
    return ["for a link to the console, run: tenure console"];
  }
}

async function send(dataFolder: string, { method, path }: ApiRequest): Promise<Response> {
  const access = await readApiAccess(dataFolder);
  if (access === undefined) throw new Error("the server has not written its address");
  const response = await fetch(access.address + path, {
    method,
    headers: { authorization: `Bearer ${access.token}`, [ACTOR_HEADER]: encodeURIComponent(localActor(process.env)) },
    signal: AbortSignal.timeout(10_000),
  });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response;
}
