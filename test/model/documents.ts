/** The documents that the product gets: YANG modules, the approval policy, the pool, definitions and services. */
import { LEAFS, LIST_PATH, linesFor } from "./notation.ts";
import { CLI, type Instance, VLANS } from "./reference.ts";

/** The module and container have the names that the invariants of the fault matrix expect. */
const MODULE = `module lab {
  yang-version 1.1; namespace "urn:tenure:test:lab"; prefix lab;
  revision 2026-01-01;
  container link {
    leaf serial { type string; }
    ${LEAFS.map((leaf) => `leaf ${leaf} { type uint8; }`).join("\n")}
    leaf-list vlan { type uint16; }
    container filter {
      list rule { key name; ordered-by user; leaf name { type string; } leaf action { type uint8; } }
    }
  }
}`;

/** They belong to no model family, which a Native resource does not need. */
export const MODULES = [{ name: "lab.yang", text: MODULE }];

export const POLICY = {
  kind: "approval-policy",
  name: "model",
  groups: { core: ["core-approver"], red: ["red-approver"] },
  rules: [{ devices: ["core"], direction: ["change"], groups: { core: 1 } }, { owners: 1 }],
};

const FIRST = Number(VLANS[0]);
const LAST = Number(VLANS.at(-1));
export const POOL = {
  kind: "pool",
  name: "vlans",
  range: { from: FIRST - 1, to: LAST + 2 },
  exclude: [FIRST - 1, `${LAST + 1}-${LAST + 2}`],
  // The reference model gives the lowest value that no service holds, also if a device still has it.
  allowExisting: true,
};

/** One rule for the YANG devices and one for the CLI device. */
function rulesFor(when: string, node: object, lines: string): object[] {
  return [
    { ...node, when: `device != "${CLI}" && ${when}` },
    { lines, when: `device == "${CLI}" && ${when}` },
  ];
}

function leafRules(leaf: string, value: string, when = "true"): object[] {
  return rulesFor(when, { path: `/link/${leaf}`, value }, linesFor(leaf, value));
}

const VLAN = '${allocate("vlans")}';

export const DEFINITION = {
  kind: "definition",
  name: "outer",
  version: "1",
  parameters: { type: "object" },
  rules: [
    ...["a", "b", "c"].flatMap((leaf) => leafRules(leaf, `\${params.${leaf}}`, `has(params.${leaf})`)),
    ...leafRules("v", "${vars.v}", "params.variable"),
    ...rulesFor("params.pooled", { path: `/link/vlan[.='${VLAN}']` }, `ntp server 192.0.2.${VLAN}`),
  ],
  definitions: [{ definition: "inner", when: "params.nested" }],
};

export function documentFor(name: string, value: string): object {
  return name === "nested"
    ? { kind: "definition", name: "inner", version: "1", rules: leafRules("n", value) }
    : { kind: "compliance", name: "limit", devices: ["core", "e*"], path: "/link/a", condition: `value <= ${value}` };
}

export function instanceDocument({ values, pooled, nested, variable, ...fields }: Instance): object {
  const { order } = values;
  if (order !== undefined) {
    const rule = order.split("").map((name) => ({ name, action: Number(values[`rule.${name}`]) }));
    return { kind: "Native", ...fields, exclusive: true, spec: { subtrees: [{ path: LIST_PATH, value: { rule } }] } };
  }
  return {
    kind: "service",
    definition: "outer",
    ...fields,
    parameters: { ...values, pooled: pooled === true, nested: nested === true, variable: variable === true },
  };
}
