/** The modules and configurations of the fleets. Values depend on the device, so devices have no list entry in common. */
import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import type { YangSource } from "../../model/yang/compile-yang.ts";
import { MODULE_SET_DOCUMENTS, interfaceName } from "../graph/network.ts";

export interface FleetModel {
  readonly modules: readonly YangSource[];
  readonly namespace: string;
  /** Of one interface, list keys included. */
  readonly leafs: number;
  /** The content of an interface, without its key. */
  readonly content: (port: Port) => string;
  /** From an interface to the leaf that the benchmarks change. */
  readonly mtu: readonly string[];
}

type Port = Readonly<Record<"name" | "description" | "role" | "mtu" | "ip" | "length", string>>;

export type ModelName = "plain" | "openconfig" | "small-entries";

const LAB = new URL("../../examples/lab/yang/", import.meta.url);
const LAB_MODULES = readdirSync(LAB).map((name) => ({ name, text: readFileSync(new URL(name, LAB), "utf8") }));
const CONSTRAINTS = `module tenure-bench-backup { yang-version 1.1; namespace "urn:tenure:bench:backup"; prefix b;
  import openconfig-interfaces { prefix if; }
  augment /if:interfaces/if:interface/if:config { leaf backup {
    when "../if:enabled = 'true'"; must "../if:mtu >= 1280"; type leafref { path "/if:interfaces/if:interface/if:name"; } } } }`;

export const MODELS: Readonly<Record<ModelName, FleetModel>> = {
  plain: {
    modules: [{ name: "tenure-bench-interfaces.yang", text: MODULE_SET_DOCUMENTS[0] }],
    namespace: "urn:tenure:bench:interfaces",
    leafs: 10,
    mtu: ["mtu"],
    content: ({ description, role, mtu, ip, length }) =>
      `<description>${description}</description><role>${role}</role><enabled>true</enabled><mtu>${mtu}</mtu>` +
      `<link-up-down-trap>true</link-up-down-trap><ipv4><forwarding>true</forwarding><mtu>${mtu}</mtu>` +
      `<address><ip>${ip}</ip><prefix-length>${length}</prefix-length></address></ipv4>`,
  },
  // Its interfaces are read as resources, and each has a `when`, a `must` and a leafref.
  openconfig: {
    modules: [...LAB_MODULES, { name: "tenure-bench-backup.yang", text: CONSTRAINTS }],
    namespace: "urn:tenure:lab:openconfig-interfaces",
    leafs: 10,
    mtu: ["config", "mtu"],
    content: ({ name, description, mtu, ip, length }) =>
      `<config><name>${name}</name><description>${description}</description><mtu>${mtu}</mtu>` +
      `<backup xmlns="urn:tenure:bench:backup">${interfaceName(0)}</backup></config>` +
      "<subinterfaces><subinterface><index>0</index><config><index>0</index></config><ipv4><addresses><address>" +
      `<ip>${ip}</ip><config><ip>${ip}</ip><prefix-length>${length}</prefix-length></config>` +
      "</address></addresses></ipv4></subinterface></subinterfaces>",
  },
  // Shows what Tenure spends on each list entry, apart from its leafs.
  "small-entries": {
    modules: LAB_MODULES,
    namespace: "urn:tenure:lab:openconfig-interfaces",
    leafs: 5,
    mtu: ["config", "mtu"],
    content: ({ name, description, mtu, role }) =>
      `<config><name>${name}</name><description>${description}</description><mtu>${mtu}</mtu>` +
      `<enabled>${role !== "unused"}</enabled></config>`,
  },
};

export function inInterfaces(entries: string, { namespace }: FleetModel = MODELS.plain): string {
  return `<interfaces xmlns="${namespace}">${entries}</interfaces>`;
}

/** An edit of one leaf. */
export function mtuEdit(mtu: number, model: FleetModel): string {
  const content = model.mtu.reduceRight((inner, name) => `<${name}>${inner}</${name}>`, String(mtu));
  return inInterfaces(`<interface><name>${interfaceName(0)}</name>${content}</interface>`, model);
}

export function configuration(device: string, leafs: number, model: FleetModel = MODELS.plain): string {
  const entries = Array.from({ length: Math.ceil(leafs / model.leafs) }, (_, number) => {
    const random = createHash("sha256").update(`${device} ${number}`).digest();
    const pick = (at: number, values: readonly unknown[]): string =>
      String(values[random.readUInt8(at) % values.length]);
    const port = {
      name: interfaceName(number),
      description: `customer ${random.readUInt16BE(1)}, circuit ${random.toString("hex", 3, 7)}`,
      role: pick(7, ["customer", "customer", "uplink", "unused"]),
      mtu: pick(0, [1500, 1500, 1600, 4470, 9100, 9192]),
      ip: `10.${random.subarray(8, 11).join(".")}`,
      length: pick(11, [24, 29, 30, 31]),
    };
    return `<interface><name>${port.name}</name>${model.content(port)}</interface>`;
  });
  return inInterfaces(entries.join(""), model);
}
