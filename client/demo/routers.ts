/** The tour on three real FRR routers. */
import { setTimeout } from "node:timers/promises";
import { FrrRouter, type Tracker } from "./frr-router.ts";
import { BrokenStory } from "./fact.ts";
import { type Chapter, type Step, explain } from "./stage.ts";
import { approve } from "./steps/plans.ts";
import { add, plan } from "./steps/routers.ts";

const PING_ATTEMPTS = 60;

export async function routerStory(folder: string, tracked: Tracker): Promise<readonly Chapter[]> {
  const start = (name: string): Promise<FrrRouter> => tracked(FrrRouter.start(name));
  const r1 = await start("r1");
  const r2 = await start("r2");
  const r3 = await start("r3");
  await r1.connect(r2);
  await r2.connect(r3);
  return [
    { title: "Add and import the routers", steps: [r1, r2, r3].map((router) => add(router, folder)) },
    {
      title: "A service brings up OSPF and eBGP",
      steps: [
        plan("service put examples/routers/backbone.yaml"),
        approve({ state: "applied", devices: { r1: "applied", r2: "applied", r3: "applied" }, revision: 4 }),
        ping(r1),
      ],
    },
    {
      title: "A plan that makes the ends of a session disagree is refused",
      steps: [
        explain("The session of r2 would get a local AS that r3 does not expect."),
        (stage) => stage.refused(["load", "r2", "examples/routers/wrong-as.cfg"]),
      ],
    },
    {
      title: "A change that breaks BGP is undone",
      steps: [
        explain("The session of r2 gets TTL security, which r3 lacks."),
        plan("load r2 examples/routers/ttl-security.cfg"),
        approve({ state: "aborted", devices: { r2: "compensated" }, revision: undefined }),
        ping(r1),
      ],
    },
  ];
}

function ping(from: FrrRouter): Step {
  return async ({ narrator }) => {
    for (let attempt = 1; !(await from.reaches("192.0.2.3", "192.0.2.1")); attempt += 1) {
      if (attempt === PING_ATTEMPTS) throw new BrokenStory("a ping from r1 does not reach r3");
      await setTimeout(500);
    }
    narrator.say("A ping from r1 reaches r3 through r2.");
  };
}
