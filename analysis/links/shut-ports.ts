/** Names the OSPF and IS-IS neighbors of the ports that a plan shuts down. */
import { isSameInterface } from "../../plan/state/expected-state.ts";
import { isUp, tableIn } from "../../plan/state/tables.ts";
import { namesText } from "../../plan/text/value-text.ts";
import { type LinkChange, neighborOf, shutPorts } from "./link-change.ts";

const IGPS = [
  { protocol: "ospf", title: "OSPF" },
  { protocol: "isis", title: "IS-IS" },
] as const;

export function shutdownWarnings(change: LinkChange, device: string): readonly string[] {
  return shutPorts(change).flatMap((port) => {
    const remarks = IGPS.filter(({ protocol }) => port[protocol] !== undefined).flatMap(({ protocol, title }) => {
      const { rows } = tableIn(change.tables, protocol);
      if (rows === undefined) return `its ${title} neighbors could not be read`;
      const onPort = rows.filter(({ value, of = "" }) => isUp(value) && isSameInterface(of, port.name));
      const names = [...new Set(onPort.map((row) => neighborOf(row).name))];
      if (names.length === 0) return [];
      return `it has the ${title} ${names.length === 1 ? "neighbor" : "neighbors"} ${namesText(names)}`;
    });
    return remarks.length === 0 ? [] : `${device} ${port.name} is shut down; ${remarks.join(", and ")}`;
  });
}
