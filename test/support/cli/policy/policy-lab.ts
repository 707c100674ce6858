/**
 * A real FRR router that shows what its policies do to any routes.
 *
 *     feeder (iBGP) ----> router <----> two peers with policies, one in a peer group
 *                           \---------> control, without a policy
 *
 * The feeder's paths have the highest weight, so the peers are sent those while they advertise the same prefixes.
 */
import { FrrRouter } from "../../../../client/demo/frr-router.ts";
import { eventually } from "../../eventually.ts";
import { startFrr } from "../frr-releases.ts";
import { openVtysh } from "../vtysh-session.ts";
import { RoutePeer } from "./route-peer.ts";

export const ASN = 64500;
export const [FEEDER, CONTROL, SINGLE, MEMBER] = [2, 3, 4, 5].map((host) => `198.51.100.${host}`);
export const GROUP = "G";
export const PEERS = [SINGLE, MEMBER];

const ROUTER = "198.51.100.1";
const ALL = [FEEDER, CONTROL, ...PEERS];
const PAUSE = { pauseMs: 15 };

const hostOf = (address) => Number(address.split(".").at(-1));
const asnOf = (address) => (address === FEEDER ? ASN : ASN + hostOf(address));

/** Without the delay timer, FRR does not apply a changed route map by itself. Each observation sends all routes again. */
const base = (release) => `bgp route-map delay-timer 0
route-map ALL permit 10
exit
router bgp ${ASN}
bgp router-id ${ROUTER}
coalesce-time 0
${release === "10" ? "no bgp enforce-first-as" : ""}
neighbor ${GROUP} peer-group
${ALL.map((address) => `neighbor ${address} remote-as ${asnOf(address)}`).join("\n")}
neighbor ${MEMBER} peer-group ${GROUP}
${["ipv4", "ipv6"].map(familyBase).join("\n")}`;

const familyBase = (family) => `address-family ${family} unicast
${[FEEDER, CONTROL, SINGLE, GROUP].map((each) => `neighbor ${each} activate`).join("\n")}
neighbor ${FEEDER} weight 1000
neighbor ${CONTROL} route-map ALL out
exit-address-family`;

export class PolicyLab {
  #routers = [];
  #peers = {};
  #vtysh;
  #round = 0;

  async start(release) {
    const router = await startFrr(release, "r", ["zebra", "bgpd --no_kernel"]);
    this.#routers.push(router);
    const host = await FrrRouter.start("n", []);
    this.#routers.push(host);
    await router.connect(host);
    await router.run("ip", "address", "add", `${ROUTER}/24`, "dev", "to-n");
    await router.run("ip", "address", "add", "2001:db8:ffff::1/64", "dev", "to-n", "nodad");
    await router.vtysh(`configure\n${base(release)}`);
    for (const address of ALL) {
      await host.run("ip", "address", "add", `${address}/24`, "dev", "to-r");
      const nextHop6 = `2001:db8:ffff::${hostOf(address)}`;
      const self = { address, nextHop6, asn: asnOf(address), isInternal: address === FEEDER };
      this.#peers[address] = new RoutePeer(host, self, ROUTER);
    }
    this.#vtysh = await openVtysh(router);
    await eventually("the sessions", async () => {
      const { peers } = await this.#json("show bgp ipv4 unicast summary json");
      return ALL.every((address) => peers[address].state === "Established" && this.#peers[address].isUp) || undefined;
    });
  }

  async stop() {
    for (const peer of Object.values(this.#peers)) peer.stop();
    await this.#vtysh?.close();
    await Promise.all(this.#routers.map((each) => each.stop()));
  }

  async running() {
    const { output } = await this.#vtysh.send("show running-config");
    return output.slice(output.indexOf("frr version")).replace(/^end$/mu, "");
  }

  async configure(commands) {
    try {
      for (const command of ["configure", ...commands]) {
        const { output } = await this.#vtysh.send(command);
        if (output.includes("%")) throw new Error(`${command}: ${output}`);
      }
    } finally {
      await this.#vtysh.send("end");
    }
  }

  /**
   * Advertises routes with distinct prefixes. Returns the attributes of those that pass, by direction, peer and prefix:
   * from the router's own table for `in`, and from the peer's for `out`.
   */
  async observe(family, routes) {
    this.#round += 1;
    const markOf = (address) => `10.${hostOf(address)}.${this.#round >> 8}.${this.#round & 255}`;
    await this.#advertise(routes, markOf);
    await eventually("the peers' tables", () => this.#isSettled(family, routes, markOf(FEEDER)), PAUSE);
    const { routes: table } = await this.#json(`show bgp ${family} unicast json detail`);
    const byPeer = (read) => Object.fromEntries(PEERS.map((address) => [address, new Map(read(address))]));
    return {
      in: byPeer((address) => acceptedFrom(address, table)),
      out: byPeer((address) => [...this.#peers[address].table].map(([prefix, { attributes }]) => [prefix, attributes])),
    };
  }

  /** Returns when the router has processed every update. */
  async #advertise(routes, markOf) {
    const before = await this.#updateCounts();
    const sent = [FEEDER, ...PEERS].map((address) => [
      address,
      this.#peers[address].advertise(routes, markOf(address)),
    ]);
    const isRead = (counts) => sent.every(([address, count]) => counts[address] === before[address] + count);
    await eventually(
      "the router to read the updates",
      async () => isRead(await this.#updateCounts()) || undefined,
      PAUSE,
    );
  }

  async #updateCounts() {
    const neighbors = await this.#json("show bgp neighbors json");
    return Object.fromEntries(ALL.map((address) => [address, neighbors[address].messageStats.updatesRecv]));
  }

  /** The control has every route, so each was processed. No update waits, and each peer has as many as it was sent. */
  async #isSettled(family, routes, mark) {
    const hasOnly = (address, count) => {
      const { table } = this.#peers[address];
      const marks = [...table.values()].map((route) => route.mark);
      if (marks.length === count && marks.every((each) => each === mark)) return;
      throw new Error(`${address} has ${JSON.stringify([...table])}, not ${count} routes of ${mark}`);
    };
    hasOnly(CONTROL, routes.length);
    const { output } = await this.#vtysh.send(`show bgp ${family} unicast update-groups advertise-queue`);
    if (output.includes("Total number")) return undefined;
    const { peers } = await this.#json(`show bgp ${family} unicast summary json`);
    for (const address of PEERS) hasOnly(address, peers[address].pfxSnt);
    return true;
  }

  async #json(command) {
    return JSON.parse((await this.#vtysh.send(command)).output);
  }
}

/** FRR 8.4 lists a heading before the paths of a prefix. A newly rejected path is listed until the next selection. */
function acceptedFrom(address, table) {
  return Object.entries(table).flatMap(([prefix, entry]) =>
    (entry.paths ?? entry)
      .filter((path) => path.peer?.peerId === address && path.removed !== true)
      .map(({ aspath, community, metric, locPrf }) => [
        prefix,
        { asPath: aspath.string, communities: community?.string, metric, preference: locPrf },
      ]),
  );
}
