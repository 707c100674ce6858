/** The lab of docs/guides/adopt.md. */
import { join } from "node:path";
import { packageRoot } from "../../runtime/package-root.ts";
import type { DemoDevice } from "./simulated-device.ts";
import type { Chapter } from "./stage.ts";
import { addDevice } from "./steps/devices.ts";

const FOLDER = join(packageRoot, "examples", "brownfield");
const modules = ["interfaces", "vlan", "system"].map((name) => join(FOLDER, "yang", `openconfig-${name}.yang`));

export const brownfieldDevices: readonly DemoDevice[] = ["sw1", "sw2"].map((name) => ({
  name,
  protocol: "netconf",
  files: { modules, config: join(FOLDER, `${name}.xml`) },
}));

export const brownfieldOpening: Chapter = {
  title: "Add the devices",
  steps: brownfieldDevices.map(({ name }) => addDevice(name)),
};
