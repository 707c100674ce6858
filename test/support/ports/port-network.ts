/** Two equal switches, and the directory that adopts them. */
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { DevicePorts, PortEditRequest, PortView } from "../../../contract/api/ports/routes.ts";
import { platformOf } from "../../../simulator/shell/releases.ts";
import { ShellSession } from "../../../simulator/shell/shell-session.ts";
import { ShellSimulator } from "../../../simulator/shell/shell-simulator.ts";
import { readModules } from "../../../simulator/simulator-config.ts";
import { commandLine, sortedConfig } from "../cli/lab.ts";
import { DirectoryLab } from "../directory-lab.ts";
import { LOGIN, type Site } from "../pipeline-site.ts";
import type { RawApi } from "../raw-api.ts";
import { ciSet } from "../resources/ci-sets.ts";

export type Platform = "openconfig" | "ios" | "junos";

/** A trunk with VLANs 10, 20 and 30, and an access port in VLAN 10. */
export const PORTS = {
  openconfig: { uplink: "Ethernet1", desk: "Ethernet2" },
  ios: { uplink: "GigabitEthernet1/0/1", desk: "GigabitEthernet1/0/2" },
  junos: { uplink: "ge-0/0/1", desk: "ge-0/0/2" },
} as const;

const BROWNFIELD = fileURLToPath(new URL("../../../examples/brownfield/", import.meta.url));

/** With the network's name, because `discover` writes no document that equals a service of another test. */
const iosText = (host: string, network: string): string => `version 17.9
hostname ${host}
archive
 path flash:archive
vtp mode transparent
vlan 10
 name office-${network}
vlan 20
 name voice-${network}
vlan 30
 name printers-${network}
interface GigabitEthernet1/0/1
 description uplink ${network}
 switchport trunk allowed vlan 10,20,30
 switchport mode trunk
interface GigabitEthernet1/0/2
 description desks ${network}
 switchport access vlan 10
 switchport mode access
 spanning-tree portfast
interface GigabitEthernet1/0/3
 description desks ${network}
 switchport access vlan 10
 switchport mode access
interface GigabitEthernet1/0/4
 source template missing
`;

const junosText = (network: string): string => `set vlans office vlan-id 10
set vlans voice vlan-id 20
set vlans printers vlan-id 30
set interfaces ge-0/0/1 description "uplink ${network}"
set interfaces ge-0/0/1 unit 0 family ethernet-switching interface-mode trunk
set interfaces ge-0/0/1 unit 0 family ethernet-switching vlan members [ office voice printers ]
set interfaces ge-0/0/2 description "desks ${network}"
set interfaces ge-0/0/2 unit 0 family ethernet-switching interface-mode access
set interfaces ge-0/0/2 unit 0 family ethernet-switching vlan members office
`;

export class PortNetwork extends DirectoryLab {
  readonly origin: string;
  readonly devices: readonly [string, string];
  readonly #site: Site;
  readonly #name: string;
  readonly #readers = new Map<string, () => string>();
  readonly #shells = new Map<string, ShellSimulator>();

  private constructor(site: Site, name: string) {
    super(site, name);
    this.#site = site;
    this.#name = name;
    this.origin = `net/${name}`;
    this.devices = [`${name}1`, `${name}2`];
  }

