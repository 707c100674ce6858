/** Signs in as the installation of a GitHub App. */
import { sign } from "node:crypto";
import { z } from "zod";
import { type Credential, readSecret } from "./credential.ts";
import { type ApiSettings, ForgeApi } from "./forge-api.ts";
import { forgeError, isForgeError } from "./forge-error.ts";
import type { RepositorySettings } from "./settings.ts";

type App = NonNullable<RepositorySettings["app"]>;

/** GitHub's tokens last an hour. */
const RENEW_MS = 50 * 60_000;
const REMEDY = "check the repository's app.id and app.privateKey in config.yaml, and the server's clock";

export function githubApp(
  app: App,
  project: string,
  settings: Omit<ApiSettings, "credential">,
): Credential & { login(): Promise<string> } {
  const api = new ForgeApi({ ...settings, credential: { token: () => appJwt(app) } });
  let cached: { readonly token: string; readonly until: number } | undefined;

  function explain(error: unknown): never {
    if (isForgeError(error, "not-found"))
      throw forgeError("unauthorized", error.message, `install the GitHub App ${String(app.id)} on ${project}`);
    throw isForgeError(error, "unauthorized") ? forgeError("unauthorized", error.message, REMEDY) : error;
  }

  async function newToken(): Promise<string> {
    const { id } = await api.get(`/repos/${project}/installation`, z.object({ id: z.int() }));
    const path = `/app/installations/${String(id)}/access_tokens`;
    const scope = { repositories: project.split("/").slice(1) };
    return (await api.send("POST", path, scope, z.object({ token: z.string() }))).token;
  }

  return {
    async token() {
      if (cached === undefined || cached.until <= Date.now())
        cached = { until: Date.now() + RENEW_MS, token: await newToken().catch(explain) };
      return cached.token;
    },
    forget() {
      cached = undefined;
    },
    login: async () => `${(await api.get("/app", z.object({ slug: z.string() })).catch(explain)).slug}[bot]`,
  };
}

/** GitHub allows ten minutes. The margins cover a difference between the clocks. */
async function appJwt({ id, privateKey }: App): Promise<string> {
  const key = await readSecret("app.privateKey", privateKey);
  const now = Math.floor(Date.now() / 1000);
  const parts = [
    { alg: "RS256", typ: "JWT" },
    { iat: now - 60, exp: now + 300, iss: id },
  ];
  const text = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  try {
    return `${text}.${sign("sha256", Buffer.from(text), key).toString("base64url")}`;
  } catch {
    throw forgeError("unauthorized", `app.privateKey ${privateKey} is not an RSA private key in PEM format`);
  }
}
