/** The events of one session, as they may leave the worker. */
import { readDialect } from "../../codec/cli/dialect.ts";
import type { Schema } from "../../model/schema.ts";
import type { RawEvent, TraceEvent } from "../../model/trace.ts";
import type { DeviceProfile } from "../device/device-profile.ts";
import { CliRedaction } from "./cli-secrets.ts";
import { DataRedaction } from "./data-secrets.ts";
import type { Pseudonyms } from "./pseudonyms.ts";

export interface RawSession {
  readonly provider: string;
  readonly profile: DeviceProfile;
  readonly schema?: Schema | undefined;
  /** Of the login. */
  readonly secrets: readonly string[];
  readonly events: readonly (RawEvent & Pick<TraceEvent, "ms">)[];
}

interface Redaction {
  readonly names: Pseudonyms;
  readonly redact: (event: RawEvent) => string;
}

export function redactedEvents(session: RawSession): readonly TraceEvent[] {
  const { names, redact } = session.provider === "cli" ? cliRedaction(session) : dataRedaction(session);
  for (const secret of [...session.secrets, ...session.events.flatMap(({ secrets = [] }) => secrets)]) names.of(secret);
  // A later message may show that a word of an earlier one is a secret.
  for (const event of session.events) redact(event);
  return session.events.map((event) => ({ ms: event.ms, kind: event.kind, text: redact(event) }));
}

function cliRedaction({ profile }: RawSession): Redaction {
  const cli = new CliRedaction(readDialect(profile.dialect ?? {}));
  return {
    names: cli.names,
    redact: ({ kind, text, secrets = [] }) =>
      cli.names.concealKnown(kind === "received" ? cli.output(text) : cli.message(text), secrets),
  };
}

function dataRedaction({ provider, profile, schema }: RawSession): Redaction {
  const data = new DataRedaction(profile, schema);
  const protocol = (["netconf", "restconf", "gnmi"] as const).find((each) => each === provider) ?? "message";
  return { names: data.names, redact: ({ kind, text }) => data[kind === "note" ? "message" : protocol](text) };
}
