/** A profile may mark any leaf as a secret, also one that a family reads as text or that is part of a path. */
import { pathText } from "../../model/tree.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { itemValue } from "../ownership/draft/assert-yields.ts";
import type { Findings, Share, Skipped } from "./findings.ts";
import type { Proof } from "./prove.ts";

export type Redactor = (text: string) => string;

/** Replaces the fingerprints of the device's secrets. */
export function redactorOf({ items }: DesiredDevice): Redactor {
  const secrets = [...items.values()].flatMap(({ item }) => {
    const value = itemValue(item);
    return value?.kind === "sealed" ? pathText(value) : [];
  });
  const keys = [...new Set(secrets.map((each) => each.slice(0, each.indexOf(":") + 1)))];
  return (text) =>
    keys.some((key) => text.includes(key))
      ? secrets.reduce((rest, each) => rest.replaceAll(each, "(secret)"), text)
      : text;
}

/** Skips the documents that have a fingerprint. */
export function withoutLeaks({ proved, skipped }: Proof, redact: Redactor): Proof {
  const message = "a field holds a secret and takes no secretRef";
  const leaking = new Set(proved.filter(({ body }) => redact(body) !== body));
  return {
    proved: proved.filter((each) => !leaking.has(each)),
    skipped: [
      ...skipped,
      ...[...leaking].map(({ kind, name }): Skipped => ({ kind, name, reason: "invalid", message })),
    ],
  };
}

export function redacted<Found extends Findings | Share>(findings: Found, redact: Redactor): Found {
  const text = JSON.stringify(findings);
  if (redact(text) === text) return findings;
  return JSON.parse(text, (_, value: unknown) => (typeof value === "string" ? redact(value) : value)) as Found;
}
