/** The connection options of `device add`, `device set` and `device probe`. */
import type { Option } from "commander";
import type { SetDeviceRequest, SshRequest, TlsRequest } from "../../../contract/api/devices/requests.ts";
import type { HostKeyPolicy } from "../../../contract/device-reference.ts";
import type { ModuleSelection } from "../../../contract/module-documents.ts";
import { usageError } from "../../cli-error.ts";
import { readTextFile } from "../../text-file.ts";
import { readYangFolder } from "../../yang-folder.ts";
import { option, optionGroup, repeated } from "../command.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export interface SettingOptions {
  readonly address?: string;
  readonly credentials?: string;
  readonly provider?: string;
  readonly providerOption?: readonly string[];
  readonly removeProviderOption?: readonly string[];
  readonly removeModule?: readonly string[];
  readonly profile?: string;
  readonly timeout?: readonly string[];
  readonly save?: boolean;
  readonly tracing?: boolean;
  readonly site?: string | false;
  readonly yang?: string;
  readonly preferYang?: true;
  readonly module?: readonly string[];
  readonly features?: readonly string[];
  readonly hostKey?: string;
  readonly acceptNewHostKey?: true;
  readonly jumpHost?: readonly string[] | false;
  readonly jumpCredentials?: readonly string[];
  readonly jumpHostKey?: readonly string[];
  readonly sshLegacyAlgorithms?: boolean;
  readonly sshConfig?: boolean;
  readonly tls?: true;
  readonly tlsCa?: string;
  readonly tlsCert?: string;
  readonly tlsServerName?: string;
  readonly tlsPin?: string;
  readonly tlsInsecure?: true;
  readonly plaintext?: true;
}

export function settingOptions(login: "required" | "optional"): readonly Option[] {
  return [
    option("--address <host:port>", "host and port; an IPv6 host in brackets").makeOptionMandatory(
      login === "required",
    ),
    option(
      "--credentials <ref>",
      "env:PREFIX, file:PATH, command:PATH or agent:[USER], resolved by the worker",
    ).makeOptionMandatory(login === "required"),
    option("--provider <name>", "netconf, gnmi, restconf or cli (default: the YANG protocol that answers)"),
    option("--profile <name>", "device profile (default: chosen by what the device advertises)"),
    option("--host-key <sha256>", "pin the SSH host key: SHA256:.. (default: look in known_hosts)").conflicts(
      "acceptNewHostKey",
    ),
    option("--accept-new-host-key", "trust the host key of the first contact and pin it"),
    ...optionGroup("Session", [
      repeated("--provider-option <key=value>", "override an option of the profile, such as the gNMI target"),
      repeated("--timeout <[kind=]seconds>", "reply time-out; kind is request, read or commit (default: all three)"),
      option("--save", "save the configuration after each change (default for a new device)"),
      option("--no-save", "do not save: the device saves by itself, or may lose changes at a reboot"),
      option("--tracing", "trace every session, for tenure device trace"),
      option("--no-tracing", "stop tracing (default for a new device)"),
      option("--site <name>", "connect only from the device workers of this site"),
      option("--no-site", "connect from the workers without a site (default for a new device)"),
    ]),
    ...optionGroup("YANG", [
      option("--yang <dir>", "directory with the YANG modules that the device does not serve"),
      option("--prefer-yang", "use a module from --yang even if the device serves it"),
      repeated("--module <name>", "implement a module that the device does not advertise; repeatable"),
      repeated("--features <list>", "MODULE:FEATURE,.. for a module without advertised features; repeatable"),
    ]),
    ...optionGroup("SSH", [
      repeated("--jump-host <[user@]host:port>", "connect through this SSH jump host; repeat for a chain"),
      option("--no-jump-host", "connect directly"),
      repeated("--jump-credentials <ref>", "credentials for all jump hosts, or one for each (default: the agent)"),
      repeated("--jump-host-key <sha256>", "host key of each jump host (default: look in known_hosts)"),
      option("--ssh-legacy-algorithms", "also offer SHA-1 key exchange, CBC ciphers and DSA host keys"),
      option("--no-ssh-legacy-algorithms", "stop offering them"),
      option("--ssh-config", "use the worker's ~/.ssh/config and known_hosts (default for a new device)"),
      option("--no-ssh-config", "ignore both files"),
    ]),
    ...optionGroup("TLS", [
      option("--tls", "use TLS with only the TLS options of this command"),
      option("--tls-ca <file>", "PEM certificates to trust instead of the default CAs"),
      option("--tls-cert <file>", "PEM client certificate; its key comes from the credentials"),
      option("--tls-server-name <name>", "name to verify instead of the host"),
      option("--tls-pin <sha256>", "pin the server certificate: SHA256:.."),
      option("--tls-insecure", "do not verify the server").conflicts(["tlsCa", "tlsPin"]),
      option("--plaintext", "use gNMI or RESTCONF without TLS").conflicts([
        "tls",
        "tlsCa",
        "tlsCert",
        "tlsServerName",
        "tlsPin",
        "tlsInsecure",
      ]),
    ]),
  ];
}

