import type { FastifyRequest } from "fastify";
import { z } from "zod";
import { ACTOR_HEADER, MAX_WAIT_SECONDS } from "../contract/api.ts";
import type { Diagnostic } from "../model/diagnostic.ts";
import { badRequest } from "./api-error.ts";
import { callerOf } from "./identity/caller.ts";
import { PLAIN_MESSAGES, issueMessage } from "../model/field-messages.ts";

/** A body, a query or a part of the path as its schema has it. Error 400 with one diagnostic for each field that is wrong. */
export function readInput<T>(schema: z.ZodType<T>, value: unknown, what: "body" | "query" | "path"): T {
  const parsed = schema.safeParse(value ?? {}, PLAIN_MESSAGES);
  if (parsed.success) return parsed.data;
  const diagnostics = parsed.error.issues.map((issue): Diagnostic => {
    return {
      code: "field",
      severity: "error",
      message: issueMessage(issue),
      places: [{ kind: "field", path: fieldOf(issue) ?? what }],
    };
  });
  const [first] = parsed.error.issues;
  const named = (first === undefined ? undefined : fieldOf(first)) ?? `request ${what}`;
  throw badRequest(`invalid ${named}: ${diagnostics[0]?.message ?? ""}`, diagnostics);
}

/** Undefined: the whole input. */
function fieldOf({ path }: Pick<z.core.$ZodIssue, "path">): string | undefined {
  return path.length === 0 ? undefined : path.map(String).join(".");
}

const CONTROL = /\p{Cc}/u;

/** The authenticated name or, while there are no users, the one that the request states. Error 400 if that is unusable. */
export function actorOf(request: FastifyRequest): string {
  const { name } = callerOf(request);
  if (name !== undefined) return name;
  const header = request.headers[ACTOR_HEADER];
  let actor: string;
  try {
    actor = decodeURIComponent(typeof header === "string" ? header : "").trim();
  } catch {
    throw badRequest(`${ACTOR_HEADER} is not percent-encoded UTF-8`);
  }
  if (actor === "" || actor.length > 128 || CONTROL.test(actor)) {
    throw badRequest(`${ACTOR_HEADER} must be a user name of 1 to 128 characters without control characters`);
  }
  return actor;
}

export const waitSchema = z.object({ wait: z.coerce.number().min(0).max(MAX_WAIT_SECONDS).default(0) });

const FIRST_PAUSE_MS = 40;
const LONGEST_PAUSE_MS = 200;

/** Asks again and again until the answer is `done`, the time is up or the signal fires; the newest answer in any case. */
export async function askUntil<T>(
  ask: () => Promise<T>,
  options: { readonly done: (answer: T) => boolean; readonly waitSeconds: number; readonly signal: AbortSignal },
): Promise<T> {
  const end = performance.now() + options.waitSeconds * 1000;
  for (let pause = FIRST_PAUSE_MS; ; pause = Math.min(pause * 1.5, LONGEST_PAUSE_MS)) {
    const answer = await ask();
    const left = end - performance.now();
    if (options.done(answer) || left <= 0 || options.signal.aborted) return answer;
    await pauseFor(Math.min(pause, left), options.signal);
  }
}

function pauseFor(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const finish = () => {
      clearTimeout(timer);
      signal.removeEventListener("abort", finish);
      resolve();
    };
    const timer = setTimeout(finish, ms);
    signal.addEventListener("abort", finish);
  });
}
