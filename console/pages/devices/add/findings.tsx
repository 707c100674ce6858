/** What a person confirms before the first login, and before the device is added. */
import type { ReactNode } from "react";
import { Facts } from "../../../components/facts.tsx";
import { Notice } from "../../../components/feedback.tsx";
import { Code, Name } from "../../../components/text.tsx";
import type { Presented, Probed } from "./contact-steps.ts";
import { protocolName } from "./device-draft.ts";

const KEY_NAMES = { ssh: "SSH host key", tls: "TLS certificate" } as const;

export function PresentedKey({ presented: { request, key } }: { readonly presented: Presented }): ReactNode {
  return (
    <>
      <p>
        The device at <Name>{request.address}</Name> presents this {KEY_NAMES[key.transport]}. No credentials have been
        sent.
      </p>
      <code className="digest">{key.fingerprint}</code>
      <p>
        Compare it with the fingerprint on the device's own console. If you confirm it, Tenure logs in with{" "}
        <Code>{request.credentials}</Code>, and accepts only this key from then on.
      </p>
    </>
  );
}

const UNDO = {
  "two-phase": "The device rolls back unless Tenure confirms",
  "self-guarded": "The device rolls back unless Tenure confirms",
  direct: "No automatic rollback: Tenure undoes it with a second write",
  "read-only": "None: Tenure only reads this device",
} as const;

const SHOWN_LINES = 8;

function firstOf(lines: readonly string[]): readonly string[] {
  return lines.length > SHOWN_LINES
    ? [...lines.slice(0, SHOWN_LINES), `and ${lines.length - SHOWN_LINES} more`]
    : lines;
}

export function Findings({ probed: { request, report } }: { readonly probed: Probed }): ReactNode {
  const { discovery, commitClass } = report;
  const labels = Object.entries(request.labels ?? {}).map((pair) => pair.join("="));
  const guessesSecrets = report.provider === "cli" && commitClass === "read-only";
  const warnings = [
    ...(guessesSecrets
      ? ["On this platform Tenure guesses which words are secrets. One that it misses is stored in clear text."]
      : []),
    ...discovery.setAside.map(({ name, reason }) => `Module ${name} is not managed: ${reason}`),
    ...discovery.warnings,
  ];
  return (
    <>
      <p>
        The login works. The import makes the running configuration the desired one. It writes nothing to the device.
      </p>
      <Facts
        facts={{
          Name: request.name,
          Address: report.address,
          Protocol: protocolName(report.provider),
          Profile: report.profile.name ?? "unknown",
          Labels: labels.join(", ") || undefined,
          "A failed change": commitClass === undefined || discovery.isTimerUnknown ? "unknown" : UNDO[commitClass],
        }}
      />
      <Notice tone="warn" title="Warnings" lines={firstOf(warnings)} />
    </>
  );
}
