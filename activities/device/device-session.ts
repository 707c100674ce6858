/**
 * One activity attempt, one session. It heartbeats while it works, ends the session the moment Temporal takes the
 * attempt away, and sends nothing after its own deadline, which is shorter than the attempt's.
 */
import { Context } from "@temporalio/activity";
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { ConnectRequest, DeviceConnection } from "../../providers/capability.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { ProviderRegistry } from "../../providers/registry.ts";
import type { ReadDocument } from "../../graph/documents/typed-documents.ts";
import { resolveEndpoint } from "./contact/resolve-endpoint.ts";
import { withHeartbeat } from "../heartbeat.ts";
import type { OwnLogin } from "../../plan/section/own-login.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import { SessionTrace } from "./session-trace.ts";
import { type GateRequest, LoginGates } from "./login-gates.ts";

/** What is kept back of an attempt's time for closing the session and reporting. */
const RESERVE_MS = 10_000;

export interface SessionRequest extends GateRequest {
  readonly owner: GateRequest["owner"] & Pick<ServerClient, "recordTrace">;
  readonly registry: ProviderRegistry;
  readonly profile: DeviceProfile;
  /** Holds the certificates of a TLS endpoint. */
  readonly documents: { readonly get: ReadDocument };
  /** On the clock of `performance.now()`, for an attempt that opens several sessions. */
  readonly deadline?: number | undefined;
  readonly maxMessageBytes?: number | undefined;
  /** Reference to the credentials that the session's own write makes valid. */
  readonly nextCredentials?: string | undefined;
}

export type SessionServices = Pick<SessionRequest, "registry" | "documents" | "owner" | "secrets">;

/** Opens a session, works, closes. */
export function withDevice<T>(
  request: SessionRequest,
  work: (connection: DeviceConnection, login: OwnLogin) => Promise<T>,
): Promise<T> {
  return withAttempt(async (attempt) => {
    const { connection, login, gates, trace } = await openDevice(request, attempt);
    try {
      const result = await work(connection, login);
      gates.succeeded();
      return result;
    } catch (error) {
      trace?.failed(error);
      throw gates.failed(error);
    } finally {
      await connection.close();
    }
  });
}

interface OpenDevice {
  readonly connection: DeviceConnection;
  readonly login: OwnLogin;
  /** The caller tells them how the session ended: gNMI may reject a login only at the first read. */
  readonly gates: LoginGates;
  readonly trace: SessionTrace | undefined;
}

/** Every login to a device is made here. */
export async function openDevice(request: SessionRequest, { signal, deadline }: Attempt): Promise<OpenDevice> {
  const { registry, device, profile } = request;
  const provider = registry.getEnabled(device.provider);
  const resolved = await resolveLogin(request);
  const gates = new LoginGates(request, signal);
  const trace = SessionTrace.of(request);
  for (const credentials of [resolved.credentials, resolved.nextCredentials ?? []].flat()) trace?.hide(credentials);
  try {
    const connection = await provider.connect({
      ...resolved,
      ...gates.guard(resolved),
      profile: withOverrides(profile, device),
      signal,
      deadline: request.deadline ?? deadline,
      maxMessageBytes: request.maxMessageBytes,
      trace: trace?.listener,
    });
    const { username, proof, enable } = resolved.credentials;
    const user = connection.ssh?.user ?? username;
    const login = { user, hasPassword: proof.kind === "password", hasEnable: enable !== undefined };
    return { connection: trace?.follow(connection) ?? connection, login, gates, trace };
  } catch (error) {
    const failure = gates.failed(error);
    trace?.failed(error);
    await trace?.send();
    throw failure;
  }
}

type Login = Pick<ConnectRequest, "endpoint" | "credentials" | "nextCredentials">;

async function resolveLogin({ device, documents, enableFrom, nextCredentials }: SessionRequest): Promise<Login> {
  const resolve = (credentials: string): Promise<Login> =>
    resolveEndpoint({ ...device, credentials }, (digest) => documents.get(digest));
  const { endpoint, credentials } = await resolve(device.credentials);
  const enable = enableFrom === undefined ? undefined : (await resolve(enableFrom)).credentials.enable;
  return {
    endpoint,
    credentials: enable === undefined ? credentials : { ...credentials, enable },
    ...(nextCredentials !== undefined && { nextCredentials: (await resolve(nextCredentials)).credentials }),
  };
}

/** The profile with the time-outs and options of one device. */
export function withOverrides(profile: DeviceProfile, { timeouts, providerOptions }: DeviceReference): DeviceProfile {
  return {
    ...profile,
    ...(timeouts === undefined ? {} : { timeouts: { ...profile.timeouts, ...timeouts } }),
    ...(providerOptions === undefined ? {} : { options: { ...profile.options, ...providerOptions } }),
  };
}

interface Attempt {
  readonly signal: AbortSignal;
  /** On the clock of `performance.now()`. */
  readonly deadline: number;
}

function withAttempt<T>(work: (attempt: Attempt) => Promise<T>): Promise<T> {
  const { cancellationSignal, info } = Context.current();
  // An attempt may open a session to each device of a batch. Each listens to a signal of its own.
  const signal = AbortSignal.any([cancellationSignal]);
  const deadline = performance.now() + info.startToCloseTimeoutMs - RESERVE_MS;
  return withHeartbeat(() => work({ signal, deadline }));
}
