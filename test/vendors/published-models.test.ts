/** Each vendor's published folder compiles whole, with every module and feature, and loses no configuration node. */
import { existsSync } from "node:fs";
import { mkdtemp, readFile, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { IOS_XR, JUNOS_QFX, readVendorSet } from "../../bench/model/vendor-sets.ts";
import { setAsideModules } from "../../model/absence.ts";
import type { YangSource } from "../../model/yang/compile-yang.ts";
import { nodeAtSchemaPath } from "../../model/yang/tree/schema-path.ts";
import { SchemaLoader } from "../../runtime/schema/schema-loader.ts";
import { valueOf } from "../support/results.ts";

const ROOT = process.env["TENURE_VENDOR_DIR"] ?? "";
const CISCO = "YangModels/yang/vendor/cisco";
const JUNOS_18 = "Juniper/junos-terraform/examples/yang/18.2/18.2R3";
const SONIC = "sonic-net/sonic-buildimage/src/sonic-yang-models";
/** Arista and SONiC import IETF modules that they do not publish. */
const IETF = "YangModels/yang/standard/ietf/RFC";

const path = (module: string, names: string): string => names.replace(/\//g, `/${module}:`);
const DESCRIPTION = {
  xe: path("Cisco-IOS-XE-native", "/native/interface/GigabitEthernet/description"),
  xr: path("Cisco-IOS-XR-ifmgr-cfg", "/interface-configurations/interface-configuration/description"),
  nx: path("Cisco-NX-OS-device", "/System/intf-items/phys-items/PhysIf-list/descr"),
  junos: `/junos-qfx-conf-root:configuration${path("junos-qfx-conf-interfaces", "/interfaces/interface/description")}`,
  eos: path("openconfig-interfaces", "/interfaces/interface/config/description"),
  sros: path("nokia-conf", "/configure/port/description"),
  srl: path("srl_nokia-interfaces", "/interface/description"),
  vrp: path("huawei-ifm", "/ifm/interfaces/interface/description"),
  sonic: path("sonic-port", "/sonic-port/PORT/PORT_LIST/description"),
};

const SETS: readonly (readonly [name: string, folders: readonly string[], leaf: string])[] = [
  ["IOS-XE 16.12", [`${CISCO}/xe/16121`], DESCRIPTION.xe],
  ["IOS-XE 17.15", [`${CISCO}/xe/17151`], DESCRIPTION.xe],
  ["IOS-XR 6.5.3", [`${CISCO}/xr/653`], DESCRIPTION.xr],
  ["IOS-XR 7.11.2", IOS_XR, DESCRIPTION.xr],
  ["NX-OS 9.2.4", [`${CISCO}/nx/9.2-4`], DESCRIPTION.nx],
  ["NX-OS 9.3.2", [`${CISCO}/nx/9.3-2`], DESCRIPTION.nx],
  ["Junos 18.2", [`${JUNOS_18}/common`, `${JUNOS_18}/junos-qfx`], DESCRIPTION.junos],
  ["Junos 24.4", JUNOS_QFX, DESCRIPTION.junos],
  ["EOS 4.28", ["aristanetworks/yang/EOS-4.28.0F", IETF], DESCRIPTION.eos],
  ["EOS 4.33", ["aristanetworks/yang/EOS-4.33.1F", IETF], DESCRIPTION.eos],
  ["EOS 4.36", ["aristanetworks/yang/EOS-4.36.1F", IETF], DESCRIPTION.eos],
  ["SR OS 20.7", ["nokia/7x50_YangModels/latest_sros_20.7"], DESCRIPTION.sros],
  ["SR OS 26.3", ["nokia/7x50_YangModels/latest_sros_26.3"], DESCRIPTION.sros],
  ["SR Linux 23.3", ["nokia/srlinux-yang-models@v23.3.1"], DESCRIPTION.srl],
  ["SR Linux 24.10", ["nokia/srlinux-yang-models@v24.10.1"], DESCRIPTION.srl],
  ["VRP 8.21", ["Huawei/yang/network-router/8.21.0/ne40e-x8x16"], DESCRIPTION.vrp],
  ["VRP 8.22", ["Huawei/yang/network-router/8.22.0/ne40e-x8x16"], DESCRIPTION.vrp],
  ["SONiC", [`${SONIC}/yang-models`, IETF], DESCRIPTION.sonic],
];

/** SONiC's build generates some modules from templates; the `else` branches are the management models. */
async function sonicTemplates(): Promise<readonly YangSource[]> {
  const folder = join(ROOT, SONIC, "yang-templates");
  return Promise.all(
    (await readdir(folder)).map(async (name) => ({
      name,
      text: (await readFile(join(folder, name), "utf8")).replace(/\{% if [^]*?\{% else %\}|\{% endif %\}/g, ""),
    })),
  );
}

function isUnrelated({ name }: YangSource): boolean {
  return (
    name.includes(IETF) &&
    !/(inet-types|yang-types|ietf-interfaces|iana-if-type|ietf-netconf|yang-metadata)@/.test(name)
  );
}

it.for(SETS)("the published modules of %s compile", async ([name, folders, leaf], { skip }) => {
  const missing = folders.filter((folder) => ROOT === "" || !existsSync(join(ROOT, folder)));
  skip(missing.length > 0, `TENURE_VENDOR_DIR lacks ${missing.join(", ")}`);
  const folder = await mkdtemp(join(tmpdir(), "tenure-schemas-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const published = (await readVendorSet(ROOT, folders)).filter((source) => !isUnrelated(source));
  const sources = [...published, ...(name === "SONiC" ? await sonicTemplates() : [])];
  const schema = valueOf(
    await new SchemaLoader({ folder }).load(name, () => ({ sources, options: { implement: "all", features: "all" } })),
  );
  expect(nodeAtSchemaPath(schema, leaf)).toMatchObject({ kind: "leaf", config: true });
  expect(setAsideModules(schema).filter(({ reason }) => !/missing or empty|has the namespace/.test(reason))).toEqual(
    [],
  );
  const absent = [...(schema.absent?.values() ?? [])].flatMap((nodes) => [...nodes.values()]);
  expect(absent.filter(({ kind }) => kind === "invalid")).toEqual([]);
});
