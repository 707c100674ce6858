/**
 * The service of gnmi.proto and the types of its messages. A field that has its default value may be absent, and
 * 64-bit integers are decimal strings.
 */
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { status as Status } from "@grpc/grpc-js";
import { type MethodDefinition, loadSync } from "@grpc/proto-loader";

type Message<Fields> = { readonly [Name in keyof Fields]?: Readonly<Fields[Name]> };

export type Encoding = "JSON" | "BYTES" | "PROTO" | "ASCII" | "JSON_IETF";
export type PathElem = Message<{ name: string; key: Record<string, string> }>;
export type Path = Message<{ element: string[]; origin: string; elem: PathElem[]; target: string }>;

export interface TypedValue {
  readonly stringVal?: string;
  readonly intVal?: string;
  readonly uintVal?: string;
  readonly boolVal?: boolean;
  readonly bytesVal?: Uint8Array;
  readonly floatVal?: number;
  readonly doubleVal?: number;
  readonly decimalVal?: Message<{ digits: string; precision: number }>;
  readonly leaflistVal?: { readonly element?: readonly TypedValue[] };
  readonly anyVal?: Uint8Array;
  readonly jsonVal?: Uint8Array;
  readonly jsonIetfVal?: Uint8Array;
  readonly asciiVal?: string;
  readonly protoBytes?: Uint8Array;
}

export type Update = Message<{ path: Path; val: TypedValue; value: { value?: Uint8Array; type?: Encoding } }>;
export type Notification = Message<{
  timestamp: string;
  prefix: Path;
  update: Update[];
  delete: Path[];
  atomic: boolean;
}>;
export type EmbeddedError = Message<{ code: Status; message: string }>;

export type Model = Message<{ name: string; organization: string; version: string }>;
export type CapabilityResponse = Message<{
  supportedModels: Model[];
  /** A number is a vendor's own encoding. */
  supportedEncodings: (Encoding | number)[];
  gnmiVersion: string;
}>;

export type GetRequest = Message<{
  prefix: Path;
  path: Path[];
  type: "ALL" | "CONFIG" | "STATE" | "OPERATIONAL";
  encoding: Encoding;
}>;
export type GetResponse = Message<{ notification: Notification[]; error: EmbeddedError }>;

export type Commit = Message<{
  id: string;
  commit: Message<{ rollbackDuration: Message<{ seconds: string; nanos: number }> }>;
  confirm: object;
  cancel: object;
}>;
export type SetRequest = Message<{
  prefix: Path;
  delete: Path[];
  replace: Update[];
  update: Update[];
  unionReplace: Update[];
  extension: Message<{ commit: Commit }>[];
}>;
export type SetResult = Message<{
  path: Path;
  message: EmbeddedError;
  op: "INVALID" | "DELETE" | "REPLACE" | "UPDATE";
}>;
export type SetResponse = Message<{ prefix: Path; response: SetResult[]; message: EmbeddedError; timestamp: string }>;

export type SubscriptionList = Message<{
  prefix: Path;
  subscription: Message<{ path: Path; mode: "TARGET_DEFINED" | "ON_CHANGE" | "SAMPLE" }>[];
  mode: "STREAM" | "ONCE" | "POLL";
  encoding: Encoding;
  updatesOnly: boolean;
}>;
export type SubscribeRequest = Message<{ subscribe: SubscriptionList }>;
export type SubscribeResponse = Message<{ update: Notification; syncResponse: boolean; error: EmbeddedError }>;

export type GnmiService = Readonly<{
  Capabilities: MethodDefinition<object, CapabilityResponse>;
  Get: MethodDefinition<GetRequest, GetResponse>;
  Set: MethodDefinition<SetRequest, SetResponse>;
  Subscribe: MethodDefinition<SubscribeRequest, SubscribeResponse>;
}>;

let service: GnmiService | undefined;

export function gnmiService(): GnmiService {
  service ??= loadSync(protoFile(), { longs: String, enums: String })["gnmi.gNMI"] as GnmiService;
  return service;
}

/** The compiler does not copy .proto files, so a module or bundle in dist/ reads them from proto/. */
function protoFile(): string {
  const places = ["gnmi.proto", "../../proto/gnmi.proto", "../../../proto/gnmi.proto"];
  const found = places.map((place) => new URL(place, import.meta.url)).find(existsSync);
  if (found === undefined) throw new Error("proto/gnmi.proto is missing; install Tenure again");
  return fileURLToPath(found);
}
