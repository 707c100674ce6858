/** The origin of a caller's credential, for new tokens and for the record of a decision. */
import { type DecisionCredential, LOCAL_ISSUER, OIDC_ISSUER } from "../../../contract/decision-source.ts";
import type { UserTable } from "../../../graph/access/user-directory.ts";
import type { Caller } from "./caller.ts";

export function credentialOf({ tokens }: UserTable, { credential }: Caller, isSession: boolean): DecisionCredential {
  switch (credential.kind) {
    case "token": {
      const issuers = tokens.find(({ id }) => id === credential.id)?.issuers;
      return { kind: isSession ? "session" : "token", id: credential.id, issuers };
    }
    case "oidc":
      return { kind: "session", id: credential.id, issuers: [OIDC_ISSUER] };
    case "local-link":
      return { kind: "session", issuers: [LOCAL_ISSUER] };
    case "local":
    case "worker":
      return { kind: "local" };
  }
}

/** The issuers of a token that the caller creates. Each token has the whole chain, because old tokens are dropped. */
export function issuerChain(table: UserTable, caller: Caller): readonly string[] {
  return [...new Set([caller.name ?? LOCAL_ISSUER, ...(credentialOf(table, caller, false).issuers ?? [])])];
}
