/** One spec, one behaviour: every family treats routes as the documents say, so all give one answer. */
import * as fc from "fast-check";
import { beforeAll, describe, expect, test } from "vitest";
import type { Schema } from "../../../../model/schema.ts";
import { waitingConditions } from "../../../../services/resources/conditions.ts";
import { diagnosticsOf } from "../../results.ts";
import { runCount } from "../../seed.ts";
import type { FamilyCase } from "../family-suite.ts";
import { ResourceLab, resource } from "../lab.ts";
import { compileSet } from "../module-set.ts";
import { evaluateRoute } from "../routes/evaluate-route.ts";
import { type Routing, intendedOutcome } from "../routes/intended-route.ts";
import { LOCAL_AS, ROUTES, firstRouting, routingEdit } from "../routes/random-routing.ts";
import { mispredictedRoutes } from "./predictions.ts";

const REFUSALS = /cannot deny|no deny entries|by longest match/u;

function documentsOf({ asn, redistribute, lists, policies, peers }: Routing): object[] {
  return [
    resource("BGP", "bgp", { asn, routerId: "192.0.2.254", addressFamilies: ["ipv4", "ipv6"], redistribute }),
    ...lists.map((each) => resource("PrefixList", each.name, each)),
    ...policies.map((each) => resource("RoutingPolicy", each.name, each)),
    ...peers.map((each, index) => resource("BGPPeer", `peer${index}`, each)),
  ];
}

export function routeLaws(set: FamilyCase): void {
  const { family } = set;
  // NX-OS lacks most actions of a statement.
  if (family === "ietf" || set.adapted?.["from-customers"] !== undefined) return;

  // This release takes one export policy, and the plan warns of the other routes that it may accept.
  const hasGuard = set.title !== "srlinux-23.3";

  function differences(lab: ResourceLab, routing: Routing): string[] {
    const tree = lab.tree();
    return routing.peers.flatMap(({ address, exportPolicy }) =>
      ROUTES.flatMap((route) =>
        (route.protocol === "bgp" ? (["import", "export"] as const) : (["export"] as const)).flatMap((direction) => {
          if (!hasGuard && route.protocol !== "bgp" && exportPolicy !== undefined) return [];
          const session = { peer: address, direction };
          const found = JSON.stringify(evaluateRoute(family, tree, session, route));
          const intended = JSON.stringify(intendedOutcome(routing, session, route));
          return found === intended
            ? []
            : `${address} ${direction} ${route.protocol} ${route.prefix}: ${found}, not ${intended}`;
        }),
      ),
    );
  }

  describe("routes", async () => {
    let schema: Schema;
    beforeAll(async () => {
      schema = await compileSet(set);
    });

    const histories = await fc.sample(
      fc.noBias(fc.tuple(firstRouting, fc.array(routingEdit, { minLength: 6, maxLength: 6 }))),
      {
        numRuns: runCount(3, 60),
      },
    );
    test.each([...histories.keys()])(
      "cases 310, 324: generated resources %i act as written, also after edits",
      async (index) => {
        const [first, edits] = histories[index];
        const lab = new ResourceLab(schema);
        if (family === "iosxe")
          await lab.configure({ [`/native/router/bgp[id='${LOCAL_AS}']/bgp/default/ipv4-unicast`]: false });
        let routing = first;
        expect((await lab.put(documentsOf(routing))).flatMap(waitingConditions)).toEqual([]);
        if (index % 3 === 2) {
          lab.forgetServices();
          await lab.put(documentsOf(routing));
        }
        expect(differences(lab, routing).slice(0, 5), lab.text()).toEqual([]);
        for (const edit of edits) {
          const [next, before] = [edit(routing), new Set(documentsOf(routing).map((each) => JSON.stringify(each)))];
          const changed = documentsOf(next).filter((each) => !before.has(JSON.stringify(each)));
          if (changed.length === 0) continue;
          const compiled = await lab.compile(changed);
          if (compiled.kind === "error") {
            expect(diagnosticsOf(compiled)[0]?.message, JSON.stringify(changed)).toMatch(REFUSALS);
            continue;
          }
          const earlier = lab.tree();
          await lab.put(changed);
          // An adopted session is not opened when it loses its policy.
          if (family === "openconfig" && lab.warnings.some((each) => each.includes("may reject every route"))) return;
          routing = next;
          expect(differences(lab, routing).slice(0, 5), `${JSON.stringify(changed)}\n${lab.text()}`).toEqual([]);
          const addresses = routing.peers.map(({ address }) => address);
          expect(mispredictedRoutes(family, earlier, lab.tree(), addresses).slice(0, 5), lab.text()).toEqual([]);
          expect(routing.policies.map(({ name }) => lab.status(name))).toEqual(
            routing.policies.map(() => "consistent"),
          );
        }
      },
    );
  });
}
