/** The requests that add a device. Only the first goes out without a pinned key, and it sends no credential. */
import type { AddDeviceRequest } from "../../../../contract/api/devices/requests.ts";
import type { Fingerprint, ProbeReport } from "../../../../contract/api/devices/views.ts";
import { FailureType } from "../../../../contract/failure.ts";
import { ApiError, api } from "../../../api/request.ts";
import { completed } from "../../../api/runs.ts";

export interface Presented {
  readonly request: AddDeviceRequest;
  readonly key: Fingerprint;
}

export interface Probed extends Presented {
  readonly report: ProbeReport;
}

export function readKey(given: AddDeviceRequest): Promise<Presented> {
  return orOverCli(given, FailureType.unreachable, async (request) => {
    const started = await api.call("POST /v1/fingerprints", { body: request });
    await completed(started);
    return { request, key: await api.call("GET /v1/fingerprints/:probe", { params: { probe: started.probe } }) };
  });
}

/** The first login. Throws if the device could not be managed as it was found. */
export async function probe({ request: given, key }: Presented): Promise<Probed> {
  const attempt = async (request: AddDeviceRequest): Promise<Probed> => {
    const { labels: _labels, ...settings } = request;
    const started = await api.call("POST /v1/probes", { body: { ...settings, ...pinOf(key) } });
    await completed(started);
    return { request, key, report: await api.call("GET /v1/probes/:probe", { params: { probe: started.probe } }) };
  };
  const probed = await (key.transport === "ssh" ? orOverCli(given, FailureType.protocol, attempt) : attempt(given));
  refuseUnusable(probed.report);
  return probed;
}

/** Returns the device's id. */
export async function add({ request, key, report }: Probed): Promise<string> {
  const body = { ...request, provider: report.provider, address: report.address, ...pinOf(key) };
  const started = await api.call("POST /v1/devices", { body });
  await completed(started);
  return started.device;
}

function pinOf({ transport, fingerprint }: Fingerprint): Pick<AddDeviceRequest, "hostKey" | "tls"> {
  return transport === "ssh" ? { hostKey: { kind: "pinned", sha256: fingerprint } } : { tls: { pin: fingerprint } };
}

function refuseUnusable({ provider, profile, problem }: ProbeReport): void {
  if (provider === "cli" && profile.chosen === "announced" && profile.for === undefined)
    throw new ApiError({ code: "unknown-platform", message: "the login worked, but no profile matches the device" });
  if (problem !== undefined) throw new ApiError({ code: "not-importable", message: problem });
}

/** The server's detection leaves out the CLI, which a person must choose. Here they do so by accepting what was found. */
async function orOverCli<T>(
  request: AddDeviceRequest,
  code: FailureType,
  attempt: (request: AddDeviceRequest) => Promise<T>,
): Promise<T> {
  const hasCode = (error: unknown, wanted: string): boolean => error instanceof ApiError && error.body.code === wanted;
  try {
    return await attempt(request);
  } catch (error) {
    if (request.provider !== undefined || !hasCode(error, code)) throw error;
    return attempt({ ...request, provider: "cli" }).catch((overCli: unknown) => {
      throw hasCode(overCli, FailureType.authenticationFailed) ? overCli : error;
    });
  }
}
