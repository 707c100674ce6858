/** The model of the devices under test and the two changes that are applied to them. */
import type { Cell } from "./cell.ts";

const MODULE = `module lab {
  yang-version 1.1; namespace "urn:tenure:test:lab"; prefix lab;
  revision 2026-01-01;
  container link {
    leaf description { type string; }
    leaf mtu { type uint16; }
    choice addressing { leaf dhcp { type boolean; } leaf address { type string; } }
    list rule { key name; ordered-by user; leaf name { type string; } leaf action { type string; } }
    list peer { key id; leaf id { type string; } leaf as { type uint32; } leaf remark { type string; } }
    leaf-list dns { type string; }
  }
  container notes { leaf contact { type string; } }
}`;

export const MODULES = [{ name: "lab.yang", text: MODULE }];

export const MTU = "/lab:link/mtu";

export function linkXml(content: string, attributes: string = ""): string {
  return `<link xmlns="urn:tenure:test:lab"${attributes}>${content}</link>`;
}

/** An edit by another user, outside the planned change. */
export function contactXml(contact: string): string {
  return `<notes xmlns="urn:tenure:test:lab"><contact>${contact}</contact></notes>`;
}

export interface Change {
  readonly before: string;
  readonly after: string;
  /** Matches `set PATH VALUE` or `delete PATH` for the planned operations and their inverse, and nothing else. */
  readonly allowed: RegExp;
}

/** Planned from a service, so desired state changes with it. */
export const LEAF_CHANGE: Change = {
  before: "<mtu>1400</mtu>",
  after: "<description>uplink</description><mtu>9000</mtu>",
  allowed: /^(set mtu (9000|1400)|set description uplink|delete description)$/u,
};

export function leafService(name: string, targets: readonly string[]): string {
  const rules = [
    { path: MTU, value: 9000 },
    { path: "/lab:link/description", value: "uplink" },
  ];
  const documents = [
    { kind: "definition", name, version: "1", rules },
    { kind: "service", name, definition: name, targets },
  ];
  return documents.map((document) => JSON.stringify(document)).join("\n---\n");
}

const rule = (name: string): string => `<rule><name>${name}</name><action>permit</action></rule>`;

/** Planned from drift: switches the case of a choice and moves a list entry. */
export const STRUCTURE_CHANGE: Change = {
  before: `<dhcp>true</dhcp>${rule("a")}${rule("b")}`,
  after: `<address>192.0.2.1</address>${rule("b")}${rule("a")}`,
  allowed:
    /^(delete (dhcp|address)|set (dhcp true|address 192\.0\.2\.1|rule\[name='[ab]'\](\/action permit|\/name [ab])?))$/u,
};

const peer = (remark: string): string =>
  `<mtu>1400</mtu><peer><id>a</id><as>65001</as><remark>${remark}</remark></peer>`;

/** Planned from drift: one leaf of a list entry. Restoring its sibling counts as the inverse. */
export const ENTRY_CHANGE: Change = {
  before: peer("old"),
  after: peer("new"),
  allowed: /^set peer\[id='a'\](\/(id a|remark (old|new)|as 65001))?$/u,
};

/** Planned from drift: one more value of a leaf-list, which gNMI replaces as a whole. Deleting a misplaced value counts as the inverse. */
export const LEAF_LIST_CHANGE: Change = {
  before: "<dns>one</dns>",
  after: "<dns>one</dns><dns>two</dns>",
  allowed: /^(set dns\[\.='(one|two)'\] \w+|delete dns\[\.='(one|two|misplaced)'\])$/u,
};

const REPLACE = ' xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0" nc:operation="replace"';

export interface PlanRequest {
  /** The devices' configuration at the import, and the out-of-band edit after it. */
  readonly imported: string;
  readonly drift: string;
  readonly route: "/services" | "/plans";
  readonly body: object;
}

/** How to get the plan of a cell. The first device is the subject. */
export function planRequest(name: string, { policy, scenario }: Cell, devices: readonly string[]): PlanRequest {
  const { change } = scenario;
  const checks = scenario.checks?.map((check) => ({ ...check, devices: devices.slice(0, 1) }));
  if (change === undefined) {
    const files = [{ name: "services.yaml", text: leafService(name, devices) }];
    const body = { mode: "plan", files, policy, checks };
    return { imported: linkXml(LEAF_CHANGE.before), drift: "", route: "/services", body };
  }
  const body = { devices, direction: "enforce", policy, checks };
  return { imported: linkXml(change.after), drift: linkXml(change.before, REPLACE), route: "/plans", body };
}

/** As `name=value`. */
export function leafsOf(xml: string): string[] {
  return [...xml.matchAll(/<(\w+)>([^<]*)<\/\1>/gu)].map(([, name, value]) => `${name}=${value}`);
}

/** A comparable form of a configuration: its leafs and the order of its rules. It uses none of the product's code. */
export function contentOf(xml: string): string {
  const leafs = leafsOf(xml);
  const isRule = (leaf: string): boolean => leaf.startsWith("name=");
  return [...leafs.filter((leaf) => !isRule(leaf)).sort(), ...leafs.filter(isRule)].join(" ");
}

/** The part that plans write. */
export function linkOf(xml: string): string {
  return /<link.*<\/link>/su.exec(xml)?.[0] ?? "";
}

export function linkIs(xml: string, content: string): boolean {
  return contentOf(linkOf(xml)) === contentOf(content);
}
