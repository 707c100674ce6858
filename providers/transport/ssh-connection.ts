/**
 * The SSH side of a device: connect, check the host key, authenticate, open a subsystem. This folder owns what
 * several protocols share on their way to a device; every failure leaves it as a `ProviderError` that says whether
 * the address, the key or the credentials are at fault.
 */
import type { Duplex } from "node:stream";
import type { Client, ClientChannel } from "ssh2";
import type { SshFacts } from "../capability.ts";
import { ProviderError, ProviderErrorCode } from "../error.ts";
import { unreachable } from "./ssh/errors.ts";
import { type HandshakeOptions, type Login, logIn } from "./ssh/handshake.ts";
import { type Hop, type SshDestination, routeTo } from "./ssh/route.ts";

export interface SshConnectOptions extends SshDestination, HandshakeOptions {}

export interface SshConnection {
  /** `host:port`, for messages. */
  readonly target: string;
  readonly ssh: SshFacts;
  /** The address behind the host's name; undefined where the connection was lost already. */
  readonly address: string | undefined;
  readonly localAddress: string | undefined;
  /** Opens a subsystem (RFC 4254, 6.5). Its octets are not touched: no encoding, no line ends. */
  readonly openSubsystem: (name: string, options?: { readonly timeoutMs?: number }) => Promise<Duplex>;
  /** Opens a shell on a terminal that is too wide to wrap a line. */
  readonly openShell: () => Promise<Duplex>;
  /** Runs one command without a terminal. */
  readonly exec: (command: string) => Promise<Duplex>;
  /** Why the connection ended, once it did; for the message of whoever notices first. Never rejects. */
  readonly ended: Promise<ProviderError>;
  /** Says good-bye and waits until the socket is closed. Safe to call again. */
  readonly close: () => Promise<void>;
  /** Drops the socket at once. */
  readonly destroy: () => void;
}

const defaultSubsystemTimeoutMs = 10_000;
const closeTimeoutMs = 2_000;

/**
 * Connects and authenticates. The host key is decided on before anything secret is sent. One attempt with one
 * credential: a wrong password costs the account one failure, never several.
 *
 * Throws Unreachable, HostKeyUnknown, HostKeyMismatch, AuthenticationFailed, Cancelled, or ProtocolError when the
 * peer is no SSH server that shares an algorithm with us. After a throw no socket is left open.
 */
export async function connectSsh(options: SshConnectOptions): Promise<SshConnection> {
  const hop = await routeTo(options);
  const { client, hostKey, address, localAddress, ended, destroy, jumpHostKeys } = await logInThrough(hop, options);
  return {
    target: hop.target,
    ssh: { user: hop.credentials.username, port: hop.port, hostKey, jumpHostKeys },
    address,
    localAddress,
    ended,
    destroy,
    openSubsystem: (name, { timeoutMs = defaultSubsystemTimeoutMs } = {}) =>
      openChannel(client, ended, hop.target, { name }, timeoutMs),
    openShell: () => openChannel(client, ended, hop.target, {}, defaultSubsystemTimeoutMs),
    exec: (command) => openChannel(client, ended, hop.target, { command }, defaultSubsystemTimeoutMs),
    close: async () => {
      client.end();
      const timer = setTimeout(destroy, closeTimeoutMs);
      await ended;
      clearTimeout(timer);
    },
  };
}

/** The connection to a jump host lives exactly as long as the one through it. */
async function logInThrough(hop: Hop, options: HandshakeOptions): Promise<Login & Pick<SshFacts, "jumpHostKeys">> {
  if (hop.via === undefined) return { ...(await logIn(hop, undefined, options)), jumpHostKeys: [] };
  const jump = await logInThrough(hop.via, options);
  try {
    const login = await logIn(hop, jump.client, options);
    void login.ended.then(jump.destroy);
    void jump.ended.then(login.destroy);
    return { ...login, jumpHostKeys: [...jump.jumpHostKeys, jump.hostKey] };
  } catch (error) {
    jump.destroy();
    throw error;
  }
}

/** Without the name of a subsystem or a command, a shell. */
async function openChannel(
  client: Client,
  ended: Promise<ProviderError>,
  target: string,
  { name, command }: { readonly name?: string; readonly command?: string },
  timeoutMs: number,
): Promise<Duplex> {
  const what = name === undefined ? "a shell" : `the subsystem "${name}"`;
  let timer: NodeJS.Timeout | undefined;
  const timedOut = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => {
      reject(unreachable(target, `${what} did not open within ${String(timeoutMs)} ms`));
    }, timeoutMs);
  });
  const opened = new Promise<ClientChannel>((resolve, reject) => {
    const done = (error: Error | undefined, channel: ClientChannel): void => {
      if (error === undefined) {
        resolve(channel);
        return;
      }
      reject(
        new ProviderError({
          code: ProviderErrorCode.ProtocolError,
          message: `${target} did not open ${what}: ${error.message}`,
          remedy: `enable ${name ?? "CLI access"} on the device, or use the port where it listens`,
          cause: error,
        }),
      );
    };
    if (command !== undefined) client.exec(command, done);
    else if (name === undefined) client.shell({ term: "dumb", cols: 2000, rows: 2000 }, done);
    else client.subsys(name, done);
  });
  const lost = ended.then((error) => {
    throw error;
  });
  try {
    const channel = await Promise.race([opened, timedOut, lost]);
    // Nobody reads what a subsystem writes there, and an unread stream stops the whole channel.
    channel.stderr.resume();
    return channel;
  } finally {
    clearTimeout(timer);
  }
}
