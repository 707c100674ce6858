/** A tiny device of each family. Only names and namespaces follow the vendor's models, so that profiles match them. */
import type { DeviceSettings } from "../../../simulator/create-device.ts";
import type { FamilyName } from "../../../simulator/families/families.ts";

export const SAMPLE_SECRET = "$6$sample$NotARealHash0123456789";

export interface Sample {
  readonly settings: Omit<DeviceSettings, "name">;
  /** Path of an interface description that is not set. */
  readonly description: string;
}

/** A data node as schema and as configuration. */
interface Part {
  readonly yang: string;
  readonly xml: string;
}

function leaf(name: string, value?: string): Part {
  return { yang: `leaf ${name} { type string; }`, xml: value === undefined ? "" : `<${name}>${value}</${name}>` };
}

function parent(statement: string, name: string, children: readonly Part[]): Part {
  return {
    yang: `${statement} ${name} { ${children.map(({ yang }) => yang).join(" ")} }`,
    xml: `<${name}>${children.map(({ xml }) => xml).join("")}</${name}>`,
  };
}

function container(path: string, ...children: readonly Part[]): Part {
  const [name = "", ...rest] = path.split("/");
  return parent("container", name, rest.length === 0 ? children : [container(rest.join("/"), ...children)]);
}

function list(name: string, keys: Readonly<Record<string, string>>, ...children: readonly Part[]): Part {
  const key = { yang: `key "${Object.keys(keys).join(" ")}";`, xml: "" };
  return parent("list", name, [key, ...Object.entries(keys).map(([each, value]) => leaf(each, value)), ...children]);
}

function module(name: string, namespace: string, ...roots: readonly Part[]): Part {
  return {
    yang: `module ${name} { namespace "${namespace}"; prefix p; ${roots.map(({ yang }) => yang).join(" ")} }`,
    xml: roots.map(({ xml }) => xml.replace(">", ` xmlns="${namespace}">`)).join(""),
  };
}

function statement(yang: string): Part {
  return { yang, xml: "" };
}

function sample(family: FamilyName, description: string, modules: readonly Part[]): Sample {
  const mirrored = modules.includes(openconfig) && description !== openconfigDescription;
  return {
    description,
    settings: {
      family,
      modules: modules.map(({ yang }) => ({ name: `${yang.split(" ")[1] ?? ""}.yang`, text: yang })),
      initialConfigXml: modules.map(({ xml }) => xml).join(""),
      mirrors: mirrored ? [[description, openconfigDescription]] : [],
    },
  };
}

const version11 = statement("yang-version 1.1;");
const mtu = statement("leaf mtu { type uint16; default 1500; }");
const port = list("interface", { name: "e1" }, leaf("description"), mtu);
const openconfigDescription = "/openconfig-interfaces:interfaces/interface[name='e1']/config/description";
const openconfig = module(
  "openconfig-interfaces",
  "http://openconfig.net/yang/interfaces",
  container(
    "interfaces",
    list("interface", { name: "e1" }, container("config", leaf("name", "e1"), leaf("description"))),
  ),
);
const lab = module("lab", "urn:example:lab", version11, container("interfaces", port));
const labDescription = "/lab:interfaces/interface[name='e1']/description";

function cisco(name: string, ...roots: readonly Part[]): Part {
  return module(name, `http://cisco.com/ns/yang/${name}`, ...roots);
}

function junos(family: FamilyName): Sample {
  const namespace = "http://yang.juniper.net/junos/conf";
  const interfaces = container("interfaces", port);
  const system = container("system/root-authentication", leaf("encrypted-password", SAMPLE_SECRET));
  const augmenting = { yang: "", xml: interfaces.xml.replace(">", ` xmlns="${namespace}/interfaces">`) };
  return sample(
    family,
    "/junos-conf-root:configuration/junos-conf-interfaces:interfaces/interface[name='e1']/description",
    [
      module("junos-conf-root", `${namespace}/root`, container("configuration", system, augmenting)),
      module(
        "junos-conf-interfaces",
        `${namespace}/interfaces`,
        statement(`import junos-conf-root { prefix r; } augment /r:configuration { ${interfaces.yang} }`),
      ),
    ],
  );
}

export const samples: Readonly<Record<FamilyName, Sample>> = {
  "cisco-iosxe": sample("cisco-iosxe", "/Cisco-IOS-XE-native:native/interface/GigabitEthernet[name='2']/description", [
    cisco(
      "Cisco-IOS-XE-native",
      container(
        "native",
        container("enable/secret", leaf("secret", SAMPLE_SECRET)),
        container("interface", list("GigabitEthernet", { name: "2" }, leaf("description"), mtu)),
      ),
    ),
    openconfig,
  ]),
  "cisco-iosxr": sample(
    "cisco-iosxr",
    "/Cisco-IOS-XR-ifmgr-cfg:interface-configurations/interface-configuration[active='act'][interface-name='GigabitEthernet0/0/0/1']/description",
    [
      cisco(
        "Cisco-IOS-XR-ifmgr-cfg",
        container(
          "interface-configurations",
          list(
            "interface-configuration",
            { active: "act", "interface-name": "GigabitEthernet0/0/0/1" },
            leaf("description"),
          ),
        ),
      ),
      openconfig,
    ],
  ),
  "cisco-nxos": sample(
    "cisco-nxos",
    "/Cisco-NX-OS-device:System/intf-items/phys-items/PhysIf-list[id='eth1/7']/descr",
    [
      module(
        "Cisco-NX-OS-device",
        "http://cisco.com/ns/yang/cisco-nx-os-device",
        container("System/intf-items/phys-items", list("PhysIf-list", { id: "eth1/7" }, leaf("descr"), mtu)),
      ),
      openconfig,
    ],
  ),
  "juniper-junos": junos("juniper-junos"),
  "juniper-junos-default": junos("juniper-junos-default"),
  "arista-eos": sample("arista-eos", openconfigDescription, [
    openconfig,
    module("arista-sample", "http://arista.com/yang/sample", statement("include arista-sample-part;")),
    statement("submodule arista-sample-part { belongs-to arista-sample { prefix p; } }"),
  ]),
  "nokia-sros": sample("nokia-sros", "/nokia-conf:configure/port[port-id='1/1/c2']/description", [
    module(
      "nokia-conf",
      "urn:nokia.com:sros:ns:yang:sr:conf",
      version11,
      container("configure", list("port", { "port-id": "1/1/c2" }, leaf("description"), mtu)),
    ),
  ]),
  "nokia-srlinux": sample("nokia-srlinux", "/srl_nokia-interfaces:interface[name='e1']/description", [
    module("srl_nokia-interfaces", "urn:nokia.com:srlinux:chassis:interfaces", version11, port),
    openconfig,
  ]),
  "huawei-vrp": sample("huawei-vrp", "/huawei-ifm:ifm/interfaces/interface[name='e1']/description", [
    module("huawei-ifm", "urn:huawei:yang:huawei-ifm", container("ifm/interfaces", port)),
    openconfig,
  ]),
  netopeer2: sample("netopeer2", labDescription, [
    lab,
    module("sysrepo-monitoring", "http://www.sysrepo.org/yang/sysrepo-monitoring", version11),
  ]),
  clixon: sample("clixon", labDescription, [lab, module("clixon-lib", "http://clicon.org/lib", version11)]),
};
