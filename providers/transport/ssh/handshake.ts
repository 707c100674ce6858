/** Key exchange, host key check and login for one hop. */
import type { TraceListener } from "../../../model/trace.ts";
import { Socket, isIP } from "node:net";
import type { Duplex } from "node:stream";
// Its names exist only on the default export when Node itself loads this CommonJS package.
import ssh2, { type Client, type ServerHostKeyAlgorithm } from "ssh2";
import type { Authentication } from "../../../plan/device/profile/authentication-rules.ts";
import type { PresentedHostKey } from "../../capability.ts";
import { ProviderError, ProviderErrorCode } from "../../error.ts";
import { clientAlgorithms, hostKeyAlgorithms, keyTypeOf, negotiationError, watchOffer } from "./algorithms.ts";
import { type LoginPlan, authHandler, planLogin } from "./authenticate.ts";
import { dial } from "./dial.ts";
import { cancelled, fromSshError, messageOf, unreachable } from "./errors.ts";
import { describeHostKey, expectedKeyTypes, hostKeyRefusal } from "./host-key.ts";
import { LoginDialogue } from "./login-dialogue.ts";
import type { Hop } from "./route.ts";

export interface HandshakeOptions {
  /** For connecting, key exchange and authentication of one hop together. Default 20 s. */
  readonly connectTimeoutMs?: number;
  /** An unanswered keepalive ends the connection after `intervalMs` x `maxMissed`. Default 15 s x 3. */
  readonly keepalive?: { readonly intervalMs: number; readonly maxMissed: number };
  readonly signal?: AbortSignal;
  /** It holds for the jump hosts too. */
  readonly authentication?: Authentication;
  readonly trace?: TraceListener | undefined;
}

export interface Login {
  readonly client: Client;
  readonly hostKey: PresentedHostKey;
  readonly address: string | undefined;
  /** Undefined through a jump host. */
  readonly localAddress: string | undefined;
  readonly ended: Promise<ProviderError>;
  readonly destroy: () => void;
}

interface Failure {
  readonly error: ProviderError;
  /** Offered algorithms for keys of another type than the one presented. */
  readonly otherKeys: ServerHostKeyAlgorithm[];
}

export const DEFAULT_CONNECT_TIMEOUT_MS = 20_000;

/** A fingerprint does not tell its key type, so the server's other keys are checked before a pin is a mismatch. */
export async function logIn(hop: Hop, jumpHost: Client | undefined, options: HandshakeOptions): Promise<Login> {
  const plan = await planLogin(hop);
  // A jump host drops connections when many are waiting to log in.
  if (hop.isJumpHost) await hop.credentials.gate?.approach();
  let hostKeys = hostKeyAlgorithms(hop.algorithms, expectedKeyTypes(hop));
  let mismatch: ProviderError | undefined;
  for (;;) {
    if (options.signal?.aborted === true) throw cancelled(hop.target);
    const result = await handshake({ hop, plan, hostKeys, stream: open(hop, jumpHost) }, options);
    if (!("error" in result)) {
      hop.credentials.gate?.accepted();
      return result;
    }
    if (result.error.code !== ProviderErrorCode.HostKeyMismatch) throw result.error;
    mismatch ??= result.error;
    const isUntypedPin = hop.hostKey.kind === "pinned" && hop.hostKey.type === undefined;
    const { otherKeys } = result;
    if (!isUntypedPin || otherKeys.length === 0 || otherKeys.length === hostKeys.length) throw mismatch;
    hostKeys = otherKeys;
  }
}

function open(hop: Hop, jumpHost: Client | undefined): Duplex {
  try {
    return dial(hop, jumpHost);
  } catch (error) {
    if (jumpHost !== undefined) throw unreachable(hop.target, messageOf(error));
    throw new ProviderError({
      code: ProviderErrorCode.InvalidArgument,
      message: `cannot connect to ${hop.target}: ${messageOf(error)}`,
    });
  }
}

interface Attempt {
  readonly hop: Hop;
  readonly plan: LoginPlan;
  readonly hostKeys: ServerHostKeyAlgorithm[];
  readonly stream: Duplex;
}

