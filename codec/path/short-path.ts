/** Paths as users type them: module names, quotes around keys and the first slash are optional. */
import { formatInstancePath } from "../../model/path.ts";
import { type PathResult, pathOk, readProblem } from "../../model/paths/path-diagnostic.ts";
import { type ResolveOptions, type ResolvedPath, resolvePath } from "../../model/paths/resolve-path.ts";
import { type SpelledSegment, scanPath } from "../../model/paths/spelled-path.ts";
import { type DataSchemaNode, type Schema, childSchemas, isParentSchema } from "../../model/schema.ts";
import { keyReader } from "./key-text.ts";

export interface ShortPathOptions {
  /** Whether the device has data below a top-level node. Decides between models that both have the path. */
  readonly hasData?: (root: string) => boolean;
  /** `pattern` lets every list omit keys. */
  readonly whole?: "take" | "pattern";
  /** Default: canonical. */
  readonly keys?: "as-written";
}

/** A full instance path keeps its meaning. A list without a predicate is accepted at the end. */
export function parseShortPath(
  schema: Schema,
  given: string,
  { hasData, keys, whole = "take" }: ShortPathOptions = {},
): PathResult<ResolvedPath> {
  const text = given.replace(/^(?=[A-Za-z_])/u, "/").replace(/(?<=[^/])\/$/u, "");
  const spelled = scanPath(text, "short");
  if (spelled.kind === "error") return spelled;
  const options: ResolveOptions = {
    moduleOf: (name) => name,
    unqualified: "only-candidate",
    whole,
    ...(keys === "as-written" ? {} : { read: keyReader(schema, { kind: "modules-or-alone" }) }),
  };
  const readings = qualified(schema, undefined, spelled.value.segments);
  // Of equally good errors, the one about the device's own model is reported.
  const rank = ([root]: readonly SpelledSegment[]): number =>
    root?.qualifier !== undefined && hasData?.(`/${root.qualifier}:${root.name}`) === true ? 0 : 1;
  const results = [...readings]
    .sort((a, b) => rank(a) - rank(b))
    .map((segments) => resolvePath(schema, { text, segments }, options));
  const found = results.flatMap((each) => (each.kind === "ok" ? [each.value] : []));
  if (found.length === 0) return results.reduce((a, b) => (errorOffset(b) > errorOffset(a) ? b : a));
  const used =
    found.length === 1
      ? found
      : found.filter(({ path: [root] }) => root !== undefined && hasData?.(`/${root.module}:${root.name}`) === true);
  const [only, second] = used;
  if (only !== undefined && second === undefined) return pathOk(only);
  return readProblem(text, 0, {
    code: "path-ambiguous-node",
    message: "the path exists in several modules",
    expected: found.map(({ path }) => formatInstancePath(path)).join(" or "),
  });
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
