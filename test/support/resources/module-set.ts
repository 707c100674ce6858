/** Published modules, compiled by Tenure and loaded by yanglint. */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Schema } from "../../../model/schema.ts";
import { schemaLoader } from "../../../runtime/schema/schema-loader.ts";
import { readModules } from "../../../simulator/simulator-config.ts";
import { absentFeatures } from "../../../client/cli/offline/profile-file.ts";
import { cliModel } from "../cli/dialects.ts";
import { valueOf } from "../results.ts";

export interface ModuleSet {
  readonly paths: readonly string[];
  /** The modules to implement. */
  readonly implement: RegExp;
  /** A CLI profile, whose dialect is the only module. */
  readonly profile?: string;
}

export const RESOURCE_MODULES = {
  openconfig:
    /^(?:iana-if-type|openconfig-(?:interfaces|if-(?:ip|ethernet|aggregate)|vlan|network-instance|routing-policy|bgp-policy|acl|lacp|lldp|system|system-logging|(?:aaa-|ospf-|isis-|packet-match-|bgp-|policy-|network-instance-|vlan-)?types))$/u,
  iosxe:
    /^Cisco-IOS-XE-(?:native|features|bgp|vlan|ntp|switch|cdp|vtp|acl|route-map|ospf|isis|ethernet|lldp|snmp|bgp-oper|interfaces-oper)$/u,
  srlinux: /^srl_nokia-(?!tools)/u,
  junos:
    /conf-(?:root|interfaces|system|vlans|protocols|routing-options|routing-instances|policy-options|firewall|snmp|chassis|switch-options)$/u,
  ietf: /^(?:iana-if-type|ietf-(?:interfaces|ip|system|syslog|network-instance|ntp|access-control-list|routing|ipv[46]-unicast-routing|rib-extension|routing-policy|ospf))$/u,
} as const;

const moduleName = ({ name }: YangSource): string => name.replace(/(?:@.*)?\.yang$/u, "");

/** Of several revisions, the newest. */
async function readSet({ paths, implement }: ModuleSet): Promise<Record<"sources" | "implemented", YangSource[]>> {
  const sources = [...new Map((await readModules(paths)).map((each) => [moduleName(each), each])).values()];
  return {
    sources,
    implemented: sources.filter((each) => implement.test(moduleName(each)) && !/^\s*belongs-to /mu.test(each.text)),
  };
}

export async function compileSet(set: ModuleSet): Promise<Schema> {
  if (set.profile !== undefined) return (await cliModel(set.profile)).schema;
  const { sources, implemented } = await readSet(set);
  const implement = implemented.map((each) => ({ name: moduleName(each) }));
  const features = { allExcept: new Map(), absent: await absentFeatures(undefined) };
  const key = createHash("sha256")
    .update(JSON.stringify([sources, implement, features.absent]))
    .digest("hex");
  return valueOf(await schemaLoader.load(key, () => ({ sources, options: { implement, features } })));
}

/** yanglint's errors about the configuration, or about the modules if it cannot load them. Empty if it accepts both. */
export async function yanglintErrors(set: ModuleSet, xml: string, type: "config" | "getconfig"): Promise<string> {
  const { sources, implemented } = await readSet(set);
  const cwd = mkdtempSync(join(tmpdir(), "yanglint-"));
  try {
    for (const { name, text } of [...sources, { name: "data.xml", text: xml }])
      writeFileSync(join(cwd, name), name.startsWith("openconfig") ? withoutAnchors(text) : text);
    const hasFeatures = sources.some(({ name }) => name === "srl_nokia-features.yang");
    const features = hasFeatures ? (await compileSet(set)).modules.get("srl_nokia-features")!.features : [];
    // Features must be enabled before a module that uses them is loaded.
    implemented.sort((a, b) => Number(b.name.includes("features")) - Number(a.name.includes("features")));
    const enabled = implemented
      .map(moduleName)
      .map((name) => `-F${name}:${name === "srl_nokia-features" ? features.join(",") : "*"}`);
    const options = ["-ii", "-t", type, ...(features.length > 0 ? enabled : [])];
    const { status, stderr } = spawnSync("yanglint", [...options, ...implemented.map(({ name }) => name), "data.xml"], {
      cwd,
      encoding: "utf8",
      maxBuffer: 2 ** 28,
    });
    return status === 0
      ? ""
      : [`exit ${String(status)}`, ...stderr.split("\n").filter((line) => /err|\[E\]/u.test(line))].join("\n");
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

/** Old OpenConfig modules have POSIX patterns, whose anchors yanglint would match as characters. */
function withoutAnchors(text: string): string {
  return text.replaceAll(/(pattern\s+(?:\/\/.*\s+)*['"])\^/gu, "$1").replaceAll(/\$(['"]\s*;)/gu, "$1");
}
