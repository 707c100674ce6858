/** The router and the services of `files.tar.gz`. Release 0.11.3 had no pattern for most of these lines. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { FrrRouter } from "../../../client/demo/frr-router.ts";
import { linesService } from "../../support/cli/lab.ts";
import { PORTS, hostKey, redirectPorts } from "../fixture.ts";

export const ARCHIVE = join(import.meta.dirname, "files.tar.gz");

export const IMPORTED = `router isis lab
 area-password clear example-only
router ospf
 auto-cost reference-bandwidth 1000
router bgp 64500
 neighbor 203.0.113.1 remote-as 64510`;

const TUNING = `interface lo
 ip ospf retransmit-interval \${params.seconds}
bfd
 profile fast
  receive-interval 100
router ospf
 auto-cost reference-bandwidth 1000
router bgp 64500
 address-family ipv4 unicast
  neighbor 203.0.113.1 remove-private-AS`;

export const APPLIED = TUNING.replace("${params.seconds}", "7");

/** The first is applied. The others are open plans: 0.11.3 removes a line before it sets another value. */
export const SERVICES = {
  tuning: linesService("tuning", "r1", [{ lines: TUNING }], { seconds: 7 }),
  unchanged: linesService("delay", "r1", [{ lines: "interface lo\n ip ospf transmit-delay 3" }]),
  corrected: linesService("tuning", "r1", [{ lines: TUNING }], { seconds: 9 }),
};

export async function startRouter(...configurations: readonly string[]): Promise<FrrRouter> {
  const daemons = ["zebra", "staticd", "ospfd", "bgpd", "isisd", "bfdd"];
  const router = await FrrRouter.start("r1", daemons, `echo '${hostKey()}' >/run/host-key`);
  for (const lines of configurations) await router.vtysh(`configure terminal\n${lines}`);
  return router;
}

/** The environment in which a server reaches the router at its stored address. */
export function accessTo({ port, login }: FrrRouter): NodeJS.ProcessEnv {
  return { ...redirectPorts({ [PORTS.r1]: port }), ROUTER_USERNAME: login.username, ROUTER_KEY: login.key };
}

export function writeServices(folder: string): void {
  for (const [name, text] of Object.entries(SERVICES)) writeFileSync(join(folder, `${name}.yaml`), text);
}
