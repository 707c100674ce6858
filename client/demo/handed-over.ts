import { isClone, packageRoot } from "../../runtime/package-root.ts";
import type { FrrRouter } from "./frr-router.ts";
import type { SimulatedDevice } from "./simulated-device.ts";

const quoted = (text: string): string => (/^[\w@:./-]+$/u.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

export interface Guide {
  readonly page: string;
  readonly workFolder?: string;
  /** Each gets an alias that runs a program in it. */
  readonly routers?: readonly FrrRouter[];
}

/** The shell commands that connect another terminal to the lab. */
export function handedOver(
  devices: readonly SimulatedDevice[],
  dataFolder: string,
  { page, workFolder, routers = [] }: Guide,
): string {
  const lines = [
    "",
    "The lab runs until you press Ctrl-C. In another terminal:",
    "",
    `  cd ${quoted(packageRoot)}`,
    ...(isClone() ? ['  export PATH="$PWD/bin:$PATH"'] : []),
    `  export TENURE_HOME=${quoted(dataFolder)}`,
    ...(workFolder === undefined ? [] : [`  export LAB=${quoted(workFolder)}`]),
    ...devices.map(({ name, editUrl }) => `  export ${name.toUpperCase()}_EDIT=${editUrl}`),
    ...routers.map(({ name, commandPrefix }) => `  alias ${name}=${quoted(commandPrefix.join(" "))}`),
    "",
    `Then run tenure status, or follow ${page}.`,
  ];
  return lines.map((line) => `${line}\n`).join("");
}
