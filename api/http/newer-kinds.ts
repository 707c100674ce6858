/** Keeps from earlier CLIs the kinds of document that they would misread. */
import type { FastifyRequest } from "fastify";
import type { DefinitionView } from "../../contract/api/services/views.ts";
import type { GraphStore } from "../../graph/store.ts";
import { findPlan } from "../../server/delivery/plans/find-plan.ts";
import { type RequestError, conflict } from "../../server/base/request-error.ts";
import { member } from "../../services/review/stored-json.ts";
import { isCliBefore } from "./early-cli.ts";

/** The minor release that introduced each kind. */
const SINCE = { calendar: 19, procedure: 22 } as const;

/** An earlier CLI fails on the kind `calendar`. It takes a stored name with an unknown prefix for a definition. */
export function withKnownKind<View extends DefinitionView>(view: View, { headers }: FastifyRequest): View {
  return view.kind === "calendar" && isCliBefore(SINCE.calendar, headers) ? { ...view, kind: "definition" } : view;
}

/** For a request that approves a plan, shows its review, or makes a further plan from it. */
export async function refuseUnknownPlan(store: GraphStore, plan: string, { headers }: FastifyRequest): Promise<void> {
  if (!isCliBefore(SINCE.procedure, headers)) return;
  if ((await findPlan(store, plan)).plan.isProcedure) throw procedureRefusal(plan);
}

/** An earlier CLI shows the header of a procedure as a plan without changes. Each command that shows a plan reads its header. */
export async function refuseUnknownDocument(
  store: GraphStore,
  { digest, text }: Readonly<Record<"digest" | "text", string>>,
  { headers }: FastifyRequest,
): Promise<void> {
  if (!isCliBefore(SINCE.procedure, headers) || !isProcedureHeader(text)) return;
  // The preview of a pull request is no plan.
  const view = (await store.plans()).filter(({ plan }) => plan.digest === digest).at(-1);
  throw procedureRefusal(view?.plan.plan);
}

function isProcedureHeader(text: string): boolean {
  // Other documents can be large, and need not be JSON.
  if (!text.includes('"format":"tenure-plan/1"') || !text.includes('"procedure":')) return false;
  const document: unknown = JSON.parse(text);
  return member(document, "format") === "tenure-plan/1" && member(document, "procedure") !== undefined;
}

function procedureRefusal(plan: string | undefined): RequestError {
  return conflict(
    "wrong-state",
    `${plan === undefined ? "the plan" : `plan ${plan}`} is a procedure, and this release of the CLI cannot show its steps`,
    "upgrade the CLI, or use the console",
  );
}
