/** A service's nodes, grouped where they differ only in list keys and devices. */
import type { GraphQuery } from "../../../contract/api/services/requests.ts";
import type { ServiceNode, ServiceNodeGroup } from "../../../contract/api/services/views.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { grouped } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { localName } from "../../../model/path.ts";
import { keyWord, keyWords, pathWords } from "../../../plan/review/path-words.ts";
import { notFound } from "../../base/request-error.ts";
import { type Step, pathSegments, stepOf } from "../../../model/paths/path-text.ts";

function byGroup(nodes: readonly ServiceNode[]): ReadonlyMap<string, readonly ServiceNode[]> {
  const groups = grouped(nodes, ({ path, relation, absent, exclusive, chain, sharedWith }) =>
    JSON.stringify([stepsOf(path).map(({ name }) => name), relation, absent, exclusive, chain, sharedWith.length > 0]),
  );
  return new Map([...groups].map(([key, members]) => [digestOf(key).slice(0, 16), members]));
}

/** Shared nodes are grouped apart from the others, and come first. */
export function nodeGroups(nodes: readonly ServiceNode[]): readonly ServiceNodeGroup[] {
  const groups = [...byGroup(nodes)].flatMap(([group, members]): readonly ServiceNodeGroup[] => {
    const [first] = members;
    if (first === undefined) return [];
    const { relation, absent, exclusive, chain } = first;
    const paths = [...new Set(members.map(({ path }) => path))];
    const uses = members.flatMap(({ sharedWith, devices }) =>
      sharedWith.map((use) => ({ use, count: devices.length })),
    );
    const sharedWith = [...grouped(uses, ({ use }) => JSON.stringify(use)).values()].flatMap((equal) =>
      equal.slice(0, 1).map(({ use }) => ({ ...use, nodes: sum(equal.map(({ count }) => count)) })),
    );
    return [
      {
        ...{ group, label: labelOf(paths), relation, absent, exclusive, chain },
        path: paths.length === 1 ? first.path : undefined,
        paths: paths.length,
        nodes: sum(members.map(({ devices }) => devices.length)),
        devices: sortNaturally(new Set(members.flatMap(({ devices }) => devices)), String),
        sharedWith: sortNaturally(sharedWith, ({ service }) => service),
      },
    ];
  });
  const isAlone = ({ sharedWith }: ServiceNodeGroup): number => Number(sharedWith.length === 0);
  return sortNaturally(groups, ({ label }) => label).sort((a, b) => isAlone(a) - isAlone(b));
}

export function selectNodes(nodes: readonly ServiceNode[], { group, find }: GraphQuery): readonly ServiceNode[] {
  const members = group === undefined ? nodes : byGroup(nodes).get(group);
  if (members === undefined)
    throw notFound("unknown-group", "the service has no such group of nodes; list its groups again");
  const wanted = find.toLowerCase();
  const has = (text: string): boolean => text.toLowerCase().includes(wanted);
  const found =
    find === "" ? members : members.filter(({ path, devices }) => has(pathWords(path)) || devices.some(has));
  return group === undefined ? found : sortNaturally(found, ({ path }) => path);
}

function stepsOf(path: string): readonly Step[] {
  return pathSegments(path).map(stepOf);
}

/** As `pathWords`, with `*` for each key that varies. A key that is an asterisk is quoted. */
function labelOf(paths: readonly string[]): string {
  const all = paths.map(stepsOf);
  const words = (all[0] ?? []).flatMap(({ name, keys }, step) => [
    localName(name),
    ...keyWords(keys, (value, key) => {
      const isCommon = all.every((each) => each[step]?.keys.some((other) => other[0] === key && other[1] === value));
      return isCommon ? keyWord(value) : "*";
    }),
  ]);
  return words.join(" ");
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}
