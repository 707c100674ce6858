/** SSH user authentication. A password is sent once, so a wrong one costs the account one failure. */
import ssh2, { type AnyAuthMethod, type BaseAgent, type ParsedKey } from "ssh2";
import { ProviderError, ProviderErrorCode } from "../../error.ts";
import { deviceText } from "../device-text.ts";
import type { LoginDialogue } from "./login-dialogue.ts";
import { readIfPresent } from "./openssh-config.ts";
import type { Hop } from "./route.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

/** What to try, in order, given the methods that the server accepts. */
export type LoginPlan = (accepted: readonly string[], interactive: AnyAuthMethod) => readonly AnyAuthMethod[];

/** Throws before a connection is made if the credentials cannot work; the library would skip them silently. */
export async function planLogin(hop: Hop): Promise<LoginPlan> {
  const { username, proof } = hop.credentials;
  switch (proof.kind) {
    case "password":
      return byPassword(username, proof.password);
    case "private-key": {
      const key = parseKey(proof.privateKey, proof.passphrase);
      if (key instanceof Error) throw unusable(`the private key for ${hop.target} cannot be used: ${key.message}`);
      if (!key.isPrivateKey()) throw unusable(`the key for ${hop.target} is a public key, not a private one`);
      return byPublicKey([{ type: "publickey", username, key }]);
    }
    case "agent":
      return byPublicKey(await agentMethods(hop, proof.socket));
    case "token":
    case "certificate":
      throw unusable(`SSH to ${hop.target} needs a password, a key or an agent, not a ${proof.kind}`);
  }
}

type AuthHandler = (
  accepted: readonly string[] | null,
  isPartial: boolean,
  send: (method: AnyAuthMethod) => void,
) => AnyAuthMethod | undefined;

interface AuthSteps {
  readonly plan: LoginPlan;
  readonly dialogue: LoginDialogue;
  readonly awaitTurn: () => Promise<void>;
  /** With an error, that is the result of the login. */
  readonly hangUp: (error?: ProviderError) => void;
  /** For a trace. */
  readonly note: (text: string) => void;
}

/** Awaits its turn, asks for the accepted methods ("none"), then follows the plan. */
export function authHandler({ target, credentials: { username } }: Hop, steps: AuthSteps): AuthHandler {
  const { plan, dialogue, awaitTurn, hangUp, note } = steps;
  const interactive = interactiveMethod(username, steps);
  let remaining: AnyAuthMethod[] | undefined;
  return (accepted, isPartial, send) => {
    if (accepted === null) {
      awaitTurn()
        .then(() => send({ type: "none", username }))
        .catch(() => hangUp());
      return undefined;
    }
    remaining ??= [...plan(accepted, interactive)];
    if (isPartial) dialogue.notePartialSuccess();
    if (isPartial && accepted.includes("keyboard-interactive")) return interactive;
    const next = remaining.shift();
    note(`the server accepts [${accepted.join()}], and Tenure tries [${next?.type ?? ""}]`);
    if (next?.type === "password") dialogue.notePasswordSent();
    if (next === undefined) hangUp(isPartial ? furtherMethodNeeded(target, accepted) : dialogue.refusal());
    return next;
  };
}

function interactiveMethod(username: string, { dialogue, hangUp, note }: AuthSteps): AnyAuthMethod {
  return {
    type: "keyboard-interactive",
    username,
    prompt: (_name, instructions, _language, prompts, finish) => {
      note(["the server asks", instructions, ...prompts.map(({ prompt }) => prompt)].filter(Boolean).join("\n"));
      const answers = dialogue.answer(instructions, prompts);
      if (answers instanceof ProviderError) hangUp(answers);
      else finish(answers);
    },
  };
}

function furtherMethodNeeded(target: string, methods: readonly string[]): ProviderError {
  return new ProviderError({
    code: ProviderErrorCode.ProtocolError,
    message: `${target} accepted the credentials, but also requires the SSH method ${deviceText(methods.join(" or "))}`,
    remedy: "let this account log in with one method",
  });
}

function byPublicKey(methods: readonly AnyAuthMethod[]): LoginPlan {
  return (accepted) => (accepted.includes("publickey") ? methods : []);
}

function byPassword(username: string, password: string): LoginPlan {
  return (accepted, interactive) => {
    if (accepted.includes("password")) return [{ type: "password", username, password }];
    return accepted.includes("keyboard-interactive") ? [interactive] : [];
  };
}

/** Keys of identity files go first: a server disconnects after a few wrong keys. */
async function agentMethods(hop: Hop, socket: string | undefined): Promise<readonly AnyAuthMethod[]> {
  const { username } = hop.credentials;
  const fileKeys = await readKeys(hop.identityFiles.flatMap((path) => [path, `${path}.pub`]));
  const methods = fileKeys
    .filter((key) => key.isPrivateKey())
    .map((key): AnyAuthMethod => ({ type: "publickey", username, key }));
  const agent = socket === undefined ? undefined : await openAgent(socket, fileKeys, hop.identitiesOnly);
  if (agent !== undefined) methods.push({ type: "agent", username, agent });
  if (methods.length > 0) return methods;
  const reason =
    socket === undefined ? "SSH_AUTH_SOCK is not set for the worker" : "the SSH agent offers no usable key";
  throw new ProviderError({
    code: ProviderErrorCode.FailedPrecondition,
    message: `no SSH key for ${hop.target}: ${reason}, and there is no unencrypted IdentityFile`,
    remedy: "run ssh-add in the environment of the worker",
  });
}

const AGENT_TIMEOUT_MS = 10_000;

/** Undefined if the agent does not answer or has no key to offer. */
async function openAgent(
  socket: string,
  preferred: readonly ParsedKey[],
  only: boolean,
): Promise<BaseAgent | undefined> {
  const agent = new ssh2.OpenSSHAgent(socket);
  const held = await new Promise<ParsedKey[]>((resolve) => {
    const timer = setTimeout(resolve, AGENT_TIMEOUT_MS, []);
    agent.getIdentities((_error, keys = []) => {
      clearTimeout(timer);
      resolve(keys.filter((key) => "getPublicSSH" in key));
    });
  });
  const first = held.filter((key) => preferred.some((each) => each.getPublicSSH().equals(key.getPublicSSH())));
  const keys = only ? first : [...new Set([...first, ...held])];
  agent.getIdentities = (done) => {
    done(null, keys);
  };
  return keys.length === 0 ? undefined : agent;
}

async function readKeys(paths: readonly string[]): Promise<readonly ParsedKey[]> {
  const texts = await Promise.all(paths.map((path) => readIfPresent(path, INPUT_LIMITS.secret)));
  return texts.map((text) => parseKey(text ?? "")).filter((key): key is ParsedKey => !(key instanceof Error));
}

function parseKey(text: string, passphrase?: string): ParsedKey | Error {
  return [ssh2.utils.parseKey(text, passphrase)].flat()[0] ?? new Error("it holds no key");
}

function unusable(message: string): ProviderError {
  return new ProviderError({ code: ProviderErrorCode.AuthenticationFailed, message });
}
