import { createHash, createPrivateKey, sign } from "node:crypto";
import ssh2, { type AuthContext, type Connection, type ParsedKey, type ServerChannel } from "ssh2";
import type { FrontEnd } from "../front-end.ts";
import type { Credentials, Logins } from "../logins.ts";
import { LoopbackListener } from "../loopback-listener.ts";
import type { SessionWire } from "./netconf-session.ts";

export interface SshSessionHandler {
  readonly receive: (bytes: Uint8Array) => void;
  readonly transportClosed: () => void;
}

export interface SshServerOptions {
  /** 0: any free one. */
  readonly port: number;
  /** Private key in OpenSSH or PEM form. */
  readonly hostKey: string;
  readonly logins: Pick<Logins, "users" | "attempt">;
  /** In place of the `netconf` subsystem. */
  readonly serves?: "shell";
  readonly passwordMethod: "password" | "keyboard-interactive";
  /** Called for each `netconf` subsystem. */
  readonly onSession: (wire: SessionWire, user: string) => SshSessionHandler;
}

/** A new host key in OpenSSH form. */
export function generateHostKey(): string {
  // Not Ed25519: of the keys that ssh2 makes of that kind, about one in 300 cannot be read back.
  return ssh2.utils.generateKeyPairSync("ecdsa", { bits: 256 }).private;
}

/** NETCONF over SSH (RFC 6242) on the loopback interface. */
export class SshServer implements FrontEnd {
  readonly #options: SshServerOptions;
  readonly #key: ParsedKey;
  readonly #userKeys = new Map<string, ParsedKey>();
  readonly #listener: LoopbackListener;

  /** Throws on a key that cannot be read. Does not listen yet. */
  constructor(options: SshServerOptions) {
    this.#options = options;
    this.#key = readKey(options.hostKey, "host key");
    for (const { name, publicKey } of options.logins.users) {
      if (publicKey !== undefined) this.#userKeys.set(name, readKey(publicKey, `key of ${name}`));
    }
    const ssh = new ssh2.Server({ hostKeys: [{ key: signingKey(this.#key) }] }, (connection, { port }) =>
      this.#serve(connection, port),
    );
    this.#listener = new LoopbackListener(options.port, (socket) => ssh.injectSocket(socket));
  }

  get port(): number {
    return this.#listener.port;
  }

  /** `SHA256:...`, as ssh-keygen prints it. */
  get fingerprint(): string {
    const digest = createHash("sha256").update(this.#key.getPublicSSH()).digest("base64");
    return `SHA256:${digest.replace(/=+$/u, "")}`;
  }

  /** Base64 of the public host key, as in a known_hosts file. */
  get publicKey(): string {
    return this.#key.getPublicSSH().toString("base64");
  }

  listen(): Promise<void> {
    return this.#listener.listen();
  }

  close(): Promise<void> {
    return this.#listener.close();
  }

  #serve(connection: Connection, port: number): void {
    let user = "";
    // Clients go as they like; what is left of them is cleaned up at "close" of their channels.
    connection.on("error", () => undefined);
    connection.on("authentication", (context) => {
      user = context.username;
      this.#authenticate(context, port);
    });
    connection.on("session", (accept) => {
      const session = accept();
      if (this.#options.serves === "shell") {
        session.on("pty", (grant) => {
          grant();
        });
        session.on("shell", (open) => {
          this.#openChannel(connection, open(), { user, port });
        });
        return;
      }
      session.on("subsystem", (acceptSubsystem, reject, info) => {
        if (info.name !== "netconf") {
          reject();
          return;
        }
        this.#openChannel(connection, acceptSubsystem(), { user, port });
      });
    });
  }

  #openChannel(
    connection: Connection,
    channel: ServerChannel,
    { user, port }: { readonly user: string; readonly port: number },
  ): void {
    const wire: SessionWire = {
      write: (bytes) => void channel.write(bytes),
      end: () => {
        channel.end(() => {
          channel.exit(0);
          channel.close();
          connection.end();
        });
      },
      drop: () => this.#listener.reset(port),
    };
    const handler = this.#options.onSession(wire, user);
    channel.on("data", (bytes: Buffer) => handler.receive(bytes));
    channel.on("error", () => undefined);
    channel.on("close", () => handler.transportClosed());
    connection.on("close", () => handler.transportClosed());
  }

  #authenticate(context: AuthContext, port: number): void {
    const { logins, passwordMethod } = this.#options;
    const user = context.username;
    const reject = (): void => context.reject([passwordMethod, "publickey"]);
    const attempt = (credentials: Credentials): void => {
      const { kind } = logins.attempt(credentials);
      if (kind === "accepted") context.accept();
      else if (kind === "rejected") reject();
      else this.#listener.reset(port);
    };
    if (context.method === "publickey") {
      const key = this.#userKeys.get(user);
      if (key?.getPublicSSH().equals(context.key.data) !== true) reject();
      // Without a signature the client only asks whether the key would do.
      else if (context.signature === undefined || context.blob === undefined) context.accept();
      else if (key.verify(context.blob, context.signature, context.hashAlgo)) attempt({ kind: "verified", user });
      else reject();
    } else if (context.method !== passwordMethod) reject();
    else if (context.method === "password") attempt({ kind: "password", user, password: context.password });
    else {
      context.prompt([{ prompt: "Password: ", echo: false }], (answers) => {
        attempt({ kind: "password", user, password: answers[0] ?? "" });
      });
    }
  }
}

/** The library decodes the key again for each signature, which is most of the cost of a login. */
function signingKey(key: ParsedKey): ParsedKey {
  if (key.type !== "ecdsa-sha2-nistp256" || !key.isPrivateKey()) return key;
  const decoded = createPrivateKey(key.getPrivatePEM());
  return Object.assign(key, { sign: (data: Buffer): Buffer => sign("sha256", data, decoded) });
}

function readKey(text: string, what: string): ParsedKey {
  const key = ssh2.utils.parseKey(text);
  if (key instanceof Error) throw new RangeError(`the ${what} cannot be read: ${key.message}`);
  return key;
}
