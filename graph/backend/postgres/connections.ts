/** The open connections to the primary, which is the host of the URL that accepts writes. */
import pg, { type Client } from "pg";
import { errorMessage } from "../../../runtime/error-message.ts";
import { StoreError } from "../../store-error.ts";
import type { ConnectionUrl, Host } from "./connection-url.ts";
import { logIn } from "./login.ts";
import { NoAnswer, ReadOnlyServer, runStatement, within } from "./statement.ts";
import { type Encryption, encryptionsOf, tlsOptions, tlsRemedy } from "./tls.ts";

/** The system's default is two hours, by when a firewall has forgotten an idle connection. */
const KEEPALIVE_MS = 30_000;

interface Failure {
  readonly host: Host;
  readonly error: unknown;
}

export class Connections {
  readonly #url: ConnectionUrl;
  readonly #onDrop: (client: Client) => void;
  readonly #clients = new Map<Client, Host>();
  #primary: Host | undefined;
  #opening = new AbortController();

  constructor(url: ConnectionUrl, onDrop: (client: Client) => void) {
    this.#url = url;
    this.#onDrop = onDrop;
  }

  /** Tries the last primary first, so that a dead host does not delay every connection. Error: `database-unavailable`. */
  async open(): Promise<Client> {
    const { signal } = this.#opening;
    const hosts = [...this.#url.hosts].sort((a, b) => Number(b === this.#primary) - Number(a === this.#primary));
    const failures: Failure[] = [];
    for (const host of hosts) {
      const encryptions = encryptionsOf(host);
      for (const encryption of encryptions) {
        try {
          return await this.#connect(host, encryption, signal);
        } catch (error) {
          if (encryptions.length === 1 || !reasonOf(error).includes("does not support SSL"))
            failures.push({ host, error });
          if (error instanceof NoAnswer || error instanceof ReadOnlyServer) break;
        }
      }
    }
    throw connectionError(this.#url, failures);
  }

  async #connect(host: Host, encryption: Encryption, signal: AbortSignal): Promise<Client> {
    const { parameters, login, connectTimeoutMs } = this.#url;
    const ssl = encryption === "tls" && (await tlsOptions(this.#url, host));
    signal.throwIfAborted();
    const client = new pg.Client({
      host: host.address,
      port: host.port,
      database: parameters.dbname,
      user: parameters.user,
      password: parameters.password,
      options: parameters.options,
      application_name: parameters.application_name ?? "tenure",
      ssl,
      sslnegotiation: parameters.sslnegotiation === "direct" ? "direct" : "postgres",
      enableChannelBinding: login.needsBinding,
      keepAlive: true,
      keepAliveInitialDelayMillis: KEEPALIVE_MS,
    });
    this.#clients.set(client, host);
    client.on("error", () => {
      this.drop(client);
    });
    try {
      await within(
        connectTimeoutMs,
        logIn(client, login).then(() => runStatement(client, connectTimeoutMs, "SELECT")),
      );
    } catch (error) {
      this.drop(client);
      throw error;
    }
    // A former primary may still accept writes. They must not be divided between two hosts.
    for (const [other, its] of this.#clients) if (its === this.#primary && its !== host) this.drop(other);
    this.#primary = host;
    return client;
  }

  has(client: Client): boolean {
    return this.#clients.has(client);
  }

  drop(client: Client): void {
    this.#clients.delete(client);
    this.#onDrop(client);
    client.connection.stream.destroy();
  }

  /** Also fails the calls of `open` that are running. */
  dropAll(): void {
    this.#opening.abort(new Error("the connection was closed"));
    this.#opening = new AbortController();
    for (const client of this.#clients.keys()) this.drop(client);
  }
}

function connectionError({ description, hosts }: ConnectionUrl, failures: readonly Failure[]): StoreError {
  const reasons = failures.map(({ host, error }) => `${hosts.length > 1 ? `${host.label}: ` : ""}${reasonOf(error)}`);
  const remedy = failures.map(({ error }) => tlsRemedy(error)).find((each) => each !== undefined);
  const problem = remedy === undefined ? `${description} is unavailable` : `TLS with ${description} failed`;
  return new StoreError("database-unavailable", `${problem}: ${[...new Set(reasons)].join("; ")}`, { remedy });
}

/** A host with several addresses fails with an AggregateError that has no message. */
function reasonOf(error: unknown): string {
  return errorMessage(error instanceof AggregateError ? (error.errors[0] as unknown) : error);
}
