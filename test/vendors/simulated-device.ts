/** Simulator settings from a vendor's published modules and hello. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { schemaLoader } from "../../runtime/schema/schema-loader.ts";
import { compileOptions } from "../../simulator/create-device.ts";
import { readModules } from "../../simulator/simulator-config.ts";
import { sshOptions } from "../support/families/main-job.ts";
import type { World, WorldDevice } from "../support/pipeline-world.ts";
import { advertised, readHello, vendorDirectory, vendorPath } from "./recordings.ts";
import type { VendorDevice } from "./vendor-devices.ts";

export async function simulatedDevice(vendor: VendorDevice, initialConfigXml: string): Promise<WorldDevice> {
  const hello = readHello(vendor.hello);
  const { implement, features } = advertised(hello);
  const selection = { nothing: {}, modules: { implement }, "modules-and-features": { implement, features } }[
    vendor.helloLists
  ];
  const modules = await readModules(vendor.modules.map(vendorPath));
  const device = {
    name: "r1",
    family: vendor.family,
    recorded: true,
    modules,
    hello,
    initialConfigXml,
    ...selection,
    ...vendor.simulator,
  };
  const key = createHash("sha256")
    .update(JSON.stringify([modules, selection, device.features, device.family]))
    .digest("hex");
  const compiled = await schemaLoader.load(key, () => ({ sources: modules, options: compileOptions(device) }));
  if (compiled.kind === "error") throw new Error(compiled.diagnostics.map(({ message }) => message).join("\n"));
  const schema = compiled.value;
  // gNMI does not advertise features; SR Linux lists its own as state data.
  const state = { "/system/features": [...(schema.modules.get("srl_nokia-features")?.features ?? [])] };
  const gnmi = device.gnmi && { gnmi: { ...device.gnmi, state } };
  return { ...device, schema, ...gnmi };
}

export function missingInput({ modules, hello, configuration }: VendorDevice): string | undefined {
  if (vendorDirectory === "") return "TENURE_VENDOR_DIR is not set (see docs/development/simulator.md)";
  const paths = [...modules, hello, ...("file" in configuration ? [configuration.file] : [])];
  const absent = paths.map(vendorPath).find((path) => !existsSync(path));
  return absent === undefined ? undefined : `${absent} is missing`;
}

/** The options of `tenure device add` for device r1. */
export async function addOptions(vendor: VendorDevice, world: World): Promise<readonly string[]> {
  const yang = vendor.needsYang === true ? vendor.modules.flatMap((path) => ["--yang", vendorPath(path)]) : [];
  return [...(await endpointOptions(vendor, world)), ...yang];
}

async function endpointOptions({ provider, notSaved }: VendorDevice, world: World): Promise<readonly string[]> {
  const device = world.device("r1");
  if (provider === undefined) return sshOptions(device);
  const ca = join(world.folder, "ca.pem");
  await writeFile(ca, device.tls.ca);
  const address = `${device.host}:${String(device.ports[provider])}`;
  return ["--provider", provider, "--address", address, "--tls-ca", ca, ...(notSaved ? ["--no-save"] : [])];
}
