/** What GitHub and GitLab let a token do. The defaults are those that the manual asks for. */
import { type KeyObject, verify } from "node:crypto";
import type { StubReply } from "../http-stub.ts";

export const TOKEN = "mock-forge-token";
export const APP_ID = 4711;

export class MockAccess {
  /** Of a fine-grained token or an App on GitHub. */
  permissions: Record<string, "read" | "write" | undefined> = {
    contents: "read",
    pull_requests: "write",
    statuses: "write",
  };
  app: { readonly key: KeyObject; isInstalled: boolean } | undefined;
  /** Each keeps the permissions that it was issued with. */
  readonly installationTokens = new Map<string, MockAccess["permissions"]>();
  /** On GitLab, where only Maintainers may merge into `main`. */
  role: "reporter" | "developer" | "maintainer" = "maintainer";
  scope: "api" | "read_api" = "api";
  #issued = 0;

  /** Undefined lets the request pass. */
  github(request: string, token: string): StubReply | undefined {
    if (/^\w+ \/(app|installation)\b/u.test(request)) return this.#asApp(request, token);
    const granted = token === TOKEN ? this.permissions : this.installationTokens.get(token);
    if (granted === undefined) return refusal(401, "Bad credentials");
    const denied = refusal(
      403,
      `Resource not accessible by ${token === TOKEN ? "personal access token" : "integration"}`,
    );
    if (request === "GET /user" && token !== TOKEN) return denied;
    if (/^GET \/(users?|rules)\b/u.test(request)) return undefined;
    const level =
      granted[
        request.includes("/statuses/") ? "statuses" : /\/(pulls|issues)\b/u.test(request) ? "pull_requests" : "contents"
      ];
    return level === "write" || (level === "read" && request.startsWith("GET")) ? undefined : denied;
  }

  gitlab(request: string, token: string): StubReply | undefined {
    if (token !== TOKEN) return refusal(401, "401 Unauthorized");
    if (this.scope !== "api" && !request.startsWith("GET"))
      return { status: 403, body: { error: "insufficient_scope" } };
    return this.role === "reporter" && request.startsWith("POST /statuses/")
      ? refusal(403, "403 Forbidden")
      : undefined;
  }

  #asApp(request: string, jwt: string): StubReply {
    const [header = "", payload = "", signature = ""] = jwt.split(".");
    if (
      !this.app ||
      !verify("sha256", Buffer.from(`${header}.${payload}`), this.app.key, Buffer.from(signature, "base64url"))
    )
      return refusal(401, "A JSON web token could not be decoded");
    const { iss, iat, exp } = JSON.parse(Buffer.from(payload, "base64url").toString());
    const now = Date.now() / 1000;
    if (Number(iss) !== APP_ID || !(iat <= now && now < exp && exp <= now + 600))
      return refusal(401, "Bad credentials");
    if (request === "GET /app") return { body: { id: APP_ID, slug: "tenure" } };
    if (this.app.isInstalled && request === "GET /installation") return { body: { id: 8 } };
    if (!this.app.isInstalled || request !== "POST /app/installations/8/access_tokens")
      return refusal(404, "Not Found");
    const token = `ghs_${String(++this.#issued)}`;
    this.installationTokens.set(token, { ...this.permissions });
    return { status: 201, body: { token } };
  }
}

export function refusal(status: number, message: string): StubReply {
  return { status, body: { message } };
}
