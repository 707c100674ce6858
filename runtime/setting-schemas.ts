/** Value types that several sections of `config.yaml` use. */
import { z } from "zod";
import { DURATION_FORM, parseDuration } from "../model/duration.ts";

/** Seconds, or a string with units. Yields milliseconds. */
export const durationSetting = z
  .union([z.string(), z.number()])
  .transform((value) => parseDuration(typeof value === "number" ? `${String(value)}s` : value))
  .pipe(z.number({ error: `expected ${DURATION_FORM}` }));

export const secretReferenceSetting = z
  .string()
  .regex(/^(env:.|file:\/|command:.)/u, "expected env:NAME, file:/PATH or command:PATH, not the secret itself");
