/** Combines the settings of a device with OpenSSH's client files into the hops that lead to it. */
import { userInfo } from "node:os";
import type { Credentials, HostKeyCheck, JumpHost, OpenSshFiles, SshEndpoint } from "../../capability.ts";
import { type AlgorithmChoice, LEGACY_ALGORITHMS, configuredAlgorithms } from "./algorithms.ts";
import { invalidConfig } from "./errors.ts";
import { type KnownKey, knownKeys } from "./known-hosts.ts";
import { type HostSettings, expandHome, hostSettings, readIfPresent } from "./openssh-config.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export interface Hop {
  readonly host: string;
  readonly port: number;
  /** For messages. */
  readonly target: string;
  readonly isJumpHost: boolean;
  readonly credentials: Credentials;
  readonly identityFiles: readonly string[];
  /** Use only those keys of the agent that belong to an identity file. */
  readonly identitiesOnly: boolean;
  readonly hostKey: HostKeyCheck;
  readonly knownKeys: readonly KnownKey[];
  readonly algorithms: AlgorithmChoice;
  /** A shell command whose input and output replace the socket. */
  readonly proxyCommand: string | undefined;
  readonly via: Hop | undefined;
}

export interface SshDestination extends Omit<SshEndpoint, "kind"> {
  readonly credentials: Credentials;
}

const SSH_PORT = 22;
const MAX_JUMP_HOSTS = 8;
const DEFAULT_IDENTITIES = ["~/.ssh/id_ed25519", "~/.ssh/id_ecdsa", "~/.ssh/id_rsa"];

export async function routeTo(destination: SshDestination): Promise<Hop> {
  const { openSsh: files, jumpHosts, host } = destination;
  const settings = await settingsOf(files, host);
  // Port 22 in the SSH configuration is the device's command line, not its NETCONF server.
  const usesConfigPort = destination.portIsDefault === true && portOf(settings) !== SSH_PORT;
  const port = usesConfigPort ? portOf(settings) : destination.port;
  const hop = await resolveHop({ ...destination, port }, settings, { files, jumpHosts, depth: 0 });
  if (destination.legacyAlgorithms !== true) return hop;
  return { ...hop, algorithms: { ...hop.algorithms, legacy: LEGACY_ALGORITHMS } };
}

interface HopContext {
  readonly files: OpenSshFiles | undefined;
  /** Undefined: the configuration decides. */
  readonly jumpHosts: readonly JumpHost[] | undefined;
  readonly depth: number;
}

async function settingsOf(files: OpenSshFiles | undefined, host: string): Promise<HostSettings> {
  return files === undefined ? () => [] : hostSettings(files, host);
}

async function resolveHop(wanted: JumpHost, settings: HostSettings, context: HopContext): Promise<Hop> {
  const { files, depth } = context;
  const host = expandTokens(settings("hostname")[0] ?? "%h", { h: wanted.host });
  const port = wanted.port ?? portOf(settings);
  const username = wanted.credentials.username || (settings("user")[0] ?? userInfo().username);
  const tokens = { h: host, n: wanted.host, p: String(port), r: username };
  const paths: PathsOf = (keyword, defaults) => {
    if (files === undefined) return [];
    const values = settings(keyword).length > 0 ? settings(keyword) : defaults;
    return values.map((path) => expandTokens(expandHome(path, files.home), { ...tokens, d: files.home }));
  };
  const [alias] = settings("hostkeyalias");
  return {
    host,
    port,
    target: `${depth > 0 ? "jump host " : ""}${host.includes(":") ? `[${host}]` : host}:${String(port)}`,
    isJumpHost: depth > 0,
    credentials: { ...wanted.credentials, username, proof: withIdentityAgent(wanted.credentials.proof, paths) },
    identityFiles: paths("identityfile", DEFAULT_IDENTITIES),
    identitiesOnly: settings("identitiesonly")[0] === "yes",
    hostKey: wanted.hostKey,
    knownKeys: await readKnownKeys(paths, alias ?? host, alias === undefined ? port : SSH_PORT, wanted.hostKey),
    algorithms: configuredAlgorithms(settings),
    proxyCommand: context.jumpHosts === undefined ? proxyCommand(settings, tokens) : undefined,
    via: await previousHop(context.jumpHosts ?? proxyJumps(settings, files), context),
  };
}

