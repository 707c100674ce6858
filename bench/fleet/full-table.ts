/** The output that a state check takes from a real FRR router with a million routes. Needs root. */
import { connect } from "node:net";
import { FrrRouter } from "../../client/demo/frr-router.ts";
import { LoopbackListener } from "../../simulator/protocols/loopback-listener.ts";
import { eventually } from "../../test/support/eventually.ts";
import { type Figure, boundedFigure } from "../figure.ts";
import { STATE_CHECK, changeDescription, withRouter } from "./frr-lab.ts";

const ROUTES = 1_000_000;
/** One listing of the table has about 50 MB. */
const MOST_MB = 1;

/** Kernel routes, because zebra loads them in seconds. */
const SETUP = `ip link add to-isp up type veth peer name isp
ip link set isp up
ip address add 192.0.2.1/30 dev to-isp
seq 0 ${ROUTES - 1} |
  awk '{ printf "route add 10.%d.%d.%d/32 via 192.0.2.2\\n", $1 / 65536, $1 / 256 % 256, $1 % 256 }' | ip -batch -`;

export async function fullTableFigures(): Promise<readonly Figure[]> {
  const router = await FrrRouter.start("edge", undefined, SETUP);
  let bytes = 0;
  const relay = countingRelay(router.port, (count) => (bytes += count));
  try {
    await relay.listen();
    const hasAll = async () => (await router.vtysh("show ip route summary")).includes(` ${ROUTES} `) || undefined;
    await eventually("the routes", hasAll, { pauseMs: 2000 });
    const { report } = await withRouter({ port: relay.port, login: router.login }, (lab) =>
      changeDescription(lab, STATE_CHECK),
    );
    // A check that has not read the table would look cheap.
    if (report?.compared.includes("routes") !== true) throw new Error("the check did not compare the routes");
    const name = `output of a router with ${ROUTES} routes, for its import and a checked change`;
    return [boundedFigure({ name, unit: "MB", ours: bytes / 2 ** 20, atMost: MOST_MB })];
  } finally {
    await relay.close();
    await router.stop();
  }
}

/** Reports the bytes that the router sends. */
function countingRelay(port: number, onBytes: (count: number) => void): LoopbackListener {
  return new LoopbackListener(0, (client) => {
    const router = connect({ host: "127.0.0.1", port, noDelay: true });
    router.on("error", () => client.destroy());
    router.on("data", (chunk: Buffer) => onBytes(chunk.length));
    client.on("close", () => router.destroy());
    client.pipe(router).pipe(client);
  });
}
