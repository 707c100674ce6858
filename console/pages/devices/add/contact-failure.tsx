/** Why a device was not added, and what to change in the form. The server's own remedies name commands. */
import { type ReactNode, useEffect, useRef } from "react";
import { FailureType } from "../../../../contract/failure.ts";
import { ApiError } from "../../../api/request.ts";
import { Notice, errorLines } from "../../../components/feedback.tsx";
import { Sentence } from "../../../components/text.tsx";

/** A failed detection reports each protocol, which would hide the advice. */
const SHORT_DETAIL = 200;
const NO_PROTOCOL =
  "Choose the protocol that the device has enabled. An old device may need the legacy SSH algorithms, under More settings.";

/** A title and the next step, by error code. */
const ADVICE: Readonly<Record<string, readonly [string, string]>> = {
  "name-taken": ["The name is taken", "Choose another name."],
  "address-taken": ["The address is taken", "Check the address. A device can be added only once."],
  "typed-secret": [
    "Do not type a password here",
    "Have the login stored on the Tenure server, and name its reference.",
  ],
  "unknown-platform": [
    "Unknown platform",
    "Choose its profile. With cli-generic, Tenure only reads and backs up the device.",
  ],
  "not-importable": [
    "The configuration cannot be imported",
    "Choose another protocol or profile. If the device serves no YANG modules, give them under More settings.",
  ],
  [FailureType.unreachable]: [
    "No answer from the device",
    `Check the address and the port, and that Tenure can reach them. ${NO_PROTOCOL}`,
  ],
  [FailureType.protocol]: ["The protocol does not work", NO_PROTOCOL],
  [FailureType.authenticationFailed]: [
    "The login failed",
    "Choose other credentials, or have them corrected on the Tenure server.",
  ],
  [FailureType.hostKey]: [
    "The key is not trusted",
    "The device got no credentials with this key. Find out why before you try again.",
  ],
};

export function ContactFailure({ error }: { readonly error: Error }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.focus(), [error]);
  const [title = "The device was not added", advice] = ADVICE[error instanceof ApiError ? error.body.code : ""] ?? [];
  return (
    <div ref={box} tabIndex={-1} className="stack">
      <Notice tone="bad" title={title} lines={advice === undefined ? errorLines(error) : [advice]} />
      {advice !== undefined && (
        <details open={error.message.length <= SHORT_DETAIL}>
          <summary>Details</summary>
          <p className="hint">
            <Sentence>{error.message}</Sentence>
          </p>
        </details>
      )}
    </div>
  );
}
