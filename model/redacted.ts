/** Stands in output for a secret that has no fingerprint. */
export const REDACTED = "(redacted)";
