/** Reads the subtrees of a Native document again, for one whose paths are not those that discovery would choose. */
import { pathsAndAncestors } from "../../../model/path.ts";
import { ConfigNode } from "../../../resources/mapping/config-node.ts";
import { newMapping } from "../../../resources/mapping/mapping.ts";
import { locate, nativeSubtree } from "../../../resources/mapping/native-subtrees.ts";
import { escapedSpec } from "../../discovery/resource-candidates.ts";
import { schemaFinder } from "../../discovery/schema-finder.ts";
import type { DiscoveryTarget } from "../../discovery/trials.ts";
import { withheldFinder } from "../../discovery/withheld-nodes.ts";
import { SubmissionView } from "../../resources/desired-view.ts";
import { type Data, type DataMap, isList, member, textMember } from "../data/document-data.ts";

/** With the present values of the service's own nodes. An exclusive document gets all nodes. Undefined if none is left. */
export function rereadNative(stored: DataMap, service: string, target: DiscoveryTarget): DataMap | undefined {
  const { schema, desired, isSecret } = target;
  const own = pathsAndAncestors(desired.links.flatMap((link) => (link.service === service ? link.path : [])));
  const withheld = withheldFinder(target, schemaFinder(schema));
  const isExclusive = member(stored, "exclusive") === true;
  const isOmitted = (path: string): boolean => !own.has(path) && (!isExclusive || withheld(path) !== undefined);
  const root = configRoot(target);
  const reread = (subtree: Data): readonly Data[] => {
    const { node, member: entry } = locateSubtree(root, subtree);
    if (node === undefined) return [subtree];
    if (entry !== undefined) return node.member(entry).exists() ? [subtree] : [];
    const read = nativeSubtree(node, { schema, isSecret, isOmitted });
    return read === undefined ? [] : [{ ...(escapedSpec(read) as DataMap), path: textMember(subtree, "path") }];
  };
  const subtrees = subtreesOf(stored).flatMap(reread);
  return subtrees.length === 0 ? undefined : { ...stored, spec: { subtrees } };
}

export function configRoot({ schema, desired }: DiscoveryTarget): ConfigNode {
  return new ConfigNode(newMapping({ schema, desired: new SubmissionView(schema, desired) }, true));
}

/** Finds nothing for a path with an expression. */
export function locateSubtree(root: ConfigNode, subtree: Data): ReturnType<typeof locate> {
  const path = textMember(subtree, "path");
  return path.includes("${") ? {} : locate(root, path, "");
}

/** Empty for a document of another kind. */
export function subtreesOf(document: DataMap): readonly Data[] {
  const written = member(member(document, "spec"), "subtrees");
  return isList(written) ? written : [];
}
