/** The CPU time of `tenure discover` on a Junos leaf: against its import, and as the leaf grows. */
import type { DiscoveryReport } from "../../client/cli/services/discovery-text.ts";
import { startSimulator } from "../../simulator/simulator.ts";
import { type BenchOptions, type Figure, type Sample, comparedFigure, medianSample } from "../figure.ts";
import { LOGIN } from "./devices.ts";
import { floorFigures } from "./discovery-floor.ts";
import { OBJECTS_OF_VLAN, leafConfiguration, leafModules } from "./junos-leaf.ts";
import { type FleetLab, withFleet } from "./lab.ts";

type Costs = Readonly<Record<"imported" | "discovered", Sample>>;

export function leafDiscoveryFigures({ runs }: BenchOptions): Promise<readonly Figure[]> {
  return withFleet({ devices: 0, leafs: 0 }, async (lab) => {
    let leafs = 0;
    const measured = async (vlans: number, times = runs): Promise<Costs> => {
      const all: Costs[] = [];
      while (all.length < times) all.push(await leafCosts(lab, (leafs += 1), vlans));
      return {
        imported: medianSample(all.map(({ imported }) => imported)),
        discovered: medianSample(all.map(({ discovered }) => discovered)),
      };
    };
    await measured(500, 1);
    const { imported, discovered } = await measured(500);
    const floor = await floorFigures(500, runs, imported);
    const small = await measured(400);
    const large = await measured(4000);
    return [
      comparedFigure({
        name: "discovery of 500 VLANs, against their import",
        ours: discovered,
        peer: imported,
        atMost: 4,
      }),
      ...floor,
      comparedFigure({
        name: "discovery of 4,000 VLANs, against 400",
        ours: large.discovered,
        peer: small.discovered,
        atMost: 12,
      }),
    ];
  });
}

/** Each leaf is new, so that its import is a first one. */
async function leafCosts(lab: FleetLab, leaf: number, vlans: number): Promise<Costs> {
  const name = `leaf${leaf}`;
  const simulator = await startSimulator({
    name,
    modules: await leafModules(),
    users: [{ name: LOGIN.username, password: LOGIN.password }],
    initialConfigXml: leafConfiguration(leaf, vlans),
  });
  try {
    const address = `${simulator.host}:${simulator.port}`;
    await lab.tenure(
      "device",
      "add",
      name,
      "--address",
      address,
      "--credentials",
      "env:BENCH",
      "--accept-new-host-key",
    );
    const imported = await lab.timed(`import of ${vlans} VLANs`, () => lab.tenure("import", name));
    const discovered = await lab.timed(`discovery of ${vlans} VLANs`, async () => {
      requireWhole(JSON.parse(await lab.tenure("discover", name)) as DiscoveryReport, vlans);
    });
    return { imported, discovered };
  } finally {
    await simulator.stop();
  }
}

function requireWhole({ counts, shares }: DiscoveryReport, vlans: number): void {
  const portable = counts.reduce((sum, each) => sum + each.portable, 0);
  if (portable < OBJECTS_OF_VLAN * vlans || shares[0]?.rest.length !== 0)
    throw new Error(`discovery missed objects or values: ${JSON.stringify({ counts, shares }).slice(0, 1000)}`);
}
