/** The RESTCONF provider connected to the simulator or to a scripted server, for the length of one test. */
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer } from "node:https";
import { text } from "node:stream/consumers";
import { restconfCapability } from "../../../codec/restconf-names.ts";
import { type RestconfConnection, restconfProvider } from "../../../providers/restconf/restconf-provider.ts";
import type { Simulator, SimulatorOptions } from "../../../simulator/simulator.ts";
import { type Lab, type LabSettings, TLS, connectWith, startDevice } from "../gnmi/lab.ts";
import { listen } from "../gnmi/scripted-server.ts";

export function connect(port: number, settings: LabSettings = {}): Promise<Lab<RestconfConnection>> {
  return connectWith(restconfProvider, port, settings);
}

export async function simulated(
  restconf: SimulatorOptions["restconf"] = {},
  options: Partial<SimulatorOptions> = {},
): Promise<{ readonly device: Simulator; readonly port: number }> {
  const { device } = await startDevice({}, { restconf, ...options });
  return { device, port: device.ports.restconf ?? 0 };
}

export interface Call extends Pick<IncomingMessage, "headers"> {
  /** Method and URL. */
  readonly line: string;
  readonly body: string;
}

export type Answer = (response: ServerResponse, call: Call) => unknown;

export function answer(status: number, body: object | string = "", headers: Record<string, string> = {}): Answer {
  return (response) => response.writeHead(status, headers).end(typeof body === "string" ? body : JSON.stringify(body));
}

export function errors(tag: string, message = "no"): object {
  return { "ietf-restconf:errors": { error: [{ "error-tag": tag, "error-message": message }] } };
}

export const CAPABILITIES = "GET /restconf/data/ietf-restconf-monitoring:restconf-state/capabilities";

/** Answers by method and path, or by method alone. By default the server has YANG Patch and nothing else. */
export async function scripted(
  script: Readonly<Record<string, Answer>>,
): Promise<{ readonly port: number; readonly calls: readonly Call[] }> {
  const capabilities = { "ietf-restconf-monitoring:capabilities": { capability: [restconfCapability("yang-patch")] } };
  const calls: Call[] = [];
  const server = createServer(TLS, (request, response) => {
    void text(request).then((body) => {
      const { method = "", url = "", headers } = request;
      const call = { line: `${method} ${url}`, headers, body };
      calls.push(call);
      const fallback = call.line === CAPABILITIES ? answer(200, capabilities) : answer(404);
      (script[call.line.replace(/\?.*/u, "")] ?? script[method] ?? fallback)(response, call);
    });
  });
  return { calls, port: await listen((socket) => server.emit("connection", socket)) };
}
