/** The description of a test network and of its edits, and the lines that the networks have in common. */

export interface Design {
  readonly name: string;
  /** In Tenure's inventory. */
  readonly managed: readonly string[];
  /** BGP peers of other organisations. Tenure does not know them. */
  readonly external: readonly string[];
  /** The interior routing daemon of the managed routers. */
  readonly igp: "ospfd" | "isisd";
  readonly hosts: Readonly<Record<string, Host>>;
  /** Pairs of routers, as `r1 r2`. Each port is named after its far end, as `to-r2`. */
  readonly links: readonly string[];
  configurations(): Promise<Readonly<Record<string, string>>>;
  /** From a router or host, with one of its addresses, to other addresses. */
  readonly pings: readonly (readonly [node: string, source: string, targets: readonly string[]])[];
  /** Longer than the timers that can end a session or delay a policy. */
  readonly harmShowsWithinSeconds: number;
  readonly slips: Kinds;
  readonly maintenance: Kinds;
}

/** Edits for one network. */
export interface Batch extends Pick<Design, "slips" | "maintenance"> {
  readonly design: Design;
}

export interface Host {
  readonly router: string;
  readonly address: string;
  readonly gateway: string;
  /** Further addresses, on its loopback. */
  readonly serves?: readonly string[];
}

export interface Request {
  /** The text for each router. All go into one plan. */
  readonly lines: Readonly<Record<string, string>>;
  /** What the ticket states, such as `--expect-loss PEER`. */
  readonly options?: string;
  /** Words of the judge's facts that the ticket means to end. */
  readonly loses?: readonly string[];
  /** Words of the facts that it means to create. Each must appear. */
  readonly gains?: readonly string[];
}

export type Choose = <T>(...choices: readonly T[]) => T;
export type Kinds = Readonly<Record<string, (choose: Choose) => Request>>;

/** Every network has an external peer and a host of these names. They make the noise of `noise.ts`. */
export const NOISY_PEER = "transit";
export const NOISY_HOST = "desk";

export const text = (...lines: readonly string[]): string => lines.join("\n");
export const block = (header: string, ...lines: readonly string[]): string =>
  text(header, ...lines.map((line) => line.replaceAll(/^/gmu, " ")));
export const port = (farEnd: string, ...lines: readonly string[]): string => block(`interface to-${farEnd}`, ...lines);
export const family = (...lines: readonly string[]): string => block("address-family ipv4 unicast", ...lines);
export const bgp = (...lines: readonly string[]): string => block("router bgp 64500", ...lines);
export const unicast = (...lines: readonly string[]): string => bgp(family(...lines));
export const neighbor = (peer: string, ...settings: readonly string[]): string =>
  text(...settings.map((setting) => `neighbor ${peer} ${setting}`));

export const SHORT_BGP_TIMERS = ["timers 2 8", "timers connect 2"];

/** An external router without filters. It has the first address of each of its prefixes. */
export function externalRouter(
  as: number,
  prefixes: readonly string[],
  links: Readonly<Record<string, readonly [own: string, peer: string]>>,
): string {
  const addresses = prefixes.map((prefix) => prefix.replace(/\d+(?=\/)/u, (last) => String(Number(last) + 1)));
  return text(
    ...Object.entries(links).map(([farEnd, [own]]) => port(farEnd, `ip address ${own}/30`)),
    block("interface lo", ...addresses.map((address) => `ip address ${address}`)),
    block(
      `router bgp ${as}`,
      `bgp router-id ${addresses[0].split("/")[0]}`,
      "no bgp ebgp-requires-policy",
      ...Object.values(links).map(([, peer]) => neighbor(peer, "remote-as 64500", ...SHORT_BGP_TIMERS)),
      family(...prefixes.map((prefix) => `network ${prefix}`)),
    ),
  );
}
