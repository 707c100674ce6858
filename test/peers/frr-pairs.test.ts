/** Seeded pairs of configurations on a real FRR, beside a BGP session and an OSPF adjacency that must not flap. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { cliProvider } from "../../providers/cli/cli-provider.ts";
import { FrrRouter } from "../../client/demo/frr-router.ts";
import { cliModel } from "../support/cli/dialects.ts";
import { FIXED, NEIGHBOUR, randomConfig } from "../support/cli/frr-configs.ts";
import { FRR_RELEASES, startFrr } from "../support/cli/frr-releases.ts";
import { lacksRouters } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";

const DAEMONS = ["zebra", "staticd", "ospfd", "isisd", "bgpd"];
const IS_LONG = process.env["TENURE_TEST_LONG"] !== undefined;
// FRR 8.4 crashes on a new prefix list at pair 65, also without Tenure: see docs/guides/frr.md.
const PAIRS = IS_LONG ? 60 : 8;

describe.skipIf(lacksRouters).each(IS_LONG ? FRR_RELEASES : ["8.4"])("FRR %s", (release) => {
  let frr, router, other, connection, stable;

  /** bgpd 10.3 crashes on a network under an aggregate. */
  function configOf(seed) {
    return release === "10" ? randomConfig(seed).replace(/^ *aggregate-address .*\n?/gmu, "") : randomConfig(seed);
  }

  async function sessions() {
    const bgp = JSON.parse(await other.vtysh("show bgp neighbors json"))["198.51.100.1"];
    const [ospf] = JSON.parse(await other.vtysh("show ip ospf neighbor detail json")).neighbors["192.0.2.1"] ?? [];
    return [bgp.bgpState, ospf?.nbrState, bgp.connectionsDropped, ospf?.stateChangeCounter].join();
  }

  /** Returns the configuration as FRR prints it. */
  async function converge(text) {
    const [base, goal] = [await connection.readConfig(frr.schema), frr.read(text)];
    await connection.writer(frr.profile).commit({ id: "pair", base, operations: frr.operations(base.tree, goal) });
    const managed = (tree) => frr.print(tree).replace(/^(?:frr|hostname|service) .*\n/gmu, "");
    expect(managed((await connection.readConfig(frr.schema)).tree)).toBe(managed(goal));
    const rows = (await router.vtysh("show running-config")).split("\n");
    return rows.filter((row) => !/^(?:!|exit|interface)/u.test(row)).sort();
  }

  beforeAll(async () => {
    [router, other] = await Promise.all([startFrr(release, "a", DAEMONS), FrrRouter.start("b")]);
    const daemons = await router.vtysh("show daemons");
    frr = await cliModel("frr", daemons.trim().split(/\s+/u));
    await router.connect(other);
    await router.run("ip", "link", "add", "e1", "up", "type", "veth", "peer", "name", "e2");
    await router.run("ip", "link", "set", "e2", "up");
    await other.vtysh(`configure\n${NEIGHBOUR}`);
    connection = await cliProvider.connect({
      endpoint: { kind: "ssh", host: "127.0.0.1", port: router.port, hostKey: { kind: "accept-new" } },
      credentials: { username: "lab", proof: { kind: "private-key", privateKey: router.login.key } },
      ...{ profile: frr.profile, signal: new AbortController().signal, deadline: Infinity },
    });
    await converge(FIXED);
    stable = await eventually("the sessions", async () => /^Established,Full.*/u.exec(await sessions())?.[0]);
  });

  afterAll(() => Promise.all([connection?.close(), router?.stop(), other?.stop()]));

  test.for(Array.from({ length: PAIRS }, (_, seed) => seed))(
    "pair %i converges in one plan and returns in one",
    async (seed) => {
      const first = await converge(configOf(2 * seed));
      expect(await converge(configOf(2 * seed + 1))).not.toEqual(first);
      expect(await converge(configOf(2 * seed))).toEqual(first);
      expect(await sessions()).toBe(stable);
    },
  );
});
