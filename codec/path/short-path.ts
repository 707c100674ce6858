/**
 * The parser for paths that users type, in any notation that Tenure prints. With slashes, module names, quotes around
 * keys and the first slash are optional.
 */
import { failure } from "../../model/diagnostic.ts";
import { formatInstancePath } from "../../model/path.ts";
import { type PathDiagnostic, type PathResult, pathOk } from "../../model/paths/path-diagnostic.ts";
import { type ResolveOptions, type ResolvedPath, resolvePath } from "../../model/paths/resolve-path.ts";
import { type SpelledSegment, scanPath } from "../../model/paths/spelled-path.ts";
import { type DataSchemaNode, type Schema, childSchemas, isParentSchema } from "../../model/schema.ts";
import { parseGnmiPath } from "./gnmi-path-text.ts";
import { readGnmiPath } from "./gnmi-path.ts";
import { parseAnyInstanceIdentifier } from "./instance-identifier.ts";
import { keyReader } from "./key-text.ts";
import { parseRestconfPath } from "./restconf-path.ts";
import { type Spelling, isWordPath, wordSpellings } from "./word-path.ts";

export interface ShortPathOptions {
  /** Whether the device has data below a top-level node. Decides between models that both have the path. */
  readonly hasData?: (root: string) => boolean;
  /** `pattern` lets every list omit keys. */
  readonly whole?: "take" | "pattern";
  /** For templates, which need the notation with brackets. Default: canonical. */
  readonly keys?: "as-written";
}

/** A full instance path keeps its meaning. A list without a predicate is accepted at the end. */
export function parseShortPath(schema: Schema, text: string, options: ShortPathOptions = {}): PathResult<ResolvedPath> {
  const meanings = pathMeanings(schema, text, options);
  if (meanings.kind === "error") return meanings;
  const [only, second] = meanings.value;
  return only !== undefined && second === undefined ? pathOk(only) : failure([ambiguity(text, meanings.value)]);
}

export function ambiguity(text: string, meanings: readonly ResolvedPath[]): PathDiagnostic {
  const depths = new Set(meanings.map(({ path }) => path.length));
  return {
    severity: "error",
    code: "path-ambiguous-node",
    message: depths.size > 1 ? "a word of the path may be a key or a node name" : "the path exists in several modules",
    expected: meanings.map(({ path }) => formatInstancePath(path)).join(" or "),
    places: [{ kind: "instance", path: text }],
    offset: 0,
  };
}

/** At least one. If some are in models with data, only those. */
export function pathMeanings(
  schema: Schema,
  given: string,
  { hasData, keys, whole = "take" }: ShortPathOptions,
): PathResult<readonly ResolvedPath[]> {
  const trimmed = given.trim();
  const isWords = keys !== "as-written" && isWordPath(trimmed);
  const text = isWords ? trimmed : withSlashes(trimmed);
  const options: ResolveOptions = {
    moduleOf: (name) => name,
    unqualified: "only-candidate",
    whole,
    ...(keys === "as-written" ? {} : { read: keyReader(schema, { kind: "modules-or-alone" }) }),
  };
  const isUsed = (module: string | undefined, name = ""): boolean =>
    module !== undefined && hasData?.(`/${module}:${name}`) === true;
  // Of equally good errors, the one about the device's own model is reported.
  const rank = (each: Spelling): number =>
    each.kind === "ok" && isUsed(each.value[0]?.qualifier, each.value[0]?.name) ? 0 : 1;
  const results = [...(isWords ? wordSpellings(schema, text, whole) : slashSpellings(schema, text))]
    .sort((a, b) => rank(a) - rank(b))
    .map((each) => (each.kind === "ok" ? resolvePath(schema, { text, segments: each.value }, options) : each));
  const found = results.flatMap((each) => (each.kind === "ok" ? [each.value] : []));
  const used = found.length > 1 ? found.filter(({ path: [root] }) => isUsed(root?.module, root?.name)) : [];
  if (found.length > 0) return pathOk(used.length > 0 ? used : found);
  const other = isWords || keys === "as-written" ? undefined : protocolPath(schema, trimmed);
  if (other?.kind === "ok") return pathOk([other.value]);
  return [...results, other]
    .filter((each) => each?.kind === "error")
    .reduce((a, b) => (errorOffset(b) > errorOffset(a) ? b : a));
}

/** Adds the first slash and drops a last one. */
export function withSlashes(text: string): string {
  return text.replace(/^(?=[A-Za-z_])/u, "/").replace(/(?<=[^/])\/$/u, "");
}

function slashSpellings(schema: Schema, text: string): readonly Spelling[] {
  const spelled = scanPath(text, "short");
  return spelled.kind === "error" ? [spelled] : qualified(schema, undefined, spelled.value.segments).map(pathOk);
}

/** The notations of requests and of `tenure path`: RESTCONF, gNMI with an origin, and XPath with prefixes. */
function protocolPath(schema: Schema, text: string): PathResult<ResolvedPath> | undefined {
  if (/^[^[]*(?:=|\/restconf\/(?:data|ds)\/.)/u.test(text)) return parseRestconfPath(schema, text);
  if (/^\/[\w.-]+:/u.test(text)) return parseAnyInstanceIdentifier(schema, text);
  if (!/^[\w.-]+:\/./u.test(text)) return undefined;
  const path = parseGnmiPath(text);
  return path.kind === "error" ? path : readGnmiPath(schema, path.value);
}

/** The children that a name can mean. Without a module, the parent's own module wins (RFC 7951 section 4). */
export function childrenNamed(
  schema: Schema,
  parent: DataSchemaNode | undefined,
  { qualifier, name }: Pick<SpelledSegment, "qualifier" | "name">,
): readonly DataSchemaNode[] {
  if (parent !== undefined && !isParentSchema(parent)) return [];
  const children = childSchemas(schema, parent);
  const exact = children.get(`${qualifier ?? parent?.module ?? ""}:${name}`);
  if (exact !== undefined) return [exact];
  return qualifier === undefined ? [...children.values()].filter((child) => child.name === name) : [];
}

/** Every way to add module names; at least one. Unknown names stay as they are, for the resolver to report. */
function qualified(
  schema: Schema,
  parent: DataSchemaNode | undefined,
  segments: readonly SpelledSegment[],
): readonly (readonly SpelledSegment[])[] {
  const [first, ...rest] = segments;
  if (first === undefined) return [[]];
  const nodes = childrenNamed(schema, parent, first);
  if (nodes.length === 0) return [segments];
  return nodes.flatMap((node) =>
    qualified(schema, node, rest).map((below) => [{ ...first, qualifier: node.module }, ...below]),
  );
}

function errorOffset(result: PathResult<ResolvedPath>): number {
  return result.kind === "error" ? (result.diagnostics[0]?.offset ?? 0) : 0;
}
