/** A connected gNMI client together with the profile that it is used under. */
import type { GnmiPathElem } from "../../codec/path/gnmi-path-text.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { CapabilityResponse, Path } from "../../proto/gnmi.ts";
import { gnmiNodeName } from "../../codec/path/gnmi-path.ts";
import type { GnmiClient } from "./client/gnmi-client.ts";
import { keylessElem, toWirePath } from "./client/wire-path.ts";
import type { GnmiOptions } from "./gnmi-options.ts";

export interface GnmiSession {
  readonly client: GnmiClient;
  readonly capabilities: CapabilityResponse;
  readonly profile: DeviceProfile;
  readonly options: GnmiOptions;
}

const ENCODINGS = { json_ietf: "JSON_IETF", json: "JSON", proto: "PROTO" } as const;

/** The profile's encoding, else the best advertised one, else JSON, which every server must support. */
export function readEncoding({ options, capabilities }: GnmiSession): (typeof ENCODINGS)[keyof typeof ENCODINGS] {
  if (options.encoding !== undefined) return ENCODINGS[options.encoding];
  return Object.values(ENCODINGS).find((each) => capabilities.supportedEncodings?.includes(each)) ?? "JSON";
}

export function writeEncoding(session: GnmiSession): "JSON_IETF" | "JSON" {
  const encoding = readEncoding(session);
  if (encoding !== "PROTO") return encoding;
  return session.capabilities.supportedEncodings?.includes("JSON_IETF") === true ? "JSON_IETF" : "JSON";
}

/** The naming rule for requests. With `moduleAsOrigin` the first element must carry its module for `requestPath`. */
export function pathStyle(options: GnmiOptions): GnmiOptions {
  return options.moduleAsOrigin ? { ...options, names: "rfc7951" } : options;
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