type PathsOf = (keyword: string, defaults: readonly string[]) => readonly string[];
type Tokens = Readonly<Record<string, string>>;

async function previousHop(chain: readonly JumpHost[], { files, depth }: HopContext): Promise<Hop | undefined> {
  const last = chain.at(-1);
  if (last === undefined) return undefined;
  if (depth >= MAX_JUMP_HOSTS) throw invalidConfig(`ProxyJump forms a loop at ${last.host}`);
  const jumpHosts = chain.length > 1 ? chain.slice(0, -1) : undefined;
  return resolveHop(last, await settingsOf(files, last.host), { files, jumpHosts, depth: depth + 1 });
}

function proxyJumps(settings: HostSettings, files: OpenSshFiles | undefined): readonly JumpHost[] {
  const [list = "none"] = settings("proxyjump");
  if (list === "none") return [];
  return list.split(",").map((jump) => {
    const match = /^(?:ssh:\/\/)?(?:(.+)@)?(?:\[([^\]]+)\]|([^:@]+))(?::(\d+))?$/u.exec(jump.trim());
    if (match === null) throw invalidConfig(`ProxyJump ${jump} is not [USER@]HOST[:PORT]`);
    const [, username = "", bracketed, host = bracketed ?? "", port] = match;
    return {
      host,
      port: port === undefined ? undefined : Number(port),
      credentials: { username, proof: { kind: "agent", socket: files?.agentSocket } },
      hostKey: { kind: "refuse-unknown" },
    };
  });
}

function proxyCommand(settings: HostSettings, tokens: Tokens): string | undefined {
  const [command = "none"] = settings("proxycommand");
  if (command === "none") return undefined;
  for (const [token, value] of Object.entries(tokens)) {
    if (command.includes(`%${token}`) && !/^[\w:][\w.:@%-]*$/u.test(value))
      throw invalidConfig(`the value of %${token} has characters that are not allowed in ProxyCommand`);
  }
  return expandTokens(command, tokens);
}

function withIdentityAgent(proof: Credentials["proof"], paths: PathsOf): Credentials["proof"] {
  const [socket] = paths("identityagent", []);
  if (proof.kind !== "agent" || socket === undefined || socket.includes("SSH_AUTH_SOCK")) return proof;
  return { kind: "agent", socket: socket === "none" ? undefined : socket };
}

async function readKnownKeys(
  paths: PathsOf,
  host: string,
  port: number,
  check: HostKeyCheck,
): Promise<readonly KnownKey[]> {
  const which = check.kind === "pinned" ? "revoked" : "all";
  const files = [
    ...paths("userknownhostsfile", ["~/.ssh/known_hosts"]),
    ...paths("globalknownhostsfile", ["/etc/ssh/ssh_known_hosts"]),
  ];
  const keys = files.map(async (path) =>
    knownKeys({ path, text: (await readIfPresent(path, INPUT_LIMITS.knownHosts)) ?? "" }, host, port, which),
  );
  return (await Promise.all(keys)).flat();
}

function portOf(settings: HostSettings): number {
  const [text = String(SSH_PORT)] = settings("port");
  if (!/^\d{1,5}$/u.test(text)) throw invalidConfig(`Port ${text} is not a port number`);
  return Number(text);
}

function expandTokens(text: string, tokens: Tokens): string {
  return text.replace(/%(.)/gu, (whole, token: string) => (token === "%" ? "%" : (tokens[token] ?? whole)));
}
