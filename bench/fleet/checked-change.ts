/** What a state check adds to a change, on a real FRR router. Needs root. */
import { setTimeout } from "node:timers/promises";
import { FrrRouter } from "../../client/demo/frr-router.ts";
import { eventually } from "../../test/support/eventually.ts";
import { type Figure, type Sample, boundedFigure, comparedFigure, median } from "../figure.ts";
import { inTurn } from "../measure.ts";
import { STATE_CHECK, changeDescription, changeLines, withRouter } from "./frr-lab.ts";
import type { FleetLab } from "./lab.ts";

const PREFIXES = 5_000;
/** For the work that a change leaves, such as garbage collection. */
const SETTLE_MS = 20_000;
/** One cycle of Temporal's long polls. */
const IDLE_MS = 60_000;

export function checkedChangeFigures(runs: number): Promise<readonly Figure[]> {
  return withEdge((lab) => figuresOf(lab, runs));
}

/** From the request to the end of the change, with default options and FRR's default timers. */
export function policyEditFigures(runs: number): Promise<readonly Figure[]> {
  return withEdge(async (lab) => {
    const seconds: number[] = [];
    while (seconds.length < runs) {
      const policy = `route-map OUT permit 10\n set metric ${10 + seconds.length}\n`;
      const { wall, report } = await changeLines(lab, policy, []);
      if (report?.compared.includes("bgp-sent") !== true) throw new Error("the edit was not checked");
      seconds.push(wall);
    }
    const name = `a checked edit of the outbound policy of ${PREFIXES} prefixes, elapsed`;
    return [boundedFigure({ name, unit: "s", ours: median(seconds), atMost: 20 })];
  });
}

async function withEdge(use: (lab: FleetLab) => Promise<readonly Figure[]>): Promise<readonly Figure[]> {
  const routers = [await FrrRouter.start("edge"), await FrrRouter.start("isp")] as const;
  try {
    await advertise(...routers);
    return await withRouter(routers[0], use);
  } finally {
    await Promise.all(routers.map((router) => router.stop()));
  }
}

/** A check lasts 45 s, and a change without it 2 s. The server's idle load in that time is no cost of either. */
async function figuresOf(lab: FleetLab, runs: number): Promise<readonly Figure[]> {
  const { ours, peer } = await inTurn({ ours: () => checked(lab), peer: () => changeDescription(lab, []) }, { runs });
  const load = await idleLoad(lab);
  const withoutIdle = ({ wall, cpu }: Sample): Sample => ({ wall, cpu: cpu - load * wall });
  const name = `a checked change on a router with ${PREFIXES} prefixes, against one without the check`;
  return [
    comparedFigure({ name, ours: withoutIdle(ours), peer: withoutIdle(peer), atMost: 2 }),
    comparedFigure({ name: `the same with the idle load of ${(100 * load).toFixed(1)} % of a core`, ours, peer }),
  ];
}

/** CPU seconds for each second. */
async function idleLoad(lab: FleetLab): Promise<number> {
  await setTimeout(SETTLE_MS);
  const { cpu, wall } = await lab.timed("idle", () => setTimeout(IDLE_MS));
  return cpu / wall;
}

/** The edge gets the prefixes from its upstream, and advertises them back. So each of its three lists has them all. */
async function advertise(edge: FrrRouter, isp: FrrRouter): Promise<void> {
  await edge.connect(isp);
  const peering = (port: string, own: number, other: number): string =>
    `configure\ninterface to-${port}\nip address 192.0.2.${own}/30\nexit\nrouter bgp ${64500 + own}\n` +
    `no bgp ebgp-requires-policy\nno bgp network import-check\nneighbor 192.0.2.${other} remote-as external\n`;
  const networks = Array.from({ length: PREFIXES }, (_, at) => `network 10.${at >> 8}.${at & 255}.0/24`);
  const policy =
    "address-family ipv4 unicast\nneighbor 192.0.2.2 route-map OUT out\nend\nconfigure\nroute-map OUT permit 10";
  await edge.vtysh(peering("isp", 1, 2) + policy);
  await isp.vtysh(`${peering("edge", 2, 1)}address-family ipv4 unicast\n${networks.join("\n")}`);
  const hasAll = async () => (await edge.vtysh("show ip route summary")).includes(` ${PREFIXES} `) || undefined;
  await eventually("the routes", hasAll, { pauseMs: 500 });
}

async function checked(lab: FleetLab): Promise<Sample> {
  const { report, ...sample } = await changeDescription(lab, STATE_CHECK);
  // A check that has only counted would look cheap.
  if (report?.compared.includes("bgp-sent") !== true || report.counted !== undefined)
    throw new Error("the check did not compare the prefixes");
  return sample;
}
