/** Sends a decision on a plan, and checks change law 2: the route of actions offers it exactly if it is accepted. */
import type { PlanActions } from "../../../contract/api/plans/views.ts";
import { type Product, refusalOf } from "../product.ts";
import { expectNone } from "../trial.ts";

export interface Decision {
  readonly actor: string;
  readonly plan: string;
  readonly verb: "approve" | "cancel" | "continue" | "except";
  readonly body: Readonly<Record<string, unknown>>;
}

/** The route answers for an approval without these terms. */
const TERMS = ["at", "until"];

function actionOf({ verb, body }: Decision): "approve" | "cancel" | "continue" | "except" | "back" | undefined {
  if (TERMS.some((term) => body[term])) return undefined;
  return body["back"] ? "back" : verb;
}

/** Returns the refusal, if there is one. */
export async function decide(product: Product, decision: Decision): Promise<ReturnType<typeof refusalOf> | undefined> {
  const { actor, plan, verb, body } = decision;
  const api = product.as(actor);
  const action = actionOf(decision);
  const offer = action && (await api.get<PlanActions>(`/plans/${plan}/actions`))[action];
  const refusal = await api.post(`/plans/${plan}/${verb}`, body).then(() => undefined, refusalOf);
  const differs = offer !== undefined && offer.allowed !== (refusal === undefined);
  expectNone(
    differs && [`change law 2: ${action} is ${JSON.stringify(offer)}, but got ${refusal?.code ?? "accepted"}`],
  );
  return refusal;
}
