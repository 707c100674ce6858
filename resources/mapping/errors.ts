/** Only `FailedPrecondition` is retried. */
export const RESOURCE_ERRORS = [
  "CapabilityMissing",
  "UnsupportedField",
  "InvalidArgument",
  "FailedPrecondition",
  "ReadBackDiffers",
] as const;

export interface ResourceError {
  readonly reason: (typeof RESOURCE_ERRORS)[number];
  readonly field: string;
  readonly message: string;
}
