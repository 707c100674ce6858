import { randomBytes } from "node:crypto";

const ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";

/** Eight characters of base32: 40 random bits, short enough to read aloud. */
function randomName(): string {
  const bits = BigInt(`0x${randomBytes(5).toString("hex")}`);
  return Array.from({ length: 8 }, (_, index) => ALPHABET.charAt(Number((bits >> BigInt(index * 5)) & 31n))).join("");
}

export function newDeviceId(): string {
  return `d-${randomName()}`;
}

const RUN_LETTERS = {
  contact: "a",
  import: "i",
  discovery: "f",
  pull: "g",
  drift: "c",
  state: "o",
  upkeep: "u",
  sync: "y",
  ci: "j",
  retry: "retry",
  cancel: "cancel",
} as const;

export function newRunId(kind: keyof typeof RUN_LETTERS): string {
  return `${RUN_LETTERS[kind]}-${randomName()}`;
}

/** A submission and the plan that it may become share their random part, so that each is found from the other. */
export function newSubmission(): { readonly submission: string; readonly plan: string } {
  const name = randomName();
  return { submission: `s-${name}`, plan: `p-${name}` };
}

const SUBMISSION = /^s-([a-z2-7]{8})$/;

/** Undefined if it is not a submission id. */
export function planOfSubmission(submission: string): string | undefined {
  const name = SUBMISSION.exec(submission)?.[1];
  return name === undefined ? undefined : `p-${name}`;
}

/** Undefined if no submission can have this plan, such as for the step of a procedure. */
export function submissionOfPlan(plan: string): string | undefined {
  const submission = plan.replace(/^p-/u, "s-");
  return planOfSubmission(submission) === plan ? submission : undefined;
}

const DEVICE_ID = /^d-[a-z2-7]{8}$/;

/** Such names are reserved, since a device is looked up by name or id. */
export function isDeviceId(text: string): boolean {
  return DEVICE_ID.test(text);
}
