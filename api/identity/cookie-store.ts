import { parseCookie, stringifySetCookie } from "cookie";
import type { FastifyReply, FastifyRequest } from "fastify";
import type { AuthSettings } from "../../runtime/api/auth-settings.ts";
import { requestOrigin } from "./browser-origin.ts";
import { ExpiringSecrets } from "../../server/base/identity/expiring-secrets.ts";

interface CookieOptions {
  readonly name: string;
  readonly sameSite: "strict" | "lax";
  readonly lifetimeMs: number;
  readonly settings: AuthSettings;
}

/** One value for each browser, kept on the server and found by an HttpOnly cookie. */
export class CookieStore<Value> {
  readonly #options: CookieOptions;
  readonly #values: ExpiringSecrets<Value>;

  constructor(options: CookieOptions) {
    this.#options = options;
    this.#values = new ExpiringSecrets(options.lifetimeMs);
  }

  get(request: FastifyRequest): Value | undefined {
    return this.#values.get(this.#secret(request));
  }

  set(reply: FastifyReply, value: Value): void {
    this.#values.take(this.#secret(reply.request));
    this.#send(reply, this.#values.add(value), this.#options.lifetimeMs / 1000);
  }

  take(reply: FastifyReply): Value | undefined {
    this.#send(reply, "", 0);
    return this.#values.take(this.#secret(reply.request));
  }

  /** Browsers share cookies between the ports of a host. */
  #name({ socket }: FastifyRequest): string {
    return `${this.#options.name}-${socket.localPort ?? 0}`;
  }

  #secret(request: FastifyRequest): string {
    return parseCookie(request.headers.cookie ?? "")[this.#name(request)] ?? "";
  }

  #send(reply: FastifyReply, secret: string, maxAge: number): void {
    const { sameSite, settings } = this.#options;
    const secure = requestOrigin(reply.request, settings).protocol === "https:";
    const attributes = { httpOnly: true, path: "/v1", sameSite, secure, maxAge };
    reply.header("set-cookie", stringifySetCookie({ name: this.#name(reply.request), value: secret, ...attributes }));
  }
}
