import { createHash } from "node:crypto";
import type { Schema, SchemaModule } from "../../model/schema.ts";
import { type YangSource, readModuleHeader } from "../../model/yang/compile-yang.ts";
import { type RpcError, protocolError } from "../rpc-error.ts";

/** A module or submodule text that can be fetched by name and revision (RFC 6022, section 3.1). */
export interface ModuleText {
  readonly name: string;
  readonly revision: string | undefined;
  readonly namespace: string;
  readonly text: string;
}

/** What the device was started with, as it announces it. */
export interface ModuleLibrary {
  readonly modules: readonly SchemaModule[];
  readonly texts: readonly ModuleText[];
  /** By main module: the submodules that belong to it. */
  readonly submodules: ReadonlyMap<string, readonly ModuleText[]>;
  /** The same exactly for equal module sets (RFC 7895, `module-set-id`). */
  readonly setId: string;
}

/** Lists the modules of the schema, and implemented modules that did not compile: a real device advertises those too. */
export function moduleLibrary(
  sources: readonly YangSource[],
  schema: Schema,
  implement: readonly string[] | undefined,
): ModuleLibrary {
  const headers = new Map(
    sources.flatMap((source) => {
      const header = readModuleHeader(source);
      return header === undefined
        ? []
        : [[`${header.name}@${header.revision ?? ""}`, { ...header, text: source.text }] as const];
    }),
  );
  const modules = [...schema.modules.values()];
  for (const { name, revision, namespace } of headers.values()) {
    if (namespace === undefined || schema.modules.has(name) || implement?.includes(name) === false) continue;
    modules.push({
      name,
      revision,
      namespace,
      prefix: name,
      yangVersion: "1",
      importOnly: false,
      features: [],
      deviatedBy: [],
      extensions: [],
    });
  }
  const namespaces = new Map(modules.map((module) => [module.name, module.namespace]));
  const submodules = new Map<string, ModuleText[]>();
  const texts: ModuleText[] = [];
  for (const { name, revision, belongsTo, text } of headers.values()) {
    const namespace = namespaces.get(belongsTo ?? name);
    if (namespace === undefined) continue;
    const entry = { name, revision, namespace, text };
    texts.push(entry);
    if (belongsTo !== undefined) submodules.set(belongsTo, [...(submodules.get(belongsTo) ?? []), entry]);
  }
  const identity = modules.map(({ name, revision, features, deviatedBy }) => [
    name,
    revision ?? "",
    [...features].sort(),
    [...deviatedBy].sort(),
  ]);
  const sorted = identity.map((each) => JSON.stringify(each)).sort();
  return {
    modules,
    texts,
    submodules,
    setId: createHash("sha256").update(sorted.join("\n")).digest("hex").slice(0, 32),
  };
}

export type FoundText =
  { readonly kind: "ok"; readonly text: string } | { readonly kind: "error"; readonly error: RpcError };

/** The text for a get-schema; without a version the one there is, and an error where there are several (RFC 6022, section 3.1). */
export function findModuleText(library: ModuleLibrary, identifier: string, version: string | undefined): FoundText {
  const wanted = version === undefined || version === "" ? undefined : version;
  const found = library.texts.filter(
    (each) => each.name === identifier && (wanted === undefined || each.revision === wanted),
  );
  const [first, second] = found;
  if (first === undefined) {
    return {
      kind: "error",
      error: protocolError(
        "invalid-value",
        `there is no schema ${identifier}${wanted === undefined ? "" : ` of ${wanted}`}`,
      ),
    };
  }
  if (second !== undefined) {
    const message = `there are several schemas ${identifier}`;
    return { kind: "error", error: protocolError("operation-failed", message, { appTag: "data-not-unique" }) };
  }
  return { kind: "ok", text: first.text };
}
