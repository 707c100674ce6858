/** Status texts that say nothing beside the list of a plan's devices. The terminal and the console omit them. */

interface Ending {
  readonly reason?: string | undefined;
  readonly outcomes: readonly { readonly name: string; readonly message?: string | undefined }[];
}

/** The plan's reason, unless it repeats a device's error. */
export function distinctReason({ reason, outcomes }: Ending): string | undefined {
  const isRepeated = outcomes.some(({ name, message }) => reason === message || reason === `${name}: ${message ?? ""}`);
  return isRepeated ? undefined : reason;
}

/** What a running plan waits for, unless that is only its own transactions. */
export function distinctWait(waitingFor: string | undefined): string | undefined {
  return /^\d+ transactions?$/u.test(waitingFor ?? "") ? undefined : waitingFor;
}
