import { childrenNamed, parseShortPath } from "../../codec/path/short-path.ts";
import { type InstancePath, formatInstancePath, formatSegment, isInSubtree } from "../../model/path.ts";
import { type PathResult, pathOk, readProblem } from "../../model/paths/path-diagnostic.ts";
import type { ResolvedPath } from "../../model/paths/resolve-path.ts";
import type { Schema } from "../../model/schema.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { takenPath } from "../dialects/taken-paths.ts";
import { storedPath } from "../dialects/text-paths.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";

/** A short path on one device. If several models have it, the one that holds the device's configuration is meant. */
export function parseDevicePath(
  schema: Schema,
  desired: DesiredDevice | undefined,
  text: string,
  lines: "stored" | "as-written" = "stored",
): PathResult<ResolvedPath> {
  const parsed = parseShortPath(schema, text, { hasData: (root) => hasData(desired, root) });
  return parsed.kind === "ok" && lines === "stored" ? pathOk(storedNode(schema, desired, parsed.value)) : parsed;
}

/** The node that holds a CLI line which the path names by its text or earlier pattern. Other paths stay. */
export function storedNode(schema: Schema, desired: DesiredDevice | undefined, given: ResolvedPath): ResolvedPath {
  const text = formatInstancePath(given.path);
  const taken = desired && takenPath(schema, desired, given.path);
  const stored = taken ?? storedPath({ schema, item: (path) => desired?.items.get(path) }, text);
  const parsed = stored === text ? undefined : parseInstancePath(schema, stored);
  return parsed?.kind === "ok" ? parsed.value : given;
}

/** Also refuses a short path that fits only an unused model, while a model with the same top-level name is in use. */
export function parseEditedPath(
  schema: Schema,
  desired: DesiredDevice | undefined,
  text: string,
): PathResult<ResolvedPath> {
  const parsed = parseDevicePath(schema, desired, text, "as-written");
  if (parsed.kind === "error") return parsed;
  const { path } = parsed.value;
  const [root] = path;
  if (root === undefined || /[\w.:-]+/u.exec(text)?.[0] !== root.name) return parsed;
  const used = childrenNamed(schema, undefined, { qualifier: undefined, name: root.name }).find(
    ({ id, module }) => module !== root.module && hasData(desired, `/${id}`),
  );
  if (used === undefined || hasData(desired, `/${root.module}:${root.name}`)) return parsed;
  const likely = inConfigContainer(schema, path, used.module);
  if (likely === undefined && path.every(({ kind }) => kind !== "entry")) return parsed;
  return readProblem(text, 0, {
    code: "path-unused-model",
    message: `the path is in ${root.module}, but the device's configuration is in ${used.module}`,
    expected: likely ?? `a path below /${used.id}`,
    remedy: `to use ${root.module} anyway, write ${formatInstancePath(path)}`,
  });
}

/** The same leaf in a module that follows OpenConfig's style. */
function inConfigContainer(schema: Schema, path: InstancePath, module: string): string | undefined {
  const steps = path.map((segment) => formatSegment(segment, segment.module));
  steps.splice(-1, 0, "config");
  const parsed = parseShortPath(schema, `/${module}:${steps.join("/")}`);
  return parsed.kind === "ok" ? formatInstancePath(parsed.value.path) : undefined;
}

function hasData(desired: DesiredDevice | undefined, root: string): boolean {
  return [...(desired?.items.keys() ?? [])].some((path) => isInSubtree(path, root));
}
