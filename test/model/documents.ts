/** The model's terms as the product takes and gives them: a YANG module, service files, paths and XML. */
import { type Instance, type Place, type Table, VLANS, deviceOf, nodeOf } from "./reference.ts";

const LEAFS = ["a", "b", "c", "n", "v"];

/** The module and container have the names that the invariants of the fault matrix expect. */
const MODULE = `module lab {
  yang-version 1.1; namespace "urn:tenure:test:lab"; prefix lab;
  revision 2026-01-01;
  container link {
    leaf serial { type string; }
    ${LEAFS.map((leaf) => `leaf ${leaf} { type uint8; }`).join("\n")}
    leaf-list vlan { type uint16; }
  }
}`;

export const MODULES = [{ name: "lab.yang", text: MODULE }];

export const POLICY = {
  kind: "approval-policy",
  name: "model",
  groups: { core: ["core-approver"], red: ["red-approver"] },
  rules: [{ devices: ["core"], direction: ["change"], groups: { core: 1 } }, { owners: 1 }],
};

const [FIRST, LAST] = [Number(VLANS[0]), Number(VLANS.at(-1))];
export const POOL = {
  kind: "pool",
  name: "vlans",
  range: { from: FIRST - 1, to: LAST + 2 },
  exclude: [FIRST - 1, `${LAST + 1}-${LAST + 2}`],
};

export const DEFINITION = {
  kind: "definition",
  name: "outer",
  version: "1",
  parameters: { type: "object" },
  rules: [
    ...["a", "b", "c"].map((leaf) => ({
      path: `/link/${leaf}`,
      when: `has(params.${leaf})`,
      value: `\${params.${leaf}}`,
    })),
    { path: "/link/v", when: "params.variable", value: "${vars.v}" },
    { path: `/link/vlan[.='\${allocate("vlans")}']`, when: "params.pooled" },
  ],
  definitions: [{ definition: "inner", when: "params.nested" }],
};

export function documentFor(name: string, value: string): object {
  return name === "nested"
    ? { kind: "definition", name: "inner", version: "1", rules: [{ path: "/link/n", value }] }
    : { kind: "compliance", name: "limit", devices: "*", path: "/link/a", condition: `value <= ${value}` };
}

export function instanceDocument({ values, pooled, nested, variable, ...fields }: Instance): object {
  return {
    kind: "service",
    definition: "outer",
    ...fields,
    parameters: { ...values, pooled: pooled === true, nested: nested === true, variable: variable === true },
  };
}

export function pathOf(place: Place): string {
  return `/lab:link/${nodeOf(place).replace(/=(\d+)/u, "[.='$1']")}`;
}

export function placeOf(device: string, path: string): Place {
  return `${device} ${path.replace("/lab:link/", "").replace(/\[\.='(\d+)'\]/u, "=$1")}`;
}

/** The content of `link` on a device. */
export function contentFor(device: string, nodes: Table<string>): string {
  const own = Object.entries(nodes).filter(([place]) => deviceOf(place) === device);
  const element = ([place, value]: [Place, string]): string => nodeOf(place).replace(/^(\w+).*/u, `<$1>${value}</$1>`);
  return `<serial>${device}</serial>${own.map(element).join("")}`;
}

export function nodesIn(device: string, xml: string): Table<string> {
  const leafs = [...xml.matchAll(/<(\w+)>(\d+)<\/\1>/gu)];
  return Object.fromEntries(
    leafs.map(([, name, value]) => [`${device} ${name === "vlan" ? `vlan=${value}` : name}`, value!]),
  );
}
