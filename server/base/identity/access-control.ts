import type { RequestSigner } from "../../../graph/access/request-signer.ts";

/** The rules that apply on the server while users are configured. */
export interface AccessControl {
  readonly hasUsers: () => boolean;
  readonly signer: RequestSigner;
  /** Patterns of the secret references that submissions may use. */
  readonly secretRefs: readonly string[];
  /** How long roles from single sign-on last without a new sign-in. */
  readonly rolesLifetimeMs: number;
}

export function unsignedRefusal(what: string): {
  readonly kind: "refused";
  readonly code: string;
  readonly message: string;
} {
  const message = `${what} reached Temporal without a valid signature; users are configured, so use the Tenure CLI, console or API. If you did, correct the clock of the server or of Temporal`;
  return { kind: "refused", code: "unsigned", message };
}
