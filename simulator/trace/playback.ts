/** Finds the recorded answer to a request. */
import { PSEUDONYM_STEM, type TracedSession } from "../../model/trace.ts";

export interface Exchange {
  readonly session: TracedSession;
  /** Undefined for what the device sent first. */
  readonly request: string | undefined;
  readonly replies: readonly string[];
}

const MESSAGE_ID = /(?<=^[^>]*(?:\?>[^>]*)?\bmessage-id=["'])[^"']*/u;
export const SESSION_NAME = /tenure-[\da-f]{12}/gu;
/** These differ in each session: the ids of messages, commits and patches, and the name of an EOS session. */
const VOLATILE = [
  MESSAGE_ID,
  SESSION_NAME,
  /(?<=<(?:persist|persist-id|patch-id)\b[^<>]{0,200}>)[^<]*/gu,
  /(?<="(?:patch-id|id)": ?")[^"]*/gu,
];
const PSEUDONYM = new RegExp(String.raw`${PSEUDONYM_STEM}\d{2,}`, "u");

export function messageIdOf(message: string): string | undefined {
  return MESSAGE_ID.exec(message.slice(0, 2_000))?.[0];
}

export function withMessageId(message: string, id: string): string {
  return message.slice(0, 2_000).replace(MESSAGE_ID, () => id) + message.slice(2_000);
}

/** A NETCONF reply belongs to the request with its id, and any other message to the last request. */
export function exchangesOf(session: TracedSession): readonly Exchange[] {
  const exchanges: (Exchange & { readonly replies: string[] })[] = [];
  const byId = new Map<string | undefined, (typeof exchanges)[number]>();
  for (const { kind, text } of session.events.filter((event) => event.kind !== "note")) {
    const id = session.provider === "netconf" ? messageIdOf(text) : undefined;
    if (kind === "sent" || exchanges.length === 0) {
      const exchange = { session, request: kind === "sent" ? text : undefined, replies: [] };
      exchanges.push(exchange);
      if (id !== undefined) byId.set(id, exchange);
    }
    if (kind === "received") (byId.get(id) ?? exchanges.at(-1))?.replies.push(text);
  }
  return exchanges;
}

/** A client's place in a trace. It gets the answers in their order, so the same read may differ after a write. */
export class Playback {
  readonly #exchanges: readonly Exchange[];
  #next: number;

  constructor(exchanges: readonly Exchange[], start = 0) {
    this.#exchanges = exchanges;
    this.#next = start;
  }

  get upcoming(): Exchange | undefined {
    return this.#exchanges[this.#next];
  }

  /** The next exchange with this request, or else the latest one before. Undefined if the trace has none. */
  take(request: string | undefined): Exchange | undefined {
    const asked = request && steady(request);
    const fits = (exchange: Exchange, at: number): boolean => {
      if (asked === undefined || exchange.request === undefined) return asked === exchange.request;
      // A password that was typed alone would fit every request.
      const isOnlySecret = exchange.request.replace(PSEUDONYM, "") === "" && exchange.request !== "";
      return isOnlySecret ? at === this.#next : matches(steady(exchange.request), asked);
    };
    const ahead = this.#exchanges.findIndex((each, at) => at >= this.#next && fits(each, at));
    if (ahead < 0) return this.#exchanges.findLast(fits);
    this.#next = ahead + 1;
    return this.#exchanges[ahead];
  }
}

function steady(request: string): string {
  return VOLATILE.reduce((text, part) => text.replace(part, ""), request).trim();
}

/** A pseudonym stands for any text. */
function matches(recorded: string, request: string): boolean {
  const [first = "", ...rest] = recorded.split(PSEUDONYM);
  const last = rest.pop();
  if (last === undefined) return recorded === request;
  let at = request.startsWith(first) ? first.length : -1;
  for (const part of rest) {
    const found = at < 0 ? -1 : request.indexOf(part, at);
    at = found < 0 ? -1 : found + part.length;
  }
  return at >= 0 && request.slice(at).endsWith(last);
}