  static async imported(site: Site, name: string, platform: Platform): Promise<PortNetwork> {
    const network = new PortNetwork(site, name);
    for (const device of network.devices)
      await (platform === "ios" ? network.#addShell(device) : network.#addNetconf(device, platform));
    return network;
  }

  /** `options` are those of `tenure discover`. */
  static async adopted(site: Site, name: string, platform: Platform, ...options: string[]): Promise<PortNetwork> {
    const network = await PortNetwork.imported(site, name, platform);
    await network.tenure(0, "discover", ...network.devices, "--out", network.path, ...options);
    await network.putFiles("--adopt");
    // An object that equals a service of another test gets its document only from a pull.
    await network.pull();
    await network.putFiles("--adopt");
    return network;
  }

  async #addShell(device: string): Promise<void> {
    const release = "ios-xe-17";
    const config = iosText(device, this.#name);
    const shell = await ShellSimulator.start({ platform: platformOf(release), release, config, user: LOGIN });
    this.#site.atEnd(() => shell.stop());
    this.#shells.set(device, shell);
    this.#readers.set(device, () => sortedConfig(shell.device.running).join("\n"));
    const login = { username: LOGIN.name, password: LOGIN.password };
    const options = `--provider cli --provider-option writeUntested=true --label net=${this.#name}`;
    await commandLine(this.#site).add(device, shell.port, login, options);
  }

  async #addNetconf(device: string, platform: Platform): Promise<void> {
    const folder = platform === "junos" ? ciSet("junos").paths[0]! : join(BROWNFIELD, "yang");
    const convert = `convert --yang ${folder} --to xml --envelope data @`;
    const initialConfigXml =
      platform === "junos"
        ? await commandLine(this.#site).ok(convert, junosText(this.#name))
        : readFileSync(join(BROWNFIELD, "sw1.xml"), "utf8").replace(/>(?:uplink|desks)(?=<)/gu, `$& ${this.#name}`);
    const family = platform === "junos" ? ({ family: "juniper-junos" } as const) : {};
    const options = { modules: await readModules([folder]), initialConfigXml, ...family };
    const [simulator] = await this.#site.imported([device], options);
    this.#readers.set(device, () => simulator.configXml("running").split(/>\s*</u).sort().join("\n"));
  }

  /** What the simulated device runs, in lines whose order does not depend on its history. */
  running(device: string): string {
    return this.#readers.get(device)!();
  }

  /** Out of band, on IOS. */
  type(device: string, ...lines: readonly string[]): void {
    const session = new ShellSession(this.#shells.get(device)!.device, "other", undefined);
    for (const line of ["configure terminal", ...lines, "end"]) session.run(line);
  }

  putFiles(...options: readonly string[]): ReturnType<DirectoryLab["put"]> {
    return this.put("--origin", this.origin, ...options);
  }

  table(device: string): Promise<DevicePorts> {
    return this.#site.api.get(`/devices/${device}/ports`);
  }

  async port(device: string, name: string): Promise<PortView> {
    return (await this.table(device)).ports.find((each) => each.name === name)!;
  }

  async submit(
    device: string,
    port: PortView | string,
    changes: PortEditRequest["changes"],
    api: RawApi = this.#site.api,
  ): Promise<StartedSubmission> {
    const { name, digest } = typeof port === "string" ? await this.port(device, port) : port;
    return api.post(`/devices/${device}/ports`, { ports: [{ name, expect: digest }], changes, mode: "plan" });
  }

  /** Applies the edit, and gives its plan. */
  async edit(device: string, port: string, changes: PortEditRequest["changes"]) {
    const plan = await this.#site.planOf(await this.submit(device, port, changes));
    const text = await this.tenure(0, "plan", "show", plan.plan);
    const { state, reason } = await this.#site.apply(plan);
    if (state !== "applied") throw new Error(`${state}: ${reason}`);
    return { ...plan, text };
  }

  files(): readonly string[] {
    const names = readdirSync(this.path, { recursive: true, encoding: "utf8" }).filter((name) =>
      name.endsWith(".yaml"),
    );
    return names.sort().map((name) => join(this.path, name));
  }

  replaceInFiles(from: string, to: string): void {
    for (const file of this.files()) writeFileSync(file, readFileSync(file, "utf8").replaceAll(from, to));
  }

  /** The lines that a pull deletes and adds. */
  async pull(): Promise<string[]> {
    const linesOf = (): string[] => this.files().flatMap((file) => readFileSync(file, "utf8").trim().split("\n"));
    const deleted = linesOf();
    await this.tenure(0, "pull", this.path);
    const added = linesOf().filter((line) => {
      const at = deleted.indexOf(line);
      if (at >= 0) deleted.splice(at, 1);
      return at < 0;
    });
    return [...deleted.map((line) => `-${line}`), ...added.map((line) => `+${line}`)];
  }
}
