/** `service put` of a directory in which one of 2,000 files has changed, against a put of that file alone. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type BenchOptions, type Figure, type Sample, comparedFigure } from "../figure.ts";
import { type FleetLab, withFleet } from "../fleet/lab.ts";
import { deviceName, interfaceName } from "../graph/network.ts";
import { inTurn } from "../measure.ts";

const DEVICES = 40;
const PORTS = 50;
const LEAFS_PER_PORT = 10;

const DEFINITION = `kind: definition
name: customer
version: "1"
parameters: { type: object, properties: { port: { type: string }, mtu: { type: integer } } }
rules:
  - path: /tenure-bench-interfaces:interfaces/interface[name='\${params.port}']
    value: { mtu: "\${params.mtu}", description: "customer of \${device}" }
`;

export function directoryFigures({ runs }: BenchOptions): Promise<readonly Figure[]> {
  return withFleet({ devices: DEVICES, leafs: PORTS * LEAFS_PER_PORT }, async (lab) => {
    const directory = join(lab.folder, "network");
    mkdirSync(directory);
    writeFileSync(join(directory, "definition.yaml"), DEFINITION);
    for (let device = 1; device <= DEVICES; device += 1)
      for (let port = 0; port < PORTS; port += 1) writeInstance(directory, { device, port, mtu: lab.mtu });
    await lab.importAll();
    await lab.timed("first put", async () => approve(lab, await lab.tenure("service", "put", directory)));
    const sides = { ours: () => changeOne(lab, directory, "directory"), peer: () => changeOne(lab, directory, "file") };
    return [
      comparedFigure({
        name: `put of ${String(DEVICES * PORTS)} files with one change`,
        ...(await inTurn(sides, { runs })),
        atMost: 3,
        note: `${String(DEVICES)} devices, of which one is contacted; CLI, server and Temporal; the peer puts that file alone`,
      }),
    ];
  });
}

/** Times the put until its plan is shown. The plan is then applied, so each put meets a new revision. */
async function changeOne(lab: FleetLab, directory: string, given: "directory" | "file"): Promise<Sample> {
  lab.mtu += 1;
  const file = writeInstance(directory, { device: 1, port: 0, mtu: lab.mtu });
  let plan = "";
  const sample = await lab.timed(`put the ${given}`, async () => {
    plan = await lab.tenure("service", "put", ...(given === "file" ? [file] : [directory, "--prune"]));
    requireOneContact(lab);
  });
  await approve(lab, plan);
  requireOneContact(lab);
  if (lab.devices[0]?.simulator.configXml("running").includes(`>${String(lab.mtu)}<`) !== true)
    throw new Error(`${deviceName(1)} does not have the change`);
  return sample;
}

function requireOneContact({ devices }: FleetLab): void {
  const contacted = devices
    .flatMap(({ simulator }) => (simulator.rpcs().length > 0 ? [simulator.name] : []))
    .join(", ");
  if (contacted !== deviceName(1)) throw new Error(`the put contacted [${contacted}] instead of ${deviceName(1)}`);
}

async function approve(lab: FleetLab, opened: string): Promise<void> {
  const { plan, digest } = JSON.parse(opened) as { readonly plan: string; readonly digest: string };
  await lab.tenure("plan", "approve", plan, "--digest", digest);
}

function writeInstance(directory: string, { device, port, mtu }: Record<"device" | "port" | "mtu", number>): string {
  const name = `customer-${String(device)}-${String(port)}`;
  const file = join(directory, `${name}.yaml`);
  writeFileSync(
    file,
    `kind: service
name: ${name}
definition: customer
targets: [${deviceName(device)}]
parameters: { port: "${interfaceName(port)}", mtu: ${String(mtu)} }
`,
  );
  return file;
}
