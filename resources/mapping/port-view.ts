/** Narrows the list of ports, so that reading one interface does not read all. */
import { splitName } from "../kinds/interface.ts";
import type { Location } from "./location.ts";
import type { ConfigView } from "./mapping.ts";

/** `ports` is that of the capability. An entry's key may lack the port's type, or have the number of a subinterface. */
export function portView(view: ConfigView, ports: string, interfaces: readonly string[]): ConfigView {
  const steps = ports.split("/").slice(1);
  const endings = new Set(
    interfaces.map((name) => splitName(name).port).flatMap((port) => Array.from(port, (_, at) => port.slice(at))),
  );
  const isShown = ({ path }: Location): boolean => {
    const last = path.at(-1);
    const isPort =
      steps.every((step, at) => path[at]?.name === step) && path.find(({ kind }) => kind === "entry") === last;
    return !isPort || last?.kind !== "entry" || endings.has(splitName(last.keys[0]?.value ?? "").port);
  };
  return {
    get: (at) => view.get(at),
    has: (at) => view.has(at),
    children: (parent, only) => view.children(parent, only).filter(isShown),
  };
}
