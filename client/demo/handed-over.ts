import { isClone, packageRoot } from "../../runtime/package-root.ts";
import type { SimulatedDevice } from "./simulated-device.ts";

/** What a person needs who goes on alone: in another terminal, with the same Tenure and the same devices. */
export function handedOver(devices: readonly SimulatedDevice[], dataFolder: string): string {
  const [first] = devices;
  const change = `<system xmlns="urn:tenure:demo:system"><contact>somebody else</contact></system>`;
  const tenure = isClone() ? "bin/tenure" : "tenure";
  const lines = [
    "",
    `The lab runs until you press Ctrl-C. In another terminal, in ${packageRoot}:`,
    "",
    `  export TENURE_HOME=${dataFolder}`,
    `  ${tenure} status`,
    `  ${tenure} service put examples/services/jumbo.yaml`,
    "",
    "Change a device out of band:",
    "",
    ...(first === undefined ? [] : [`  curl --data '${change}' ${first.editUrl}`]),
    `  ${tenure} drift --all`,
    "",
  ];
  return lines.map((line) => `${line}\n`).join("");
}
