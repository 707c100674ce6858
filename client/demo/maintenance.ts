/** The chapters on two spines and two leaves: the same change without a drain, and as a procedure. */
import { z } from "zod";
import { type PingCount, startPings } from "./fabric-pings.ts";
import { type Fabric, SPINES, converged } from "./fabric.ts";
import { checkFact } from "./fact.ts";
import { type Chapter, type Stage, type Step, explain } from "./stage.ts";
import { askForApproval } from "./steps/plans.ts";
import { add, plan } from "./steps/routers.ts";

export function fabricOpening(fabric: Fabric, folder: string): Chapter {
  return {
    title: "Add and import two spines",
    steps: [
      explain("leaf1 reaches leaf2 through spine1 and spine2, with eBGP and ECMP."),
      ...SPINES.map((name) => add(fabric[name], folder)),
    ],
  };
}

export function maintenanceStory(fabric: Fabric): readonly Chapter[] {
  return [
    {
      title: "Without a drain, a session reset loses traffic",
      steps: [
        explain("Enabling IPv6 resets the BGP session between a spine and leaf2."),
        plan("load spine1 examples/maintenance/ipv6.cfg"),
        async (stage) => {
          const [first] = await approveWithPings(stage, fabric);
          checkFact("pings are lost on spine1", { expected: true, found: first !== undefined && first.lost > 0 });
        },
        revert(fabric),
      ],
    },
    {
      title: "One approval drains, changes and undrains each spine",
      steps: [
        explain("The procedure takes about three minutes, most of it in its checks."),
        plan("plan create --procedure examples/maintenance/ipv6.yaml"),
        async (stage) => {
          const pings = await approveWithPings(stage, fabric);
          checkFact("the lost pings of each spine", { expected: [0, 0], found: pings.map(({ lost }) => lost) });
        },
      ],
    },
  ];
}

async function approveWithPings(stage: Stage, fabric: Fabric): Promise<readonly PingCount[]> {
  const approval = await askForApproval(stage);
  const stopPings = await startPings(fabric);
  stage.narrator.say("Two pings run from leaf1 to leaf2, one through each spine.");
  await stage.follow(approval);
  await converged(fabric);
  const pings = await stopPings();
  for (const { spine, sent, lost } of pings)
    stage.narrator.say(`The ping that started on ${spine} lost ${String(lost)} of ${String(sent)} packets.`);
  return pings;
}

function revert(fabric: Fabric): Step {
  return async (stage) => {
    stage.narrator.say("\nThe change is reverted, to repeat it with a drain.");
    await plan(`plan revert ${stage.planInHand().plan}`)(stage);
    await stage.tenure(await askForApproval(stage), z.object({ state: z.literal("applied") }));
    await converged(fabric);
  };
}
