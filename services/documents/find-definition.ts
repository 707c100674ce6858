/**
 * Which text of a definition an instance means. A name alone means the newest there is. A version is found where it is
 * still in use: in the submission, as the newest one stored, or under an instance that stands; what nothing stands on any
 * more is history, and comes back by being put again.
 */
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { nearNames } from "../../model/near-names.ts";
import { namesText } from "../../plan/text/value-text.ts";
import type { DefinitionState, ServiceState } from "../desired-state.ts";
import type { DefinitionDocument, InstanceDocument } from "./document-types.ts";
import { documentsOf } from "../instance-details.ts";

export type FindDefinitionDiagnosticCode = "unknown-definition";

export interface DefinitionSources {
  readonly given: readonly DefinitionDocument[];
  readonly stored: readonly DefinitionState[];
  /** Every instance that stands. */
  readonly services: readonly ServiceState[];
}

/** An instance, or an entry of `definitions` with the name of the instance that it is resolved for. */
type DefinitionReference = Pick<
  InstanceDocument,
  "definition" | "ownDefinition" | "storedDefinition" | "definitionPosition" | "versionPosition"
> & {
  readonly name: string | undefined;
};

export type FoundDefinition =
  | { readonly kind: "given"; readonly definition: DefinitionDocument }
  /** Digest of its canonical document. */
  | { readonly kind: "stored"; readonly document: string };

/**
 * The definition of an instance. Of a version that stands under instances with different texts (nobody has to give a
 * changed definition another version) the instance's own is meant. Error: `unknown-definition` at the name or the
 * version, saying which there are.
 */
export function findDefinition(instance: DefinitionReference, sources: DefinitionSources): Result<FoundDefinition> {
  if (instance.ownDefinition !== undefined) return ok({ kind: "given", definition: instance.ownDefinition });
  if (instance.storedDefinition !== undefined) return ok({ kind: "stored", document: instance.storedDefinition });
  const { name, version } = instance.definition;
  const fits = (each: { readonly name: string; readonly version: string }): boolean =>
    each.name === name && (version === undefined || each.version === version);
  const given = sources.given.find(fits);
  if (given !== undefined) return ok({ kind: "given", definition: given });
  // With another version of it in the submission, "the newest" is that one and no stored one.
  const stored = sources.stored.find(fits);
  if (stored !== undefined) return ok({ kind: "stored", document: stored.document });
  if (version === undefined) return failure([unknownName(instance, sources)]);
  const standing = sources.services.filter((service) => documentsOf(service).some(fits));
  const own = standing.find((service) => service.name === instance.name);
  const documents = new Set(
    (own === undefined ? standing : [own])
      .flatMap(documentsOf)
      .filter(fits)
      .map((each) => each.document),
  );
  const [document, another] = documents;
  if (document !== undefined && another === undefined) return ok({ kind: "stored", document });
  return failure([unknownVersion(instance, sources, another === undefined ? "none" : "several")]);
}

function unknownName(instance: DefinitionReference, { given, stored }: DefinitionSources): Diagnostic {
  const { name } = instance.definition;
  const names = [...new Set([...given, ...stored].map((each) => each.name))].sort();
  return {
    code: "unknown-definition" satisfies FindDefinitionDiagnosticCode,
    severity: "error",
    message: `there is no definition ${name}`,
    places: [{ kind: "source", position: instance.definitionPosition }],
    expected: someOf(name, names) ?? "a definition in the same submission",
    remedy: "include the definition in the same put",
  };
}

function unknownVersion(
  instance: DefinitionReference,
  { given, stored, services }: DefinitionSources,
  found: "none" | "several",
): Diagnostic {
  const { name, version = "" } = instance.definition;
  const all = [...given, ...stored, ...services.flatMap(documentsOf)];
  const versions = [...new Set(all.filter((each) => each.name === name).map((each) => each.version))].sort();
  const there = versions.length === 0 ? "the definition is unknown" : `available: ${versions.join(", ")}`;
  return {
    code: "unknown-definition" satisfies FindDefinitionDiagnosticCode,
    severity: "error",
    message:
      found === "several"
        ? `several different documents have version ${version} of definition ${name}`
        : `version ${version} of definition ${name} was not found; ${there}`,
    places: [{ kind: "source", position: instance.versionPosition }],
    ...(versions.length === 0 ? {} : { expected: versions.join(", ") }),
    remedy: `include version ${version} of definition ${name} in the same put`,
  };
}

const MAX_SHOWN = 12;

/** Names that a person may have meant; some of those there are; undefined where there is none. */
export function someOf(name: string, names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  const near = nearNames(name, names);
  if (near.length > 0) return near.join(", ");
  return namesText(names, MAX_SHOWN);
}
