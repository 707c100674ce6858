/** The last chapter of the tour: an edit of an access list on a simulated IOS switch. */
import { join } from "node:path";
import { z } from "zod";
import { packageRoot } from "../../runtime/package-root.ts";
import { type SimulatorProcess, startSimulatorProcess } from "./simulator-process.ts";
import { type Chapter, explain } from "./stage.ts";
import { addSwitch, load, newlyPermits } from "./steps/filters.ts";
import { reject } from "./steps/plans.ts";

const SWITCH = { name: "sw1", shell: "ios-xe-17", initialConfigFile: join(packageRoot, "examples", "demo", "sw1.cfg") };

type Switch = SimulatorProcess<{ readonly port: number }>;

export function startSwitch(folder: string): Promise<Switch> {
  return startSimulatorProcess(SWITCH, folder, z.object({ port: z.number() }));
}

export function openSshChapter({ ready }: Switch): Chapter {
  return {
    title: "See what an access list will permit, before you approve it",
    steps: [
      explain("A simulated IOS switch lets only 198.51.100.0/24 reach its servers by SSH. A ticket adds one line."),
      addSwitch(SWITCH.name, ready.port),
      load(SWITCH.name, "examples/demo/open-ssh.cfg"),
      newlyPermits("tcp/22 from outside 198.51.100.0/24"),
      reject("opens SSH to the world"),
    ],
  };
}
