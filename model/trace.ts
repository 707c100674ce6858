/** The messages of device sessions, without their secrets. */
import { z } from "zod";

const traceEvent = z.object({
  ms: z.number().describe("Since the start of the session."),
  kind: z.enum(["sent", "received", "note"]),
  text: z.string(),
});

export const tracedSession = z.object({
  device: z.string(),
  provider: z.string(),
  profile: z.string(),
  started: z.string(),
  events: z.array(traceEvent).readonly(),
  failure: z.object({ code: z.string(), message: z.string() }).optional().describe("The error that ended it."),
});

export const trace = z.object({
  format: z.literal("tenure-trace/1"),
  sessions: z.array(tracedSession).readonly(),
  omitted: z.int().optional().describe("Earlier sessions that the server had no room for."),
});

export type TraceEvent = z.output<typeof traceEvent>;
export type TracedSession = z.output<typeof tracedSession>;
export type Trace = z.output<typeof trace>;

/** An event before its redaction. `secrets` are those that the provider knows to be in it. */
export interface RawEvent extends Pick<TraceEvent, "kind" | "text"> {
  readonly secrets?: readonly string[] | undefined;
}

export type TraceListener = (event: RawEvent) => void;

/** Stands for a secret, with a number: `hidden01`. Some devices keep only eight characters of a key. */
export const PSEUDONYM_STEM = "hidden";
