/** How a decision on a plan was authenticated. A stored format: add optional fields only. */
export const CREDENTIAL_KINDS = ["token", "session", "local", "review"] as const;

/** Issuers that are not people. No user name has parentheses. */
export const LOCAL_ISSUER = "(local)";
export const OIDC_ISSUER = "(oidc)";

/** The actor of a refused request whose name nobody authenticated, and the mark of such an approver. */
export const UNVERIFIED = "(unverified)";

export interface DecisionCredential {
  /** `local`: the token in the data directory. `review`: a review of a pull request. */
  readonly kind: (typeof CREDENTIAL_KINDS)[number];
  /** Of the token or session, or the URL of the reviewed pull request. A session that was started with a token has the token's id. */
  readonly id?: string | undefined;
  /** Who issued it, then who issued that person's credential, and so on. Absent for a token of an earlier release. */
  readonly issuers?: readonly string[] | undefined;
}

/** Absent in decisions of earlier releases. */
export interface DecisionSource {
  readonly credential?: DecisionCredential | undefined;
  /** The caller's IP address. */
  readonly address?: string | undefined;
}

/** False if the name was only stated, as it is while there are no users, or if no credential is recorded. */
export function isVerified({ credential }: DecisionSource): boolean {
  return credential?.kind === "review" || credential?.id !== undefined;
}

export function sourceOf({ credential, address }: DecisionSource): DecisionSource {
  return { ...(credential && { credential }), ...(address !== undefined && { address }) };
}

/** Such as `token t-3f9c0a71d2e4 issued by admin1, from 192.0.2.7`. Undefined if no credential is recorded. */
export function sourceText({ credential, address }: DecisionSource): string | undefined {
  if (credential === undefined) return undefined;
  return credentialText(credential) + (address === undefined ? "" : `, from ${address}`);
}

function credentialText({ kind, id, issuers }: DecisionCredential): string {
  if (kind === "local") return "the local token";
  if (kind === "review") return `a review of ${id ?? "a pull request"}`;
  const name = [kind === "session" ? "console session" : kind, ...(id === undefined ? [] : [id])].join(" ");
  if (issuers === undefined) return `${name} (issuer not recorded)`;
  return `${name} issued by ${issuersText(issuers)}`;
}

export function issuersText(issuers: readonly string[]): string {
  const names = issuers.map((each) =>
    each === LOCAL_ISSUER ? "the local token" : each === OIDC_ISSUER ? "single sign-on" : each,
  );
  return names.join(" via ");
}
