/**
 * Gives each edited port a document that states nothing else.
 *
 *     its document                        the port gets                    the document
 *     targets: [sw1]                      that document
 *     targets: [sw1, sw2]                 a copy, NAME-sw1                 targets: [sw2]
 *     targets: [role=access]              a copy, NAME-sw1                 when: device != 'sw1'
 *     for: n, with name: Ethernet${n}     a copy, NAME-ethernet5-sw1       when: !(device == 'sw1' && ... in ['Ethernet5'])
 *     none                                interface-ethernet5-sw1, with only the port's name
 */
import { jsonData } from "../../codec/yaml/read-yaml.ts";
import { type Result, allOk, mapOk, ok } from "../../model/diagnostic.ts";
import { slug } from "../discovery/file-places.ts";
import { escapedSpec } from "../discovery/resource-candidates.ts";
import type { DiscoveryTarget, ProofOptions } from "../discovery/trials.ts";
import { resourcesOf } from "../pull/changes/document-output.ts";
import { copyFor, withCondition, withTargets } from "../pull/changes/split-targets.ts";
import {
  type DataMap,
  dataKey,
  hasExpression,
  isMap,
  isSameData,
  member,
  textMember,
  withMembers,
} from "../pull/data/document-data.ts";
import { portRefusal } from "./port-changes.ts";
import { INTERFACE, portName } from "./read-ports.ts";

export interface SplitSources extends ProofOptions {
  readonly target: DiscoveryTarget;
  /** The names of all services. It gets the new ones. */
  readonly taken: Set<string>;
}

export interface OwnDocuments {
  /** By port. */
  readonly documents: ReadonlyMap<string, DataMap>;
  /** The stored document without these ports, if they left it. */
  readonly rest?: DataMap;
}

export function firstDocument(port: string, sources: SplitSources): DataMap {
  const name = `interface-${slug(port)}`;
  return copyOf({ kind: INTERFACE, name, targets: [], spec: { name: escapedSpec(port) as string } }, sources);
}

export async function ownDocuments(
  stored: DataMap,
  ports: readonly string[],
  sources: SplitSources,
): Promise<Result<OwnDocuments>> {
  const { id, device, metadata, services } = sources.target;
  const service = textMember(stored, "name");
  if (!isMap(member(stored, "spec")))
    return portRefusal(`the spec of service ${service} is one expression, so it has no field to edit`, "edit its file");
  const objects = services.find(({ name }) => name === service)?.resources.map(({ name }) => name) ?? [];
  const [port = ""] = ports;
  if (objects.length === 1 && isSameData(member(stored, "targets"), [device]))
    return ok({ documents: new Map([[port, stored]]) });
  if (member(stored, "for") !== undefined) {
    const leaving = objects.filter((name) => ports.includes(portName(name)));
    return withoutRounds(stored, leaving, sources);
  }
  const rest = withTargets(stored, [{ ...metadata, id, name: device }], []);
  return ok({ documents: new Map([[port, copyOf(stored, sources)]]), rest });
}

/** `ports` are named as the loop names them. */
async function withoutRounds(
  stored: DataMap,
  ports: readonly string[],
  sources: SplitSources,
): Promise<Result<OwnDocuments>> {
  const { target } = sources;
  const name = nameExpression(textMember(member(stored, "spec"), "name"));
  const rounds = needsLoop(stored) ? [] : await resourcesOf(stored, target, sources);
  const copies = ports.map((port): Result<readonly [string, DataMap]> => {
    const [round, ...more] = rounds.filter(({ summary }) => summary.name === port);
    if (more.length > 0) return portRefusal(`the loop of service ${textMember(stored, "name")} states ${port} twice`);
    const copy = copyOf({ ...stored, name: `${textMember(stored, "name")}-${slug(port)}` }, sources);
    if (round === undefined) {
      const looping = withMembers(copy, { when: member(stored, "when") });
      return ok([portName(port), withCondition(looping, `${name} == ${quoted(port)}`)]);
    }
    const spec = escapedSpec(jsonData(round.source)) as DataMap;
    return ok([portName(port), withMembers(copy, { for: undefined, spec })]);
  });
  const isLeaving = `device == ${quoted(target.device)} && ${name} in [${ports.map(quoted).join(", ")}]`;
  return mapOk(allOk(copies), (all) => ({ documents: new Map(all), rest: withCondition(stored, `!(${isLeaving})`) }));
}

/** A copy is easier to read without the loop, but only the spec is filled in, and a pool value must stay allocated. */
function needsLoop(stored: DataMap): boolean {
  const others = ["native", "layout", "notation"].map((key) => member(stored, key));
  return others.some((each) => /\$\{(?!self\.\w+\})/u.test(dataKey(each))) || /\ballocate\(/u.test(dataKey(stored));
}

/** `Ethernet${n}` gives `'Ethernet' + string(n)`. */
function nameExpression(template: string): string {
  if (!hasExpression(template)) return quoted(template);
  const parts = template.split(/\$\{([^}]*)\}/u);
  return parts.flatMap((part, at) => (part === "" ? [] : at % 2 === 0 ? quoted(part) : `string(${part})`)).join(" + ");
}

function quoted(text: string): string {
  return `'${text.replace(/['\\]/gu, String.raw`\$&`)}'`;
}

function copyOf(document: DataMap, { target, taken }: SplitSources): DataMap {
  const copy = copyFor(document, [target.device], taken);
  taken.add(textMember(copy, "name"));
  return copy;
}
