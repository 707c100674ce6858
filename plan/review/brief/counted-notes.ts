/** Notes about many nodes, counted by object. */
import { type Group, groupBy } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { counted } from "../../text/value-text.ts";
import type { NodeFact, SharedNote } from "../notes.ts";
import { objectSteps } from "../path-words.ts";

/** A topic gets at most this many lines, and a line this many names. */
const MAX_LISTED = 3;
const MAX_NAMES_LENGTH = 60;

type NodeNote = SharedNote & { readonly node: NodeFact };

export function countedNotes(notes: readonly SharedNote[]): readonly SharedNote[] {
  return groupBy(notes, ({ node, text }) => node?.topic ?? text).flatMap((group) => {
    if (group.length <= MAX_LISTED) return group;
    const all = group.filter((each): each is NodeNote => each.node !== undefined);
    const subjects = groupBy(all, ({ node }) => node.subject ?? "");
    if (subjects.length > MAX_LISTED) return countedNote(group[0].node?.topic ?? "", all);
    return subjects.map(subjectNote);
  });
}

function subjectNote(notes: Group<NodeNote>): SharedNote {
  const { subject, topic } = notes[0].node;
  return notes.length === 1 ? notes[0] : countedNote(subject ?? topic, notes);
}

function countedNote(label: string, notes: readonly NodeNote[]): SharedNote {
  const nodes = notes.flatMap(({ names, node: { path } }) => names.map((device) => ({ device, path })));
  return { names: [...new Set(nodes.map(({ device }) => device))], text: `${label}: ${objectsText(nodes)}` };
}

/** `8 nodes in 4 objects (interface eth0, interface eth1)`. Each device's nodes and objects count. */
export function objectsText(nodes: readonly { readonly device: string; readonly path: string }[]): string {
  const paths = groupBy(nodes, ({ path }) => path).map((same) => ({
    object: objectSteps(same[0].path).join(" "),
    devices: [...new Set(same.map(({ device }) => device))],
  }));
  const objects = groupBy(paths, ({ object }) => object);
  const nodeCount = paths.reduce((sum, { devices }) => sum + devices.length, 0);
  const objectCount = objects.reduce((sum, same) => sum + new Set(same.flatMap(({ devices }) => devices)).size, 0);
  const names = sortNaturally(objects, ([{ object }]) => object).map(([{ object }]) => object);
  const shown = names.slice(0, MAX_LISTED).join().length > MAX_NAMES_LENGTH ? 1 : MAX_LISTED;
  const examples = [...names.slice(0, shown), ...(names.length > shown ? ["..."] : [])];
  return `${counted(nodeCount, "node")} in ${counted(objectCount, "object")} (${examples.join(", ")})`;
}
