/** Connects grpc-js to the shared TLS code, and turns credentials into request metadata. */
import type { Socket } from "node:net";
import { CallCredentials, ChannelCredentials, Metadata, type experimental } from "@grpc/grpc-js";
import type { Credentials } from "../capability.ts";
import type { ProviderError } from "../error.ts";
import { loginError } from "./request-errors.ts";

/**
 * Passes each TCP connection of a channel through `handshake`. The TLS of grpc-js cannot pin a self-signed
 * certificate, and reports every failed verification as a retryable UNAVAILABLE.
 */
export class HandshakeCredentials extends ChannelCredentials {
  readonly #handshake: (socket: Socket) => Promise<Socket>;
  readonly #secure: boolean;

  constructor(options: { readonly handshake: (socket: Socket) => Promise<Socket>; readonly secure: boolean }) {
    super();
    this.#handshake = options.handshake;
    this.#secure = options.secure;
  }

  override _isSecure(): boolean {
    return this.#secure;
  }

  override _equals(other: ChannelCredentials): boolean {
    return other === this;
  }

  override _createSecureConnector(): experimental.SecureConnector {
    return {
      connect: async (socket) => ({ socket: await this.#handshake(socket), secure: this.#secure }),
      waitForReady: () => Promise.resolve(),
      getCallCredentials: () => CallCredentials.createEmpty(),
      destroy: () => undefined,
    };
  }
}

export function loginMetadata(target: string, { username, proof }: Credentials): Metadata {
  const refuse = (problem: string, remedy: string): ProviderError => loginError(target, problem, remedy);
  if (proof.kind === "private-key" || proof.kind === "agent")
    throw refuse("gRPC does not take SSH keys", "use credentials with a password, a token or a client certificate");
  const metadata = new Metadata();
  const add = (key: string, name: string, value: string): void => {
    // The check of grpc-js would quote the value in its error.
    if (/[^ -~]|^ | $/u.test(value))
      throw refuse(`gRPC metadata cannot carry this ${name}`, "use printable ASCII without leading or trailing spaces");
    metadata.set(key, value);
  };
  if (username !== "") add("username", "user name", username);
  if (proof.kind === "password") add("password", "password", proof.password);
  if (proof.kind === "token") add("authorization", "token", `Bearer ${proof.token}`);
  return metadata;
}
