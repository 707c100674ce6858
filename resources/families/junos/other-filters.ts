import type { Unread } from "../../family.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { inGroups } from "./reading.ts";

/** The filters, policies or prefix lists of a top-level statement that only an applied group or a logical system has. */
export function definedElsewhere(root: ConfigNode, statement: string, lists: readonly string[]): Unread[] {
  const parent = root.at(`configuration/${statement}`);
  const inherited = inGroups(root, parent)
    .flatMap((group) => lists.flatMap((list) => group.entries(list)))
    .filter(({ key }) => !key.startsWith("<") && !lists.some((list) => parent.at(list, key).exists()))
    .map((node) => ({ name: node.key, nodes: [node], reason: "a group defines it (apply-groups)" }));
  const separate = root.entries("configuration/logical-systems").flatMap((system) =>
    lists
      .flatMap((list) => system.at(statement).entries(list))
      .map((node) => ({
        name: `${node.key} (logical system ${system.key})`,
        nodes: [node],
        reason: "resources do not cover logical-systems",
      })),
  );
  return [...inherited, ...separate];
}