export function settingRemovalOptions(): readonly Option[] {
  return [
    ...optionGroup("Session", [
      repeated("--remove-provider-option <key>", "use the profile's value of this option again; repeatable"),
    ]),
    ...optionGroup("YANG", [
      repeated("--remove-module <name>", "remove the --module and --features settings of a module; repeatable"),
    ]),
  ];
}

export async function settingsOf(options: SettingOptions): Promise<SetDeviceRequest> {
  const files = options.yang === undefined ? undefined : await readYangFolder(options.yang);
  return {
    address: options.address,
    credentials: options.credentials,
    provider: options.provider,
    providerOptions:
      options.providerOption &&
      Object.fromEntries(options.providerOption.map((each) => pair(each, "=", "--provider-option KEY=VALUE"))),
    removeProviderOptions: options.removeProviderOption,
    removeModules: options.removeModule,
    profile: options.profile,
    timeouts: options.timeout && Object.fromEntries(options.timeout.flatMap(timeoutEntries)),
    save: options.save,
    tracing: options.tracing,
    site: options.site === false ? null : options.site,
    hostKey: options.acceptNewHostKey === true ? { kind: "accept-new" } : pinnedKey(options.hostKey),
    ssh: ifAny({
      jumpHosts: jumpHostsOf(options),
      legacyAlgorithms: options.sshLegacyAlgorithms,
      useConfig: options.sshConfig,
    }),
    tls: ifAny(await tlsOf(options)),
    modules: files?.map(({ name, source }) => ({ name, text: source.text })),
    moduleSelection: ifAny({
      implement: options.module,
      features: options.features && featuresOf(options.features),
      preferFolder: options.preferYang,
    }),
  };
}

export function ifAny<T extends object>(group: T): T | undefined {
  return Object.values(group).some((value) => value !== undefined) ? group : undefined;
}

export function pair(text: string, separator: string, expected: string): readonly [string, string] {
  const at = text.indexOf(separator);
  if (at < 1) throw usageError(`expected ${expected}, not "${text}"`);
  return [text.slice(0, at), text.slice(at + 1)];
}

function timeoutEntries(text: string): readonly (readonly [string, number])[] {
  const [, kind, seconds] = /^(?:(request|read|commit)=)?(\d+(?:\.\d+)?)$/u.exec(text) ?? [];
  if (seconds === undefined) throw usageError(`expected --timeout [request=|read=|commit=]SECONDS, not "${text}"`);
  return (kind === undefined ? ["request", "read", "commit"] : [kind]).map((each) => [each, Number(seconds)]);
}

function featuresOf(lists: readonly string[]): ModuleSelection["features"] {
  const features = new Map<string, readonly string[]>();
  for (const [module, names] of lists.map((list) => pair(list, ":", "--features MODULE:FEATURE,..")))
    features.set(module, [...(features.get(module) ?? []), ...names.split(",").filter((name) => name !== "")]);
  return Object.fromEntries(features);
}

function pinnedKey(fingerprint: string | undefined): HostKeyPolicy | undefined {
  return fingerprint === undefined ? undefined : { kind: "pinned", sha256: fingerprint.replace(/=+$/, "") };
}

function jumpHostsOf({ jumpHost, jumpCredentials = [], jumpHostKey = [] }: SettingOptions): SshRequest["jumpHosts"] {
  const addresses = jumpHost === false ? [] : jumpHost?.flatMap((list) => list.split(","));
  const count = addresses?.length ?? 0;
  if (![0, count].includes(jumpHostKey.length)) throw usageError("give one --jump-host-key for each --jump-host");
  if (![0, Math.min(1, count), count].includes(jumpCredentials.length))
    throw usageError("give --jump-credentials with --jump-host: once, or once for each");
  return addresses?.map((address, index) => ({
    address,
    credentials: jumpCredentials[index] ?? jumpCredentials[0],
    hostKey: pinnedKey(jumpHostKey[index]),
  }));
}

async function tlsOf(options: SettingOptions): Promise<TlsRequest> {
  if (options.plaintext === true) return { mode: "plaintext" };
  return {
    reset: options.tls,
    mode: options.tlsInsecure && "insecure",
    ca: await readPem(options.tlsCa),
    certificate: await readPem(options.tlsCert),
    serverName: options.tlsServerName,
    pin: options.tlsPin,
  };
}

async function readPem(path: string | undefined): Promise<string | undefined> {
  if (path === undefined) return undefined;
  const { text } = await readTextFile(path, INPUT_LIMITS.certificates);
  if (!text.includes("-----BEGIN CERTIFICATE-----")) throw usageError(`${path} holds no certificate in PEM format`);
  return text;
}
