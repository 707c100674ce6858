/** Builds interfaces and routes from the named groups that a profile's patterns found in a command's output. */
import { grouped } from "../../../model/grouped.ts";
import { DEFAULT_VRF, type Destination, type Port, type Route } from "../../../plan/cli/access/session-route.ts";
import { type Groups, recordsOf, valuesOf } from "../output-groups.ts";

export const HOST_ADDRESS = /^[\d.]+\/32$|\/128$/u;

export function portsIn(found: readonly Groups[]): readonly Port[] {
  const records = recordsOf(found, "name");
  const members = grouped(records, (record) => valuesOf(record, "master")[0] ?? "");
  const holders = grouped(valuesOf(found, "address"), String);
  // An unnumbered link borrows its address; a dummy link has its own.
  const isOwnHost = (address: string): boolean => HOST_ADDRESS.test(address) && holders.get(address)?.length === 1;
  return records.map((record) => {
    const [name = ""] = valuesOf(record, "name");
    const [vrf = DEFAULT_VRF] = valuesOf(record, "vrf");
    const addresses = valuesOf(record, "address");
    const secondaries = valuesOf(record, "secondary");
    const parents = has(record, "stacked") ? valuesOf(record, "parent") : [];
    const lower = [...parents, ...valuesOf(members.get(name)?.flat() ?? [], "name")];
    return {
      name,
      vrf,
      addresses,
      secondaries,
      lower,
      isLoopback: has(record, "loopback") || addresses.some(isOwnHost),
    };
  });
}

/** The selected routes, without their peers. */
export function routesIn(found: readonly Groups[], destination: Destination): readonly Route[] {
  return selected(found, "prefix").map((record) => {
    const [prefix = ""] = valuesOf(record, "prefix");
    const [protocol = ""] = valuesOf(record, "protocol");
    const ports = [...new Set(valuesOf(record, "port"))];
    const gateways = record.flatMap(({ gateway, vrf = destination.vrf }) =>
      gateway === undefined ? [] : { address: gateway, vrf },
    );
    return { ...destination, prefix, protocol, isPreferred: has(record, "preferred"), ports, gateways, peers: [] };
  });
}

/** None if the route is imported from another table, whose own path is not shown. */
export function peersIn(found: readonly Groups[]): readonly string[] {
  return has(found, "imported") ? [] : valuesOf(selected(found, "peer").flat(), "peer");
}

function selected(found: readonly Groups[], start: string): readonly (readonly Groups[])[] {
  return recordsOf(found, start).filter((record) => has(record, "best"));
}

function has(record: readonly Groups[], name: string): boolean {
  return valuesOf(record, name).length > 0;
}
