/** A session's side of the credential state: asks the server before each secret is sent, and reports the reply. */
import { randomUUID } from "node:crypto";
import type { LoginAttempt, LoginResult } from "../../contract/api/credentials/requests.ts";
import type { LoginPermission } from "../../contract/api/credentials/views.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import { SUSPENDED_FIELD, suspensionText } from "../../contract/suspension.ts";
import type { ConnectRequest, Credentials, Endpoint, LoginGate } from "../../providers/capability.ts";
import { ProviderError, ProviderErrorCode, isProviderError } from "../../providers/error.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import type { SecretBox } from "../../runtime/secrets/secrets.ts";

/**
 * - `finishing`: the device may hold a change of an open transaction. The login neither asks nor waits.
 * - `switching`: the same, while that change replaces the credentials. A rejection is expected, and does not count.
 */
export type LoginPurpose = "ordinary" | "finishing" | "switching";

export interface GateRequest {
  readonly owner: Pick<ServerClient, "askLogin" | "reportLogin">;
  readonly secrets: SecretBox;
  readonly device: DeviceReference;
  /** Default: `ordinary`. */
  readonly purpose?: LoginPurpose;
  /** Reference to the credentials whose enable password is used instead of the device's. */
  readonly enableFrom?: string | undefined;
}

type Login = Pick<ConnectRequest, "endpoint" | "credentials">;

const SLOW_MS = 1000;

/** For each jump host that a first session of this process is logging in to: whether it answers. */
const firstContacts = new Map<string, Promise<boolean>>();

export class LoginGates {
  readonly #request: GateRequest;
  readonly #gates: Gate[] = [];
  readonly #signal: AbortSignal;

  constructor(request: GateRequest, signal: AbortSignal) {
    this.#signal = signal;
    this.#request = request;
  }

  /** The same login, with a gate before each of its secrets. */
  guard({ endpoint, credentials }: Login): Login {
    return { endpoint: this.#guardJumpHosts(endpoint), credentials: this.#guardDevice(credentials) };
  }

  /** For a session that did its work. */
  succeeded(): void {
    for (const gate of this.#gates) gate.end("accepted");
  }

  /** Returns the error to throw. Secrets are sent one after another, so only one gate can await a reply. */
  failed(error: unknown): unknown {
    const isRejected = isProviderError(error) && error.code === ProviderErrorCode.AuthenticationFailed;
    const counts = isRejected && this.#request.purpose !== "switching";
    for (const gate of this.#gates) gate.end(counts ? "rejected" : "unknown");
    return this.#gates.find(({ refusal }) => refusal !== undefined)?.refusal ?? error;
  }

  #guardDevice(credentials: Credentials): Credentials {
    const { username, proof, enable } = credentials;
    // A client certificate is part of the TLS handshake, and locks no account.
    if (proof.kind === "certificate") return credentials;
    const { name: device, credentials: reference } = this.#request.device;
    const gate = this.#gate({ use: "login", reference, device }, [username, proof]);
    if (enable === undefined) return { ...credentials, gate };
    const { enableFrom = reference } = this.#request;
    const enableGate = this.#gate({ use: "enable", reference: enableFrom, device }, [username, enable]);
    return { ...credentials, gate, enableGate };
  }

  #guardJumpHosts(endpoint: Endpoint): Endpoint {
    if (endpoint.kind !== "ssh") return endpoint;
    const jumpHosts = endpoint.jumpHosts?.map((jump, index) => {
      const { host, port, credentials } = jump;
      const reference = this.#request.device.ssh?.jumpHosts?.[index]?.credentials ?? "";
      const device = port === undefined ? host : `${host}:${String(port)}`;
      const gate = this.#gate({ use: "jump-host", reference, device }, [credentials.username, credentials.proof]);
      return { ...jump, credentials: { ...credentials, gate } };
    });
    return { ...endpoint, jumpHosts };
  }

  #gate(subject: Pick<LoginAttempt, "use" | "reference" | "device">, content: readonly unknown[]): Gate {
    const { secrets, device } = this.#request;
    const secret = { device: "", path: `credential ${subject.use}`, type: "string", text: JSON.stringify(content) };
    const gate = new Gate(this.#request, this.#signal, {
      ...subject,
      id: randomUUID(),
      site: device.site ?? "",
      fingerprint: secrets.seal(secret).sealed.hmac,
      isNew: device.moduleSet === undefined,
    });
    this.#gates.push(gate);
    return gate;
  }
}

