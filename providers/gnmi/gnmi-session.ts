/** A connected gNMI client together with the profile that it is used under. */
import type { GnmiPathElem } from "../../codec/path/gnmi-path-text.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { CapabilityResponse, Path } from "../../proto/gnmi.ts";
import { type WriteGnmiOptions, gnmiNodeName } from "../../codec/path/gnmi-path.ts";
import type { ConfigRead } from "../read.ts";
import { grpcStatusOf } from "../transport/grpc-error.ts";
import type { GnmiClient } from "./client/gnmi-client.ts";
import { keylessElem, toWirePath } from "./client/wire-path.ts";
import type { GnmiOptions } from "./gnmi-options.ts";

export interface GnmiSession {
  readonly client: GnmiClient;
  /** Undefined if the device does not implement Capabilities. */
  readonly capabilities: CapabilityResponse | undefined;
  readonly profile: DeviceProfile;
  readonly options: GnmiOptions;
}

const ENCODINGS = { json_ietf: "JSON_IETF", json: "JSON", proto: "PROTO" } as const;

/** The profile's encoding, else the best advertised one, else JSON, which every server must support. */
export function readEncoding({ options, capabilities }: GnmiSession): (typeof ENCODINGS)[keyof typeof ENCODINGS] {
  if (options.encoding !== undefined) return ENCODINGS[options.encoding];
  if (capabilities === undefined) return "JSON_IETF";
  return Object.values(ENCODINGS).find((each) => capabilities.supportedEncodings?.includes(each)) ?? "JSON";
}

/** A server without Capabilities is a minimal one, which may lack Get too. */
export function lacksGet({ capabilities }: GnmiSession, error: unknown): boolean {
  return capabilities === undefined && grpcStatusOf(error) === "UNIMPLEMENTED";
}

export function writeEncoding(session: GnmiSession): "JSON_IETF" | "JSON" {
  const encoding = readEncoding(session);
  if (encoding !== "PROTO") return encoding;
  return session.capabilities === undefined || session.capabilities.supportedEncodings?.includes("JSON_IETF") === true
    ? "JSON_IETF"
    : "JSON";
}

/** The naming rule for requests. With `moduleAsOrigin` the first element must carry its module for `requestPath`. */
export function pathStyle(options: GnmiOptions, read?: ConfigRead): WriteGnmiOptions {
  // ygot accepts a key with a module, but then replaces the entry. A server that needs the module refuses a key without it.
  const { identities = read?.qualifiesKeys === true ? "qualified" : "alone" } = options;
  return { ...options, identities, names: options.moduleAsOrigin ? "rfc7951" : options.names };
}

/** Each path carries its own origin, since one request may span several modules. */
export function requestPath({ origin, moduleAsOrigin }: GnmiOptions, elem: readonly GnmiPathElem[]): Path {
  const [first, ...rest] = elem;
  const [module = "", name] = first?.name.split(":") ?? [];
  return moduleAsOrigin && first !== undefined && name !== undefined
    ? toWirePath({ origin: module, elem: [{ ...first, name }, ...rest] })
    : toWirePath({ origin, elem });
}

/** The path that selects all instances of a schema node; undefined is the root. */
export function selectionPath(schema: Schema, options: GnmiOptions, node: DataSchemaNode | undefined): Path {
  const elem: GnmiPathElem[] = [];
  for (let step = node; step !== undefined; step = step.parent) {
    elem.unshift(keylessElem(gnmiNodeName(schema, step, pathStyle(options))));
  }
  return requestPath(options, elem);
}
