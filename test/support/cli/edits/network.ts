/** Starts the routers and hosts of a design, and types on their consoles. */
import { FrrRouter } from "../../../../client/demo/frr-router.ts";
import { openVtysh } from "../vtysh-session.ts";
import { type Design, type Host, NOISY_PEER, text } from "./design.ts";

const COMMAND_LOG = "/var/tmp/commands.log";

export interface Network {
  readonly design: Design;
  readonly nodes: Readonly<Record<string, FrrRouter>>;
  show(router: string, command: string): Promise<string>;
  /** As `vtysh -f`. Rejects if a line is refused. */
  type(router: string, lines: string): Promise<unknown>;
  /** The managed routers that have logged a configuration command since the last call. */
  configuredRouters(): Promise<readonly string[]>;
  stop(): Promise<unknown>;
}

function hostSetup({ router, address, gateway, serves = [] }: Host): string {
  return text(
    "set -e",
    "echo 0 >/proc/sys/net/ipv4/ip_forward",
    `ip address add ${address} dev to-${router}`,
    `ip route add default via ${gateway}`,
    ...serves.map((each) => `ip address add ${each} dev lo`),
  );
}

export async function startNetwork(design: Design): Promise<Network> {
  const { managed, external, hosts, links, igp } = design;
  const configurations = await design.configurations();
  const nodes: Record<string, FrrRouter> = {};
  const consoles = {};
  const stop = () => Promise.all(Object.values(nodes).map((node) => node.stop()));
  const type: Network["type"] = (router, lines) =>
    nodes[router].run("sh", "-c", 'echo "$0" >/run/typed && vtysh -f /run/typed >&2', lines);

  async function configuredRouters(): Promise<readonly string[]> {
    const logs = await Promise.all(
      managed.map((name) => nodes[name].run("sh", "-c", 'grep -aF "@(config" $0; : >$0', COMMAND_LOG)),
    );
    return managed.filter((_, at) => /\)# (?!end$|exit$)\S/mu.test(logs[at]));
  }

  try {
    // netlab's configurations log to this folder.
    const setup = "install -d -o frr /var/log/frr";
    for (const name of managed) nodes[name] = await FrrRouter.start(name, ["zebra", "staticd", igp, "bgpd"], setup);
    for (const name of external) nodes[name] = await FrrRouter.start(name, ["zebra", "bgpd"], setup);
    for (const [near, far] of links.map((each) => each.split(" "))) await nodes[near].connect(nodes[far]);
    for (const [name, host] of Object.entries(hosts)) {
      nodes[name] = await FrrRouter.start(name, []);
      await nodes[name].connect(nodes[host.router]);
      await nodes[name].run("sh", "-c", hostSetup(host));
    }
    for (const name of [...managed, ...external]) {
      const more = [
        ...(managed.includes(name) ? [`log file ${COMMAND_LOG}`, "log commands"] : []),
        ...(name === NOISY_PEER ? ["router bgp 64501", "address-family ipv4 unicast", "redistribute kernel"] : []),
      ];
      await type(name, text(configurations[name], ...more));
      consoles[name] = await openVtysh(nodes[name]);
    }
  } catch (error) {
    await stop();
    throw error;
  }
  const show: Network["show"] = async (router, command) => (await consoles[router].send(`show ${command}`)).output;
  return { design, nodes, show, type, configuredRouters, stop };
}
