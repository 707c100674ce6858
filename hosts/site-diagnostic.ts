/** What the site compiler reports: errors that refuse a host's goal, and notes about what a reader could miss. */
import { type Diagnostic, type SourcePosition, formatPlace } from "../model/diagnostic.ts";

export type SiteErrorDiagnosticCode =
  | "site-field"
  | "site-schema"
  | "site-goal"
  | "site-contract"
  | "site-host-key"
  | "site-platform"
  | "site-service-twice"
  | "site-interlock-twice"
  | "site-prefix-twice"
  | "site-prefix-nested"
  | "site-undeclared"
  | "site-wrong-platform"
  | "site-no-launchd"
  | "site-two-domains"
  | "site-bundle-domain"
  | "site-unmanaged-domain"
  | "site-unit-twice"
  | "site-token-twice"
  | "site-label-stem"
  | "site-no-writer"
  | "site-other-writer"
  | "site-interlock-id"
  | "site-interlock-class"
  | "site-text"
  | "site-expansion"
  | "site-working-dir"
  | "site-range";

export type SiteNoteDiagnosticCode =
  | "site-standby"
  | "site-nowhere"
  | "site-other-manager"
  | "site-unknown-host"
  | "site-requires"
  | "site-requires-counted"
  | "site-not-validated";

export type SiteError = Diagnostic<SiteErrorDiagnosticCode>;
export type SiteNote = Diagnostic<SiteNoteDiagnosticCode>;

/** One of those who have a say in a conflict. */
export interface Claim {
  /** `service web` */
  readonly by: string;
  /** The value as people read it: `is for linux`, `provides port:80`. */
  readonly says: string;
  readonly position: SourcePosition;
}

export interface Conflict {
  /** Names the resource that it is about. */
  readonly problem: string;
  readonly claims: readonly Claim[];
  /** What a model without the conflict would look like. */
  readonly resolution: string;
}

/** A conflict names what it is about, everybody who has a say in it with place and value, and a way out. */
export function conflict(code: SiteErrorDiagnosticCode, { problem, claims, resolution }: Conflict): SiteError {
  const said = claims.map(({ by, says, position }) => `${by} ${says} (${formatPlace({ kind: "source", position })})`);
  return {
    code,
    severity: "error",
    message: `${problem}: ${said.join(", ")}`,
    places: claims.map(({ position }) => ({ kind: "source", position })),
    remedy: resolution,
  };
}

/** An error about one field, or about what the caller says, which has no place. */
export function fault(
  code: SiteErrorDiagnosticCode,
  message: string,
  about: { readonly position?: SourcePosition | undefined; readonly expected?: string; readonly remedy?: string } = {},
): SiteError {
  const { position, ...rest } = about;
  return { code, severity: "error", message, places: placesOf(position), ...rest };
}

export function note(
  code: SiteNoteDiagnosticCode,
  message: string,
  about: { readonly position?: SourcePosition; readonly remedy?: string } = {},
): SiteNote {
  const { position, ...rest } = about;
  return { code, severity: "warning", message, places: placesOf(position), ...rest };
}

function placesOf(position: SourcePosition | undefined): SiteError["places"] {
  return position === undefined ? [] : [{ kind: "source", position }];
}
