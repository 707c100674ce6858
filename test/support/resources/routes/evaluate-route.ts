/** What a device does with a route, by its vendor's documented rules. The evaluators share no code with the mappings. */
import type { DataTree } from "../../../../model/tree.ts";
import { evaluateIosxe } from "./iosxe.ts";
import { evaluateJunos } from "./junos.ts";
import { NativeNode } from "./native-node.ts";
import { evaluateOpenconfig } from "./openconfig.ts";
import type { Evaluator, Outcome, Route, Session } from "./route.ts";
import { evaluateSrlinux } from "./srlinux.ts";

const EVALUATORS: Readonly<Partial<Record<string, Evaluator>>> = {
  iosxe: evaluateIosxe,
  junos: evaluateJunos,
  srlinux: evaluateSrlinux,
  openconfig: evaluateOpenconfig,
};

export function evaluateRoute(family: string, tree: DataTree, session: Session, route: Route): Outcome {
  const evaluate = EVALUATORS[family];
  if (evaluate === undefined) throw new RangeError(`no route evaluator for ${family}`);
  return evaluate(NativeNode.of(tree), session, route);
}