class Gate implements LoginGate {
  /** Why the secret was held back. A transport reports only that its connection ended. */
  refusal: unknown;
  readonly #request: GateRequest;
  readonly #attempt: LoginAttempt;
  readonly #signal: AbortSignal;
  /** Set if this session makes the first contact. */
  #tellOthers: ((hasAnswered: boolean) => void) | undefined;
  #entered: Promise<void> | undefined;
  #slowTimer: NodeJS.Timeout | undefined;
  #wasSent = false;
  #hasEnded = false;

  constructor(request: GateRequest, signal: AbortSignal, attempt: LoginAttempt) {
    this.#signal = signal;
    this.#request = request;
    this.#attempt = attempt;
  }

  /** One session connects without a permit. The others ask early only if it gets an answer, so a dead host holds none. */
  async approach(): Promise<void> {
    const { purpose = "ordinary" } = this.#request;
    if (purpose !== "ordinary" || this.#hasEnded) return;
    const answers = firstContacts.get(this.#attempt.device);
    if (answers === undefined) this.#makeFirstContact();
    else if (await this.#unlessCancelled(answers)) await this.enter();
  }

  enter(): Promise<void> {
    this.#tellOthers?.(true);
    this.#entered ??= this.#awaitPermission().catch((error: unknown) => {
      this.refusal = error;
      throw error;
    });
    return this.#entered;
  }

  accepted(): void {
    this.end("accepted");
  }

  proving(): void {
    if (this.#wasSent && !this.#hasEnded) this.#slowTimer ??= setTimeout(() => this.#report("slow"), SLOW_MS);
  }

  /** Only the first result counts. */
  end(result: LoginResult): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    clearTimeout(this.#slowTimer);
    this.#endFirstContact();
    if (this.#entered !== undefined) this.#report(this.#wasSent ? result : "unknown");
  }

  #makeFirstContact(): void {
    const answers = new Promise<boolean>((resolve) => {
      this.#tellOthers = resolve;
    });
    firstContacts.set(this.#attempt.device, answers);
  }

  #endFirstContact(): void {
    if (this.#tellOthers === undefined) return;
    this.#tellOthers(false);
    firstContacts.delete(this.#attempt.device);
  }

  #unlessCancelled<T>(wait: Promise<T>): Promise<T> {
    const signal = this.#signal;
    const message = `the login to ${this.#attempt.device} was cancelled`;
    return new Promise((resolve, reject) => {
      const cancel = (): void => reject(new ProviderError({ code: ProviderErrorCode.Cancelled, message }));
      if (signal.aborted) cancel();
      signal.addEventListener("abort", cancel);
      wait.finally(() => signal.removeEventListener("abort", cancel)).then(resolve, reject);
    });
  }

  /** A session never waits for this. The server gives up on a permit whose report is lost. */
  #report(result: LoginResult): void {
    this.#request.owner.reportLogin(this.#attempt, result).catch(() => undefined);
  }

  async #awaitPermission(): Promise<void> {
    const { owner, purpose = "ordinary" } = this.#request;
    let permission: LoginPermission = purpose === "ordinary" ? "ask-again" : "granted";
    while (permission === "ask-again" && !this.#hasEnded)
      permission = await this.#unlessCancelled(owner.askLogin(this.#attempt));
    if (this.#hasEnded) throw new Error("the session ended before its login");
    if (permission === "suspended") throw notTried(this.#attempt);
    this.#wasSent = true;
  }
}

function notTried(attempt: LoginAttempt): ProviderError {
  return new ProviderError({
    code: ProviderErrorCode.AuthenticationFailed,
    message: `login not tried: ${suspensionText(attempt)}`,
    details: [{ fieldPath: SUSPENDED_FIELD, description: "further rejections could lock the account" }],
    remedy: "correct it, or run: tenure credentials retry",
  });
}
