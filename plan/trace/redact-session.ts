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
  /** `request` is the last text that was sent. Without it, the words of the event are only collected. */
  readonly redact: (event: RawEvent, request?: string) => string;
}

const SHOWS_CONFIGURATION = /^(?:do )?sh\w* (?:ru|star|session-c)/iu;
const PROMPT_END = /[#>$%\]]$/u;

export function redactedEvents(session: RawSession): readonly TraceEvent[] {
  const { names, redact } = session.provider === "cli" ? cliRedaction(session) : dataRedaction(session);
  for (const secret of [...session.secrets, ...session.events.flatMap(({ secrets = [] }) => secrets)]) names.of(secret);
  // A later message may show that a word of an earlier one is a secret, or is none.
  for (const event of session.events) redact(event);
  let request = "";
  return session.events.map((event) => {
    if (event.kind === "sent") request = event.text;
    return { ms: event.ms, kind: event.kind, text: redact(event, request) };
  });
}

/** Only configuration commands, and their answers, have `secrets`. */
function cliRedaction({ profile, events }: RawSession): Redaction {
  const cli = new CliRedaction(readDialect(profile.dialect ?? {}));
  const { show = "", failures = [], header } = profile.shell ?? {};
  const messages = [/^%/u, ...[...failures, header ?? []].flat().map((each) => new RegExp(each, "u"))];
  const commands = events.flatMap(({ kind, text, secrets }) => (kind === "sent" && secrets !== undefined ? text : []));
  const output = (text: string, request = ""): string => {
    const isConfiguration = SHOWS_CONFIGURATION.test(request) || (show !== "" && `${request} `.startsWith(`${show} `));
    if (!isConfiguration) return cli.output(text);
    const last = cli.message(text.slice(text.lastIndexOf("\n") + 1));
    const isMessage = (row: string): boolean =>
      (row === last && PROMPT_END.test(row)) || messages.some((each) => each.test(row.trim()));
    return cli.output(text, (row) => (isMessage(row) ? row : cli.unknown.masked(row)));
  };
  const redact = ({ kind, text, secrets }: RawEvent, request?: string): string => {
    const shown = cli.names.concealKnown(
      kind === "received" ? output(text, request) : cli.message(text),
      secrets ?? [],
    );
    if (request === undefined) return shown;
    if (kind === "note") return cli.unknown.withoutEcho(shown, commands);
    if (secrets === undefined) return shown;
    return kind === "sent" ? cli.unknown.masked(shown) : cli.unknown.withoutEcho(shown, [request]);
  };
  return { names: cli.names, redact };
}

function dataRedaction({ provider, profile, schema }: RawSession): Redaction {
  const data = new DataRedaction(profile, schema);
  const protocol = (["netconf", "restconf", "gnmi"] as const).find((each) => each === provider) ?? "message";
  return { names: data.names, redact: ({ kind, text }) => data[kind === "note" ? "message" : protocol](text) };
}
