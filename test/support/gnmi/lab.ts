/** A small model with two configurations, and the gNMI provider connected to a server for the length of one test. */
import { readFileSync } from "node:fs";
import { onTestFinished } from "vitest";
import { dataToJson } from "../../../codec/json/data-to-json.ts";
import { formatJson } from "../../../codec/json/json-value.ts";
import type { Schema } from "../../../model/schema.ts";
import { type YangSource, compileYang } from "../../../model/yang/compile-yang.ts";
import { compare } from "../../../plan/compare/compare.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import type { ConnectRequest, DeviceConnection, Provider, TlsEndpoint } from "../../../providers/capability.ts";
import { type GnmiConnection, gnmiProvider } from "../../../providers/gnmi/gnmi-provider.ts";
import { type ConfigRead, type ReadConfig, UNKNOWN_EXPLICITNESS } from "../../../providers/read.ts";
import type { Change, DeviceWriter, WriteConfig } from "../../../providers/write.ts";
import { generateTlsIdentity } from "../../../simulator/protocols/certificates.ts";
import { type Simulator, type SimulatorOptions, startSimulator } from "../../../simulator/simulator.ts";
import { jsonTree } from "../json-tree.ts";
import { valueOf } from "../results.ts";

export const USER = { name: "admin", password: "only on loopback", token: "loopback-token" };
export const TLS = generateTlsIdentity(USER.name);

export const BOX_MODULE: YangSource = {
  name: "tenure-peer.yang",
  text: readFileSync(new URL("../../peers/gnmi-server/tenure-peer.yang", import.meta.url), "utf8"),
};

export function schemaOf(...texts: readonly string[]): Schema {
  const sources = texts.map((text, index) => ({ name: `${String(index)}.yang`, text }));
  return valueOf(compileYang(sources, { implement: "all", features: "all" }));
}

export const boxSchema = schemaOf(BOX_MODULE.text);

export const box = (content: object): { readonly "tenure-peer:box": object } => ({ "tenure-peer:box": content });

export const FIRST = box({
  hostname: 'zürich "1" <&>',
  quota: "18446744073709551615",
  offset: "-9007199254740993",
  gain: "-0.07",
  banner: "AAEC/w==",
  locked: [null],
  limit: "unlimited",
  resolver: ["c", "a", "b"],
  routes: {
    route: [
      { family: "tenure-peer:ipv4", prefix: "192.0.2.0/24", metric: 0 },
      { family: "tenure-peer:ipv6", prefix: "a]b\\c/[x=y] z", metric: 7 },
    ],
  },
  rules: { rule: [{ name: "z", permit: false }, { name: "a", permit: true }, { name: "m" }] },
});

/** Differs from FIRST by every kind of operation. */
export const SECOND = box({
  hostname: "",
  quota: "1",
  limit: 5,
  resolver: ["b", "c", "d"],
  routes: {
    route: [
      { family: "tenure-peer:ipv4", prefix: "198.51.100.0/24" },
      { family: "tenure-peer:ipv6", prefix: "a]b\\c/[x=y] z", metric: 8 },
    ],
  },
  rules: { rule: [{ name: "m" }, { name: "new", permit: true }, { name: "z", permit: false }] },
});

export interface LabSettings extends Partial<Pick<ConnectRequest, "credentials" | "signal" | "deadline">> {
  readonly endpoint?: Partial<TlsEndpoint>;
  readonly profile?: Partial<DeviceProfile>;
  readonly options?: Readonly<Record<string, unknown>>;
  readonly schema?: Schema;
}

export interface Lab<Connection = GnmiConnection> {
  readonly connection: Connection;
  readonly writer: DeviceWriter;
  /** The running configuration in RFC 7951. */
  readonly read: () => Promise<unknown>;
  readonly changeTo: (content: object) => Promise<Change>;
  readonly write: (content: object) => Promise<unknown>;
}

/** A secret as plans hold it, and its clear text. */
export const SEALED = { keyId: "k1", hmac: "0".repeat(64) };
export const REVEALED = 'clear "text" secret';

export function connect(port: number, settings: LabSettings = {}): Promise<Lab> {
  return connectWith(gnmiProvider, port, settings);
}

export async function connectWith<Connection extends DeviceConnection & ReadConfig & WriteConfig>(
  provider: Pick<Provider, "profiles"> & { readonly connect: (request: ConnectRequest) => Promise<Connection> },
  port: number,
  settings: LabSettings,
): Promise<Lab<Connection>> {
  const { schema = boxSchema, options = {} } = settings;
  const profile = { ...provider.profiles[0], options, ...settings.profile };
  const connection = await provider.connect({
    credentials: { username: USER.name, proof: { kind: "password", password: USER.password } },
    signal: new AbortController().signal,
    deadline: Infinity,
    ...settings,
    endpoint: { kind: "tls", host: "127.0.0.1", port, mode: "verify", ca: TLS.ca, ...settings.endpoint },
    profile,
  });
  onTestFinished(() => connection.close());
  const writer = connection.writer(profile)!;
  const changeTo = async (content: object): Promise<Change> => changeOf(await connection.readConfig(schema), content);
  return {
    connection,
    writer,
    changeTo,
    read: async () => contentOf(await connection.readConfig(schema)),
    write: async (content) => writer.commit(await changeTo(content)),
  };
}

export const NOTHING: ConfigRead = { tree: jsonTree(boxSchema, {}), datastore: "running", ...UNKNOWN_EXPLICITNESS };

export function changeOf(base: ConfigRead, content: object): Change {
  const { operations } = compare(jsonTree(base.tree.schema, content), base.tree, { defaultsMode: base.basicMode });
  return { id: "change", operations, base, reveal: () => REVEALED };
}

export function contentOf({ tree }: Pick<ConfigRead, "tree">): unknown {
  return JSON.parse(formatJson(valueOf(dataToJson(tree, { order: "canonical" })), { layout: "compact" }));
}

/** An empty simulated device that stops with the test. */
export async function startDevice(
  gnmi: SimulatorOptions["gnmi"] = {},
  options: Partial<SimulatorOptions> = {},
): Promise<{ readonly device: Simulator; readonly port: number }> {
  const device = await startSimulator({ name: "r1", modules: [BOX_MODULE], users: [USER], tls: TLS, gnmi, ...options });
  onTestFinished(() => device.stop());
  return { device, port: device.ports.gnmi! };
}
