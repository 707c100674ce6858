/** One plan with very many operations, applied with default settings. */
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { type BenchOptions, type Figure, boundedFigure } from "../figure.ts";
import { interfaceName } from "../graph/network.ts";
import { MODELS, inInterfaces } from "./models.ts";
import { type FleetLab, withFleet } from "./lab.ts";

const CHANGED_LEAFS =
  "<description>changed</description><enabled>false</enabled><mtu>1400</mtu><link-up-down-trap>false</link-up-down-trap>" +
  "<ipv4><forwarding>false</forwarding><mtu>1400</mtu></ipv4>";
const OPERATIONS_PER_INTERFACE = 6;

/** `--leafs` sets the number of operations. The plan reverts an out-of-band change of that many leafs. */
export function largePlanFigures({ leafs }: BenchOptions): Promise<readonly Figure[]> {
  const interfaces = Math.ceil((leafs > 0 ? leafs : 100_000) / OPERATIONS_PER_INTERFACE);
  const operations = interfaces * OPERATIONS_PER_INTERFACE;
  return withFleet({ devices: 1, leafs: interfaces * MODELS.plain.leafs }, async (lab) => {
    await lab.importAll();
    const entries = Array.from(
      { length: interfaces },
      (_, port) => `<interface><name>${interfaceName(port)}</name>${CHANGED_LEAFS}</interface>`,
    );
    for (const { simulator } of lab.devices) simulator.edit(inInterfaces(entries.join("")));
    await longestBlock(lab);
    let opened = "";
    const planned = await lab.timed("plan", async () => (opened = await lab.tenure("plan", "create", "--all")));
    const planBlock = await longestBlock(lab);
    const { plan, digest } = JSON.parse(opened) as { readonly plan: string; readonly digest: string };
    const applied = await lab.timed("apply", () => lab.tenure("plan", "approve", plan, "--digest", digest));
    for (const { simulator } of lab.devices) {
      if (simulator.state().pending !== undefined || />(?:1400|changed|false)</u.test(simulator.configXml("running")))
        throw new Error(`${simulator.name} does not have the change`);
    }
    const block = Math.max(planBlock, await longestBlock(lab));
    return [
      boundedFigure({ name: `plan of ${String(operations)} operations`, unit: "s", ours: planned.wall }),
      boundedFigure({ name: "its apply", unit: "s", ours: applied.wall }),
      boundedFigure({ name: "longest block of the worker's event loop", unit: "s", ours: block, atMost: 0.25 }),
      boundedFigure({ name: "peak memory of server and worker", unit: "MB", ours: lab.worker().peakMb }),
    ];
  });
}

/** In seconds, since the last call. */
async function longestBlock({ folder }: FleetLab): Promise<number> {
  const access = await readApiAccess(`${folder}/data`);
  if (access === undefined) throw new Error("the server is not running");
  const reply = await fetch(`${access.address}/metrics`, { headers: { authorization: `Bearer ${access.token}` } });
  return Number(/^nodejs_eventloop_lag_max_seconds (\S+)/mu.exec(await reply.text())?.[1]);
}
