/** How workers, workflows and the server name a login that a suspended credential prevented. */
import type { LoginAttempt } from "./api/credentials/requests.ts";
import type { FailureDetails } from "./failure.ts";

type Named = Pick<LoginAttempt, "reference" | "use">;

/** An `AuthenticationFailed` with a detail for this field means that no secret was sent. */
export const SUSPENDED_FIELD = "credentials.suspended";

const USES = { login: "credential", enable: "the enable password of", "jump-host": "jump host credential" } as const;

export function credentialName({ reference, use }: Named): string {
  return `${USES[use]} ${reference}`;
}

export function suspensionText(credential: Named): string {
  return `${credentialName(credential)} is suspended after rejected logins`;
}

export function wasNotTried(details: FailureDetails | undefined): boolean {
  const places = details?.diagnostics.flatMap((each) => each.places) ?? [];
  return places.some((place) => place.kind === "field" && place.path === SUSPENDED_FIELD);
}
