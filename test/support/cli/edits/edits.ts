/** The seeded edits of the campaign. */
import { diceOf } from "../../filters/dice.ts";
import { backboneTickets } from "./backbone-tickets.ts";
import { backbone } from "./backbone.ts";
import type { Batch, Choose, Design, Request } from "./design.ts";
import { enterpriseTickets } from "./enterprise-tickets.ts";
import { enterprise } from "./enterprise.ts";
import { providerTickets } from "./provider-tickets.ts";
import { provider } from "./provider.ts";

export interface Edit extends Request {
  /** As `provider, harmful: drop next-hop-self`. */
  readonly name: string;
  readonly design: Design;
  readonly isHarmful: boolean;
}

/** One edit of each kind. The seed chooses its routers, links and values, and the order. */
export function seededEdits(seed: number): readonly Edit[] {
  const dice = diceOf(seed);
  const choose: Choose = (...choices) => dice.pick(choices);
  function shuffled(batches: readonly Batch[]): readonly Edit[] {
    const edits = batches.flatMap(({ design, slips, maintenance }) =>
      [true, false].flatMap((isHarmful) =>
        Object.entries(isHarmful ? slips : maintenance).map(([kind, request]) => ({
          name: `${design.name}, ${isHarmful ? "harmful" : "correct"}: ${kind}`,
          design,
          isHarmful,
          ...request(choose),
        })),
      ),
    );
    return dice.times(edits.length, () => edits.splice(dice.below(edits.length), 1)[0]);
  }
  // Later edits use the dice last, so that a seed keeps its choices and order for the earlier ones.
  return [
    ...shuffled([provider, enterprise, backbone].map((design) => ({ ...design, design }))),
    ...shuffled([providerTickets, enterpriseTickets, backboneTickets]),
  ];
}
