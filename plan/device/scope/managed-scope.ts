/** The part of a schema that a profile manages, and the reader options that follow from it. */
import { setAsideModules } from "../../../model/absence.ts";
import type { DefaultsMode, ReadDataOptions } from "../../../codec/data-reading.ts";
import type { ReadScope } from "../../../codec/data-scope.ts";
import type { DataSchemaNode, Schema } from "../../../model/schema.ts";
import { type ReadWarning, UNMANAGED_REASONS } from "../../../model/unmanaged.ts";
import { matchesWildcard } from "../../../model/wildcard.ts";
import { type DeviceProfile, isSecretLeaf } from "../device-profile.ts";
import type { ReadRules } from "../profile/read-rules.ts";
import { namesText } from "../../text/value-text.ts";

function moduleTest({ managedModules = ["*"], unmanagedModules = [] }: ReadRules): (module: string) => boolean {
  const matches = (patterns: readonly string[], module: string): boolean =>
    patterns.some((each) => matchesWildcard(each, module));
  return (module) => matches(managedModules, module) && !matches(unmanagedModules, module);
}

/** The top-level configuration nodes of the profile's model family. */
export function managedRoots(schema: Schema, rules: ReadRules): readonly DataSchemaNode[] {
  const isManaged = moduleTest(rules);
  return [...schema.roots.values()].filter((root) => root.config && isManaged(root.module));
}

/** The modules with top-level configuration nodes outside the model family, sorted. */
export function excludedModules(schema: Schema, rules: ReadRules): readonly string[] {
  const isManaged = moduleTest(rules);
  const roots = [...schema.roots.values()].filter((root) => root.config && !isManaged(root.module));
  return [...new Set(roots.map(({ module }) => module))].sort();
}

/** A read of `managedRoots` does not return the top-level data of modules that did not compile. */
export function unreadModules(schema: Schema, rules: ReadRules): readonly ReadWarning[] {
  const names = setAsideModules(schema)
    .map(({ name }) => name)
    .filter(moduleTest(rules));
  if (names.length === 0) return [];
  return [
    {
      code: "module-set-aside",
      path: "/",
      count: 1,
      message: `unusable modules were not read: ${namesText(names, 3)}; see tenure device show`,
    },
  ];
}

/** Tests whether a schema node is unmanaged whatever the device returns. */
export function exclusionsOf(profile: DeviceProfile): ReadScope["exclusionOf"] {
  const isManaged = moduleTest(profile);
  const exclusion: ReadScope["exclusionOf"] = (node) => {
    if (node.parent === undefined && !isManaged(node.module)) {
      return { reason: "other-model", message: "outside the model family of the profile (managedModules)" };
    }
    if (node.kind !== "list") return undefined;
    const key = node.keys.find((each) => isSecretLeaf(profile, each));
    return key && { reason: "secret-key", message: `the list key ${key.name} is a secret` };
  };
  const known = new Map<DataSchemaNode, ReturnType<typeof exclusion>>();
  return (node) => {
    if (node.parent !== undefined && node.kind !== "list") return undefined;
    if (!known.has(node)) known.set(node, exclusion(node));
    return known.get(node);
  };
}

/** Options for the XML and JSON readers when the data comes from a device. */
export function deviceReadOptions(profile: DeviceProfile, defaultsMode: DefaultsMode): ReadDataOptions {
  const tolerated = new Set(UNMANAGED_REASONS);
  if (profile.unknownNodes === "error") tolerated.delete("unknown-node");
  if (profile.invalidValues === "error") {
    tolerated.delete("invalid-value");
    tolerated.delete("duplicate");
  }
  return {
    unknown: "error",
    nodes: "config",
    defaultsMode,
    encoding: profile,
    scope: {
      tolerated,
      exclusionOf: exclusionsOf(profile),
      isSecret: (node, text) => isSecretLeaf(profile, node, text),
    },
  };
}
