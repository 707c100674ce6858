import { parseShortPath } from "../../codec/path/short-path.ts";
import { isInSubtree } from "../../model/path.ts";
import type { PathResult } from "../../model/paths/path-diagnostic.ts";
import type { ResolvedPath } from "../../model/paths/resolve-path.ts";
import type { Schema } from "../../model/schema.ts";
import type { DesiredDevice } from "../desired-state.ts";

/** A short path on one device. If several models have it, the one that holds the device's configuration is meant. */
export function parseDevicePath(
  schema: Schema,
  desired: DesiredDevice | undefined,
  text: string,
): PathResult<ResolvedPath> {
  const hasData = (root: string): boolean => [...(desired?.items.keys() ?? [])].some((path) => isInSubtree(path, root));
  return parseShortPath(schema, text, { hasData });
}
