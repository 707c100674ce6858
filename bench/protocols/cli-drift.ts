/** A drift check of simulated IOS devices through the CLI and Temporal, beside a threaded Netmiko backup. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import type { BenchOptions, Figure, Sample } from "../figure.ts";
import { elapsedFigure } from "../fleet/against-peer.ts";
import { LOGIN } from "../fleet/devices.ts";
import { FleetLab, withTenure } from "../fleet/lab.ts";
import { MODELS } from "../fleet/models.ts";
import { inTurn, runProgram } from "../measure.ts";

const PYTHON = fileURLToPath(new URL("../../.venv/bin/python", import.meta.url));
const SCRIPT = fileURLToPath(new URL("backup.py", import.meta.url));
const PORTS = 200;

export function cliFigures({ devices = 100, runs }: BenchOptions): Promise<readonly Figure[]> {
  const user = { name: LOGIN.username, password: LOGIN.password };
  return withTenure(async (folder, restart) => {
    const all = await Promise.all(
      Array.from({ length: devices }, (_, at) => ShellSimulator.start({ platform: "ios", config: configOf(at), user })),
    );
    try {
      const [lab, file] = [new FleetLab(folder, [], MODELS.plain, restart), join(folder, "devices.csv")];
      await writeFile(
        file,
        `name,address,provider\n${all.map(({ port }, at) => `r${at},127.0.0.1:${port},cli\n`).join("")}`,
      );
      await lab.tenure("inventory", "load", file, "--credentials", "env:BENCH", "--accept-new-host-key");
      await lab.importAll();
      const peer = async (): Promise<Sample> => {
        const run = await runProgram(PYTHON, [
          SCRIPT,
          JSON.stringify({ ...LOGIN, folder, ports: all.map(({ port }) => port) }),
        ]);
        if (run.code !== 0) throw new Error(`backup.py exited with ${run.code}: ${run.stderr.slice(-2000)}`);
        return run;
      };
      const pair = await inTurn({ ours: () => lab.checkDrift(), peer }, { runs, warmUp: "one" });
      return [
        elapsedFigure({
          name: `drift check of ${devices} CLI devices, against Netmiko in 50 threads`,
          ...pair,
          atMost: 1.5,
        }),
      ];
    } finally {
      await Promise.all(all.map((each) => each.stop()));
    }
  });
}

function configOf(device: number): string {
  const port = (_: unknown, at: number): string =>
    `interface GigabitEthernet0/${at}\n description link ${device}-${at}\n ip address 10.${device % 256}.${at}.1 255.255.255.0\n load-interval 30\n`;
  return `hostname r${device}\n${Array.from({ length: PORTS }, port).join("")}`;
}
