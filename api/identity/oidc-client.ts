/** The OIDC authorization code flow with PKCE. */
import * as openid from "openid-client";
import { errorMessage } from "../../runtime/error-message.ts";
import { proxiedFetch } from "../../runtime/http/proxied-fetch.ts";
import type { OidcSettings } from "../../runtime/api/auth-settings.ts";
import { isPrivateTransport } from "../../runtime/api/private-transport.ts";
import { resolveSecret } from "../../runtime/secrets/secret-reference.ts";
import { RequestError } from "../../server/base/request-error.ts";
import { type Claims, claimOf } from "../../server/base/identity/oidc-user.ts";

export interface LoginAttempt {
  readonly redirectUri: string;
  readonly pkceCodeVerifier: string;
  readonly expectedState: string;
  readonly expectedNonce: string;
}

const TIMEOUT_SECONDS = 10;

/** The library marks this function as deprecated only to make it conspicuous. It is used on loopback alone. */
const plainHttp: { readonly allowInsecureRequests: (configuration: openid.Configuration) => void } = openid;

export class OidcClient {
  readonly settings: OidcSettings;
  #configuration: openid.Configuration | undefined;

  constructor(settings: OidcSettings) {
    this.settings = settings;
  }

  async begin(redirectUri: string): Promise<{ readonly url: URL; readonly attempt: LoginAttempt }> {
    const attempt = {
      redirectUri,
      pkceCodeVerifier: openid.randomPKCECodeVerifier(),
      expectedState: openid.randomState(),
      expectedNonce: openid.randomNonce(),
    };
    const url = openid.buildAuthorizationUrl(await this.#configured(), {
      redirect_uri: redirectUri,
      scope: [...new Set(["openid", ...this.settings.scopes])].join(" "),
      state: attempt.expectedState,
      nonce: attempt.expectedNonce,
      code_challenge: await openid.calculatePKCECodeChallenge(attempt.pkceCodeVerifier),
      code_challenge_method: "S256",
    });
    return { url, attempt };
  }

  /** `search` is the query string of the callback. */
  async finish({ redirectUri, ...checks }: LoginAttempt, search: string): Promise<Claims> {
    const configuration = await this.#configured();
    try {
      const tokens = await openid.authorizationCodeGrant(configuration, new URL(redirectUri + search), checks);
      const claims = tokens.claims();
      if (claims === undefined) throw new Error("the provider sent no ID token");
      const isComplete = [this.settings.nameClaim, this.settings.groupsClaim].every(
        (name) => claimOf(claims, name) !== undefined,
      );
      if (isComplete || configuration.serverMetadata().userinfo_endpoint === undefined) return claims;
      return { ...(await openid.fetchUserInfo(configuration, tokens.access_token, claims.sub)), ...claims };
    } catch (error) {
      throw new RequestError(401, {
        code: "oidc-failed",
        message: `sign-in failed: ${reasonOf(error)}`,
        ...clientRemedy(error, this.settings, configuration.serverMetadata()),
      });
    }
  }

  /** At the first sign-in, so that Tenure starts and tokens work while the provider is down. */
  async #configured(): Promise<openid.Configuration> {
    try {
      return (this.#configuration ??= await discover(this.settings));
    } catch (error) {
      throw new RequestError(503, {
        code: "oidc-unavailable",
        message: `cannot use the identity provider ${this.settings.issuer}: ${reasonOf(error)}`,
        remedy: "check auth.oidc in config.yaml, or sign in with a personal token",
      });
    }
  }
}

async function discover({ issuer, clientId, ...client }: OidcSettings): Promise<openid.Configuration> {
  const url = new URL(issuer);
  const isLoopbackHttp = url.protocol === "http:" && isPrivateTransport(url);
  return openid.discovery(url, clientId, undefined, await clientAuthentication(client), {
    timeout: TIMEOUT_SECONDS,
    [openid.customFetch]: (address, init) => proxiedFetch(address, init as RequestInit),
    execute: [openid.enableNonRepudiationChecks, ...(isLoopbackHttp ? [plainHttp.allowInsecureRequests] : [])],
  });
}

async function clientAuthentication({
  clientSecret,
  clientAuthMethod,
}: Pick<OidcSettings, "clientSecret" | "clientAuthMethod">): Promise<openid.ClientAuth> {
  if (clientSecret === undefined) return openid.None();
  const secret = await resolveSecret(clientSecret);
  if ("problem" in secret) throw new Error(`clientSecret: ${secret.problem}`);
  return (server, ...request) => {
    const isPost = (clientAuthMethod ?? discoveredMethod(server)) === "client_secret_post";
    (isPost ? openid.ClientSecretPost : openid.ClientSecretBasic)(secret.text)(server, ...request);
  };
}

/** Providers disagree about the encoding of Basic credentials, so the request body is preferred. */
function discoveredMethod({ token_endpoint_auth_methods_supported: methods = [] }: openid.ServerMetadata): string {
  return methods.includes("client_secret_post") ? "client_secret_post" : "client_secret_basic";
}

/** Discovery lists what the provider supports, which may be more than it allows this client. */
function clientRemedy(
  error: unknown,
  { clientSecret, clientAuthMethod }: OidcSettings,
  server: openid.ServerMetadata,
): { readonly remedy?: string } {
  const isClientRefused =
    error instanceof openid.ResponseBodyError
      ? ["invalid_client", "unauthorized_client"].includes(error.error)
      : error instanceof openid.WWWAuthenticateChallengeError && error.cause.some(({ scheme }) => scheme === "basic");
  if (!isClientRefused) return {};
  if (clientSecret === undefined)
    return { remedy: "check auth.oidc.clientId; a confidential client also needs clientSecret" };
  const method = clientAuthMethod ?? discoveredMethod(server);
  return {
    remedy: `check auth.oidc.clientId and clientSecret. Tenure used ${method}; if the client is registered with the other method, set auth.oidc.clientAuthMethod`,
  };
}

function reasonOf(error: unknown): string {
  if (error instanceof openid.ResponseBodyError || error instanceof openid.AuthorizationResponseError)
    return error.error_description ?? error.error;
  if (error instanceof openid.WWWAuthenticateChallengeError) {
    const { error_description: description, error: code } = error.cause[0]?.parameters ?? {};
    return description ?? code ?? `the provider answered with HTTP ${String(error.status)}`;
  }
  return errorMessage(error instanceof Error && error.cause instanceof Error ? error.cause : error);
}
