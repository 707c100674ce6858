/** What FRR itself makes of a configuration file. No code of the product takes part. */
import { startFrr } from "./frr-releases.ts";

const DAEMON_WORDS = {
  bgpd: /bgp|route-map/u,
  ospfd: /ospf\b/u,
  ospf6d: /ospf6/u,
  isisd: /isis/u,
  fabricd: /openfabric/u,
  ripd: /\brip\b/u,
  ripngd: /ripng/u,
  eigrpd: /eigrp/u,
  babeld: /babel/u,
  ldpd: /ldp/u,
  pathd: /traffic-eng/u,
  pimd: /pim|igmp/u,
  pim6d: /ipv6 (?:pim|mld)/u,
  bfdd: /bfd/u,
  nhrpd: /nhrp/u,
  pbrd: /pbr/u,
  vrrpd: /vrrp/u,
};

/** These belong to the installation that the file came from, or would make the router write to this machine's files. */
const INSTALLATION =
  /^\s*(?:frr (?:version|defaults)|hostname|domainname|log (?:file|stdout)|dump bgp|agentx|(?:no )?service integrated).*\n/gmu;

export const portable = (text) => text.replaceAll("\r", "").replace(INSTALLATION, "");

export function daemonsFor(text) {
  return ["zebra", "staticd", ...Object.keys(DAEMON_WORDS).filter((daemon) => DAEMON_WORDS[daemon].test(text))];
}

export async function runningText(router) {
  const text = await router.vtysh("show running-config");
  return text.slice(text.indexOf("!"));
}

export function putFile(router, text) {
  return router.run("sh", "-c", 'printf %s "$0" >/run/goal.conf', text);
}

/** A new router that has read the text. `refusals` are its complaints. */
export async function routerWith(release, daemons, text) {
  const router = await startFrr(release, "r1", daemons);
  if (text === "") return { router, refusals: [] };
  await putFile(router, text);
  const output = await router.run("sh", "-c", "vtysh -f /run/goal.conf 2>&1 || true");
  return { router, refusals: output.split("\n").filter((row) => /^line \d+|^%/u.test(row)) };
}

export async function printedBy(release, daemons, text) {
  const { router, refusals } = await routerWith(release, daemons, text);
  try {
    return { printed: await runningText(router), refusals };
  } finally {
    await router.stop();
  }
}

/** Each line with the blocks around it, sorted. An empty interface or VRF says nothing. */
export function settingsOf(text) {
  const open = [];
  const settings = new Set();
  for (const row of text.split("\n")) {
    if (/^\s*(?:!|exit\S*|end)?\s*$/u.test(row)) continue;
    const indent = row.search(/\S/u);
    while (open.at(-1)?.indent >= indent) open.pop();
    open.push({ indent, line: row.trim() });
    if (!/^(?:interface|vrf) /u.test(row)) settings.add(open.map(({ line }) => line).join(" > "));
  }
  return [...settings].sort();
}
