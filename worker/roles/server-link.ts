/** How a worker reaches the Tenure server: by TENURE_URL, or through the data directory on the same machine. */
import { setTimeout } from "node:timers/promises";
import { apiClient } from "../../contract/api/client.ts";
import type { WorkerSettings } from "../../contract/api/workers/views.ts";
import type { PayloadKey } from "../../contract/temporal/payload-key.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { secretVariable, variable } from "../../runtime/environment.ts";
import { errorMessage } from "../../runtime/error-message.ts";
import {
  ServerError,
  type WorkerAccess,
  bodyReaders,
  fetchFromLeader,
  serversAt,
} from "../../runtime/api/server-client.ts";
import { THIS_BUILD } from "../../runtime/build-id.ts";
import type { RoleContext } from "./role-context.ts";

export interface ServerLink {
  readonly isRemote: boolean;
  readonly access: () => Promise<WorkerAccess | undefined>;
}

export type JoinedSettings = WorkerSettings & { readonly payloadKey: PayloadKey };

const TIMEOUT_MS = 5000;
const RETRY_MS = 1000;
const WATCH_MS = 2000;

/** The secret that the server and its remote workers share. */
export function workerToken(): string | undefined {
  const token = secretVariable("TENURE_WORKER_TOKEN");
  if (token === undefined || /^[!-~]{16,}$/u.test(token)) return token;
  throw new Error(
    "TENURE_WORKER_TOKEN needs at least 16 ASCII characters without spaces. Create one with: openssl rand -hex 32",
  );
}

export function localLink(dataFolder: string): ServerLink {
  return { isRemote: false, access: () => readApiAccess(dataFolder) };
}

export function remoteLink(): ServerLink | undefined {
  const urls = variable("TENURE_URL")
    ?.split(",")
    .map((url) => url.trim());
  if (urls === undefined) return undefined;
  if (!urls.every((url) => /^https?:\/\/[^@]+$/u.test(url) && URL.canParse(url)))
    throw new Error("TENURE_URL must have the form https://HOST:PORT; separate several URLs by commas");
  const token = workerToken();
  if (token === undefined) throw new Error("TENURE_URL is set, so this worker needs the server's TENURE_WORKER_TOKEN");
  const servers = serversAt([...new Set(urls.map((url) => url.replace(/\/+$/u, "")))]);
  return { isRemote: true, access: () => Promise.resolve({ servers, token }) };
}

/** Waits for the server, so that processes can start in any order. Rejects if this worker does not match it. */
export async function joinServer(context: RoleContext, link: ServerLink): Promise<JoinedSettings> {
  const { namespace = "default" } = context.temporal;
  const settings = await awaitSettings(context, link);
  requireSameBuild(settings);
  if (settings.namespace !== namespace)
    throw new Error(`the Tenure server uses namespace ${settings.namespace}, not ${namespace}. Set TEMPORAL_NAMESPACE`);
  context.monitor.checks.set("server", async () => {
    if (JSON.stringify(await fetchSettings(link)) !== JSON.stringify(settings))
      throw new Error("the settings of the Tenure server changed; restart this worker");
  });
  const { payloadKey } = settings;
  if (payloadKey === undefined) throw new Error("the Tenure server sent no payload key");
  return { ...settings, payloadKey };
}

/** Rejects when the server has another build or payload key. Resolves after `signal`. */
export async function watchServer(
  link: ServerLink,
  { key }: PayloadKey,
  signal: AbortSignal,
  everyMs = WATCH_MS,
): Promise<void> {
  while (await setTimeout(everyMs, true, { signal }).catch(() => false)) {
    // An unreachable server may be restarting.
    const settings = await fetchSettings(link).catch(() => undefined);
    if (settings === undefined) continue;
    requireSameBuild(settings);
    if (settings.payloadKey?.key !== key)
      throw new Error("the Tenure server has a new payload key; restart this worker");
  }
}

function requireSameBuild(server: WorkerSettings): void {
  if (server.version === THIS_BUILD.version && server.build === THIS_BUILD.build) return;
  const name = ({ version, build }: Pick<WorkerSettings, "version" | "build">): string =>
    `${version} (${build === undefined ? "no build id" : `build ${build}`})`;
  throw new Error(
    `the Tenure server has version ${name(server)}, this worker ${name(THIS_BUILD)}. Install the same release on the server and all workers, then restart them`,
  );
}

async function awaitSettings({ logger }: RoleContext, link: ServerLink): Promise<WorkerSettings> {
  for (let reported = ""; ;) {
    try {
      return await fetchSettings(link);
    } catch (error) {
      if (link.isRemote && error instanceof ServerError && (error.status ?? 500) < 500) throw error;
      const reason = errorMessage(error instanceof Error ? (error.cause ?? error) : error);
      if (reason !== reported) logger.warn({ reason }, "waiting for the Tenure server");
      reported = reason;
    }
    await setTimeout(RETRY_MS);
  }
}

async function fetchSettings(link: ServerLink): Promise<WorkerSettings> {
  const access = await link.access();
  if (access === undefined) throw new Error("no server uses this data directory, and TENURE_URL is not set");
  const { call } = apiClient(async ({ path }) => {
    const { ok, status, address, body } = await fetchFromLeader(access, path, {}, TIMEOUT_MS);
    if (ok) return bodyReaders(body);
    const advice = status === 503 ? "No server leads yet" : "Check TENURE_URL and TENURE_WORKER_TOKEN";
    throw new ServerError(`${new URL(address).origin} answered with HTTP ${status}. ${advice}`, status);
  });
  return call("GET /internal/v1/worker-settings");
}