async function handshake(
  { hop, plan, hostKeys, stream }: Attempt,
  options: HandshakeOptions,
): Promise<Login | Failure> {
  const { target, credentials } = hop;
  const client = new ssh2.Client();
  const offer = watchOffer(stream);
  let hostKey: PresentedHostKey = { sha256: "", type: "" };
  let firstError: ProviderError | undefined;
  // The library's own `destroy` would wait for a dead peer for ever once it has said good-bye.
  const destroy = (): void => {
    stream.destroy();
  };
  const hangUp = (error?: ProviderError): void => {
    firstError ??= error;
    destroy();
  };
  const abort = (): void => hangUp(cancelled(target));
  const dialogue = new LoginDialogue(hop, options.authentication);
  const note = (text: string): void => options.trace?.({ kind: "note", text: `SSH ${target}: ${text}` });
  note(`connecting as ${credentials.username}`);
  client.on("handshake", ({ kex, serverHostKey, cs }) => note(`agreed on ${kex}, ${serverHostKey}, ${cs.cipher}`));
  client.on("banner", (banner) => note(`banner\n${banner}`));
  client.on("ready", () => note("logged in"));
  client.on("change password", (prompt) => hangUp(dialogue.expired(prompt)));
  // Stays for the life of the connection: an error event without a listener ends the process.
  client.on("error", (error) => {
    // After an error of the agent the library tries the next key.
    if (error.level === "agent") return;
    firstError ??= negotiationError(error, target, offer(), hop.algorithms) ?? fromSshError(error, target);
    destroy();
  });
  const ended = new Promise<ProviderError>((resolve) => {
    client.on("close", () => {
      resolve(firstError ?? unreachable(target, "the connection was closed"));
    });
  });
  const ready = new Promise<void>((resolve) => client.once("ready", resolve));
  const limit = timeLimit(options.connectTimeoutMs ?? DEFAULT_CONNECT_TIMEOUT_MS, () => {
    firstError ??= unreachable(target, "Timed out while waiting for handshake");
    destroy();
  });
  const awaitTurn = (): Promise<void> => limit.except(credentials.gate?.enter());
  client.connect({
    sock: stream,
    username: credentials.username,
    algorithms: clientAlgorithms(hop.algorithms, hostKeys),
    readyTimeout: 0,
    keepaliveInterval: options.keepalive?.intervalMs ?? 15_000,
    keepaliveCountMax: options.keepalive?.maxMissed ?? 3,
    hostVerifier: (key: Buffer): boolean => {
      hostKey = describeHostKey(key);
      firstError ??= hostKeyRefusal(hop, hostKey.sha256);
      return firstError === undefined;
    },
    authHandler: authHandler(hop, { plan, dialogue, awaitTurn, hangUp, note }),
  });
  options.signal?.addEventListener("abort", abort, { once: true });
  const error = await Promise.race([ready, ended]);
  limit.clear();
  options.signal?.removeEventListener("abort", abort);
  if (!(error instanceof ProviderError)) return { client, hostKey, ended, destroy, ...addressesOf(hop, stream) };
  const offered = offer().serverHostKey;
  return { error, otherKeys: hostKeys.filter((name) => offered.includes(name) && keyTypeOf(name) !== hostKey.type) };
}

interface TimeLimit {
  /** Stops the clock for a wait that is not the peer's doing. */
  readonly except: (wait: Promise<void> | undefined) => Promise<void>;
  readonly clear: () => void;
}

function timeLimit(limitMs: number, onTimeout: () => void): TimeLimit {
  const end = performance.now() + limitMs;
  let timer = setTimeout(onTimeout, limitMs);
  let isCleared = false;
  return {
    async except(wait) {
      const leftMs = Math.max(0, end - performance.now());
      clearTimeout(timer);
      await wait;
      if (!isCleared) timer = setTimeout(onTimeout, leftMs);
    },
    clear() {
      isCleared = true;
      clearTimeout(timer);
    },
  };
}

function addressesOf({ host }: Hop, stream: Duplex): Record<"address" | "localAddress", string | undefined> {
  if (stream instanceof Socket) return { address: stream.remoteAddress, localAddress: stream.localAddress };
  return { address: isIP(host) === 0 ? undefined : host, localAddress: undefined };
}
