/** Changes one resource on a lab step by step, and checks the laws of a resource after each step. */
import { isDeepStrictEqual } from "node:util";
import { parse } from "yaml";
import { formatDiagnostic } from "../../../../model/diagnostic.ts";
import { grouped } from "../../../../model/grouped.ts";
import { type Item, isConfigured } from "../../../../model/item.ts";
import { isAtOrBelow, listPathText, localName, parentPathText, schemaPathOf } from "../../../../model/path.ts";
import { type DataTree, pathText } from "../../../../model/tree.ts";
import { judgeChange } from "../../../../plan/validation-findings.ts";
import { KINDS } from "../../../../resources/families.ts";
import { parseVlans } from "../../../../resources/kinds/notation.ts";
import { resourceKey } from "../../../../resources/read-resources.ts";
import { documentText } from "../../../../services/discovery/document-text.ts";
import type { Draft } from "../../../../services/discovery/findings.ts";
import { waitingConditions } from "../../../../services/resources/conditions.ts";
import { type ResourceLab, resource } from "../lab.ts";
import { commandErrors } from "./cli-device.ts";
import { type Spec, comparable, differences, isOrdered, readingOf } from "./read-back.ts";
import { valueAt, withValue } from "./shapes.ts";
import { followsEdit, inFormOf, withRankedHops } from "./equivalents.ts";

export type Outcome = "exact" | "warned" | "refused";

export interface Limits {
  /** `KIND.FIELD` whose value the model does not store as it was given. */
  readonly lossy?: readonly string[] | undefined;
  /** `KIND.FIELD` that the model does not always store. */
  readonly unstored?: readonly string[] | undefined;
  /** Routes are read with the preference in each next hop. */
  readonly ranksHops?: boolean;
  readonly ignoresOrder?: boolean;
  /** Match the `must` and `when` expressions that valid configuration fails. */
  readonly moduleFaults?: readonly (RegExp | undefined)[] | undefined;
  readonly judge?: Judge | undefined;
}

/** A real device that takes every change. */
export interface Judge {
  /** Its configuration before any change. */
  factory(): Promise<DataTree>;
  /** What went wrong when it got the commands for `before`, and then those for `after`. */
  problems(before: DataTree, after: DataTree): Promise<string[]>;
}

/** A broken law. Its message has the steps that led to it. */
export class Violation extends Error {
  readonly law: string;
  constructor(law: string, details: readonly string[]) {
    super([law, ...details].join("\n    "));
    this.law = law;
  }
}

/** Objects of these kinds share settings with the kind that is edited, so they may read differently afterwards. */
const RELATED: Readonly<Record<string, readonly string[]>> = {
  LAG: ["Interface"],
  Interface: ["NTP", "Syslog", "BGPPeer", "BGPGroup"],
  BGPGroup: ["BGPPeer"],
  BGP: ["BGP", "BGPPeer", "OSPF"],
  OSPF: ["BGP"],
  DNS: ["DNS"],
  Syslog: ["Syslog"],
};
const DELETED_WHOLE = new Set([
  "BGPPeer",
  "VLAN",
  "ACL",
  "PrefixList",
  "RoutingPolicy",
  "StaticRoute",
  "User",
  "CommunityList",
  "ASPathList",
  "BGPDynamicPeer",
  "EVPNInstance",
]);
/** The edited entry, and one that has to make room or belongs to the same item. */
const ENTRIES_AN_EDIT = 2;
const SERVICE = "subject";
const SHOWN_NODES = 24;

export class Trial {
  lab: ResourceLab;
  /** Why the last put was refused or warned of, and on further lines the steps to it. */
  reason = "";
  /** The `exclusive` of the adopted document. */
  discovered: boolean | undefined;
  readonly kind: string;
  readonly #limits: Limits;
  /** Paths of settings without a field, besides the nodes that no service has a link to. */
  readonly #settings: readonly string[];
  #steps: string[];
  #spec: Spec | undefined;
  /** The `native` and `notation` of the adopted document, which every edit keeps. */
  #members: object = {};

  constructor(start: ResourceLab, kind: string, limits: Limits, settings: readonly string[] = []) {
    this.lab = start.fork();
    this.kind = kind;
    this.#limits = limits;
    this.#settings = settings;
    this.#steps = settings.map((path) => `with ${nodeText(start.desired.items.get(path)!.item)}`);
  }

  /** Of the last document that was accepted. */
  get spec(): Spec {
    return this.#spec!;
  }

  /** Another trial that has made the same steps. */
  fork(): Trial {
    const copy = new Trial(this.lab, this.kind, this.#limits, this.#settings);
    copy.#steps = [...this.#steps];
    copy.#spec = this.#spec;
    copy.#members = this.#members;
    return copy;
  }

  /** Unless it is put as written, the document loses `native`, so that its settings without a field stay unowned. */
  async adopt(discovered: Draft, form?: "as-written"): Promise<void> {
    const body = form === "as-written" ? discovered.body : discovered.body.replace(/^native:\n(?: .*\n)*/mu, "");
    const draft = { ...discovered, body };
    const { native, notation } = parse(body);
    this.#members = { ...(native && { native }), ...(notation && { notation }) };
    const before = this.lab.fork();
    this.#spec = specOf(draft);
    this.discovered = parse(draft.body).exclusive;
    this.#steps.push(`adopt ${JSON.stringify(parse(draft.body))}`);
    await this.lab.put(documentText(draft, SERVICE, ["r1"]));
    this.require(changesOf(before, this.lab).length === 0, "adoption changes nothing", before);
  }

  /**
   * `isOneItem`: the spec differs from the last one in one item or field.
   * `reads`: what the device should read as, if that is not the spec.
   */
  async put(spec: Spec, { label, exclusive, isOneItem = false, reads = spec }: PutOptions): Promise<Outcome> {
    const before = this.lab;
    const after = before.fork();
    const members = { ...this.#members, ...(exclusive !== undefined && { exclusive }) };
    const documents = [resource(this.kind, SERVICE, escaped(spec), members)];
    const step = `${label}${exclusive === undefined ? "" : ` (exclusive: ${exclusive})`}: ${JSON.stringify(spec)}`;
    const refusal = (await refusalOf(after, documents)) ?? newFindings(before, after, this.#limits)[0];
    if (refusal !== undefined) {
      this.reason = `${refusal}\n    ${[...this.#steps, step].join("\n    ")}`;
      return "refused";
    }
    this.#steps.push(step);
    this.lab = after;
    const { warnings } = after;
    this.reason = [warnings[0]?.replace(/^(?:r\.yaml:[\d:]+ )?[^:]*: /u, ""), ...this.#steps].join("\n    ");
    this.#steps.push(...warnings.map((each) => `warning: ${each}`));
    const previous = this.#spec;
    this.#spec = spec;
    this.#checkReading(reads, previous, before, exclusive);
    await this.#checkDevice(before);
    const changes = changesOf(before, this.lab);
    // The plan explains these: the other case of a choice.
    const ended = after.explanations.flatMap((each) => (each.kind === "case-ended" ? each.path : []));
    const lost = this.#lostSettings(before, changes).filter(
      (path) => !isNamed(path, warnings) && !ended.some((root) => isAtOrBelow(path, root)),
    );
    this.require(lost.length === 0, "a lost setting is named in a warning", before, lost);
    if (isOneItem) this.#checkOtherEntries(before, changes);
    if (warnings.length === 0 && !(exclusive === true && this.kind === "User"))
      this.#checkOtherObjects(before, RELATED[this.kind] ?? []);
    const again = this.lab.fork();
    const second = await refusalOf(again, documents);
    this.require(second === undefined, "a second put is accepted", before, [second ?? ""]);
    const repeated = changesOf(this.lab, again).flatMap(changeLines);
    this.require(repeated.length === 0, "a second put changes nothing", before, repeated);
    return warnings.length > 0 ? "warned" : "exact";
  }

  /** `warned` if settings without a field go with the object, or something stays for other configuration. */
  async remove(): Promise<Outcome> {
    const before = this.lab.fork();
    this.#steps.push("remove the service");
    try {
      this.lab.remove(SERVICE);
    } catch (error) {
      if (/inherits its settings|is in its MAC-VRF/u.test(String(error))) return "refused";
      throw error;
    }
    await this.#checkDevice(before);
    if (this.lab.warnings.some((each) => each.includes("stays with its settings"))) {
      this.require(changesOf(before, this.lab).length === 0, "an object that stays is whole", before);
      return "warned";
    }
    const named = (kind: string): string[] =>
      this.lab.explanations.flatMap((each) => (each.kind === kind ? each.path : []));
    const [kept, deleted] = [named("kept"), [...named("swept"), ...named("removed")]];
    const lost = this.#lostSettings(before, changesOf(before, this.lab));
    const silent = lost.filter((path) => !deleted.some((root) => isAtOrBelow(path, root)));
    this.require(silent.length === 0, "a removal lists each setting that it deletes", before, silent);
    if (DELETED_WHOLE.has(this.kind) && kept.length === 0)
      this.require(this.read() === undefined, "a removal deletes the object", before);
    // An item that stays keeps all its values.
    for (const field of ["servers", "nextHops", "communities"]) {
      const items = (lab: ResourceLab): unknown[] => (valueAt(this.read(lab), field) ?? []) as unknown[];
      const halves = items(this.lab).filter((item) => !items(before).some((each) => isDeepStrictEqual(each, item)));
      this.require(halves.length === 0, "a removal deletes an item whole or not at all", before, [
        JSON.stringify(halves),
      ]);
    }
    return lost.length + kept.length > 0 ? "warned" : "exact";
  }

  /** The object, as its family reads it. */
  read(lab: ResourceLab = this.lab): unknown {
    const read = readingOf(lab, this.kind).get(resourceKey(this.kind, this.#parsed(this.spec)));
    if (this.#limits.ranksHops && read?.nextHops) return withRankedHops(read);
    const needsNoEntry = this.kind === "Interface" && this.#limits.unstored?.includes("Interface.name") === true;
    return read ?? (needsNoEntry ? this.#parsed({ name: this.spec["name"], enabled: true }) : undefined);
  }

  /** `before` is the lab with which the message compares the present one. */
  require(holds: boolean, law: string, before: ResourceLab, details: readonly string[] = []): void {
    if (holds) return;
    const lines = changesOf(before, this.lab).flatMap(changeLines);
    const shown = [...lines.slice(0, SHOWN_NODES), ...(lines.length > SHOWN_NODES ? ["..."] : [])];
    throw new Violation(law, [...this.#steps, ...shown, ...details.map((each) => `! ${each}`)]);
  }

  async #checkDevice(before: ResourceLab): Promise<void> {
    const problems = (await this.#limits.judge?.problems(before.tree(), this.lab.tree())) ?? [];
    this.require(problems.length === 0, "the device takes the change as planned", before, problems);
  }

  #checkReading(spec: Spec, previous: Spec | undefined, before: ResourceLab, exclusive?: boolean): void {
    const read = this.read();
    const earlier = previous && this.read(before);
    const versions = { wanted: this.#parsed(spec), previous: previous && this.#parsed(previous), read };
    // An omitted list is left alone, although its schema makes it an empty one.
    for (const [field, value] of Object.entries(versions.wanted))
      if (spec[field] === undefined && Array.isArray(value))
        versions.wanted = withValue(versions.wanted, field, undefined);
    versions.wanted = inFormOf(read, versions.wanted, {
      previous,
      earlier,
      exclusive,
    });
    // A new native VLAN is added to the trunk.
    const [native, vlans] = ["nativeVlan", "vlans"].map((field) => valueAt(versions.wanted, `switchport.${field}`));
    const carries = (each: unknown): boolean => [valueAt(each, "switchport.vlans")].flat().includes(native);
    const isAdded = carries(read) && !carries(previous);
    if (native !== undefined && isAdded && Array.isArray(vlans) && !vlans.includes(native))
      versions.wanted = withValue(versions.wanted, "switchport.vlans", [...vlans, native]);
    const { lossy = [], unstored = [], ignoresOrder = false } = this.#limits;
    const isLossy = (field: string): boolean => lossy.includes(`${this.kind}.${field}`);
    // Of a lossy list only the order is lost.
    const isExcused = (path: string): boolean => {
      const [field = ""] = path.split(".");
      return (
        (isLossy(field) && !Array.isArray(spec[field])) ||
        [field, path].some((each) => unstored.includes(`${this.kind}.${each}`)) ||
        this.lab.warnedFields.some((each) => each.startsWith(`spec.${field}`))
      );
    };
    const hasOrder = (path: string): boolean => isOrdered(this.kind, path) && !ignoresOrder && !isLossy(path);
    const wrong = differences(hasOrder, versions).filter((path) => !isExcused(path));
    this.require(wrong.length === 0, `it reads back as the document (${wrong.join(", ")})`, before, [
      `read ${JSON.stringify(read)}`,
    ]);
    const found = (lab) => lab.read(this.kind, "tree").found.get(resourceKey(this.kind, this.#parsed(spec)));
    const touched = Object.keys(earlier ?? {}).filter(
      (field) =>
        (spec[field] ?? previous?.[field]) === undefined &&
        !isExcused(field) &&
        // A drawn setting can be part of a field, such as its value for one address family.
        (valueAt(earlier, field) !== undefined || this.#settings.length === 0) &&
        !isDeepStrictEqual(
          comparable(hasOrder, valueAt(earlier, field) ?? []),
          comparable(hasOrder, valueAt(read, field) ?? []),
        ) &&
        !followsEdit(field, found(before), found(this.lab)),
    );
    this.require(touched.length === 0, `an omitted field stays (${touched.join(", ")})`, before, [
      `read ${JSON.stringify(read)}`,
    ]);
  }

  /** Those that were deleted and did not move to another entry. Before the first put, no link tells them from fields. */
  #lostSettings(before: ResourceLab, changes: readonly NodeChange[]): string[] {
    const linked = new Set(before.desired.links.map(({ path }) => path));
    // The entry may be in another list, such as that of the other IP version.
    const inEntry = (item: Item): string => nodeText(item).replace(/^.*\](?=\/)/u, "");
    const moved = new Set(changes.flatMap(({ after }) => (after ? inEntry(after) : [])));
    return changes.flatMap(({ path, before: old, after }) => {
      if (after !== undefined || old === undefined || moved.has(inEntry(old))) return [];
      const isSetting = linked.size > 0 && old.kind === "leaf" && !linked.has(path) && !isKeyCopy(old);
      return isSetting || this.#settings.includes(path) ? path : [];
    });
  }

  #checkOtherEntries(before: ResourceLab, changes: readonly NodeChange[]): void {
    const { items } = before.desired;
    const entries = new Set<string>();
    for (const { path } of changes)
      for (let at = path; at !== "/"; at = parentPathText(at)) {
        const isInDeleted = items.has(parentPathText(at)) && !this.lab.desired.items.has(parentPathText(at));
        if (items.get(at)?.item.kind === "entry" && !isInDeleted) entries.add(at);
      }
    const crowded = [...grouped([...entries], listPathText)].filter(([, all]) => all.length > ENTRIES_AN_EDIT);
    if (KINDS.get(this.kind)?.isFilter === true)
      this.require(
        crowded.length === 0,
        "the other entries stay",
        before,
        crowded.map(([list]) => list),
      );
  }

  #checkOtherObjects(before: ResourceLab, related: readonly string[]): void {
    const own = resourceKey(this.kind, this.#parsed(this.spec));
    for (const kind of [...KINDS.keys()].filter((each) => !related.includes(each))) {
      const after = readingOf(this.lab, kind);
      for (const [key, spec] of readingOf(before, kind)) {
        if (isDeepStrictEqual(spec, after.get(key)) || (kind === this.kind && key === own)) continue;
        // A prefix list reads as one for packets while an ACL uses it.
        const unused = (each) => ({ ...each, forPackets: undefined });
        if (this.kind === "ACL" && isDeepStrictEqual(unused(spec), unused(after.get(key)))) continue;
        // The helper policies and unit interfaces of a family come and go with the resource.
        const isHelper = String(valueAt(spec, "name")).startsWith("tenure-");
        // Redistribution, the first peer and the first group of a VRF each add their statements to its export policy.
        const sharesPolicy = kind === "RoutingPolicy" && ["BGP", "BGPGroup", "BGPPeer"].includes(this.kind);
        if (isHelper && (!after.has(key) || sharesPolicy)) continue;
        this.require(false, `another object stays (${kind})`, before, [
          `${JSON.stringify(spec)} became ${JSON.stringify(after.get(key))}`,
        ]);
      }
    }
  }

  #parsed(spec: Spec): Spec {
    const parsed = KINDS.get(this.kind)!.schema.parse(spec) as Spec;
    return this.#limits.ranksHops && parsed["nextHops"] ? withRankedHops(parsed) : parsed;
  }
}

interface PutOptions {
  readonly label: string;
  readonly exclusive?: boolean | undefined;
  readonly isOneItem?: boolean;
  readonly reads?: Spec;
}

/** With single VLANs in place of ranges, and strings that are no templates. */
export function specOf({ body }: Draft): Spec {
  const spec = mapStrings(parse(body).spec, (text) => (/\$[${]/u.test(text) ? text.replaceAll("$$", "$") : text));
  const vlans = valueAt(spec, "switchport.vlans");
  return Array.isArray(vlans) ? withValue(spec, "switchport.vlans", parseVlans(vlans.join())) : spec;
}

function escaped(spec: Spec): Spec {
  return mapStrings(spec, (text) => (/\$[${]/u.test(text) ? text.replaceAll("$", () => "$$") : text));
}

function mapStrings(spec: Spec, change: (text: string) => string): Spec {
  return JSON.parse(JSON.stringify(spec), (_, value) => (typeof value === "string" ? change(value) : value));
}

/** The server refuses a change that breaks a constraint of the modules, or for which a CLI device has no commands. */
export function newFindings(before: ResourceLab, after: ResourceLab, { moduleFaults = [] }: Limits): string[] {
  const unwritable = commandErrors(before.tree(), after.tree());
  if (unwritable.length > 0) return unwritable;
  return judgeChange(() => before.tree(), after.tree())
    .introduced.filter(
      ({ code, expected = "" }) => code !== "not-evaluated" && !moduleFaults.some((fault) => fault?.test(expected)),
    )
    .map(formatDiagnostic);
}

interface NodeChange {
  readonly path: string;
  readonly before: Item | undefined;
  readonly after: Item | undefined;
}

export function changesOf(before: ResourceLab, after: ResourceLab): NodeChange[] {
  const [old, now] = [before.desired.items, after.desired.items];
  const configured = (item: Item | undefined): Item | undefined =>
    item?.kind === "order" || isConfigured(item) ? item : undefined;
  return [...old.keys(), ...[...now.keys()].filter((path) => !old.has(path))]
    .filter((path) => old.get(path) !== now.get(path))
    .map((path) => ({ path, before: configured(old.get(path)?.item), after: configured(now.get(path)?.item) }))
    .filter((each) => (each.before && nodeText(each.before)) !== (each.after && nodeText(each.after)));
}

function changeLines({ before, after }: NodeChange): string[] {
  return [...(before ? [`- ${nodeText(before)}`] : []), ...(after ? [`+ ${nodeText(after)}`] : [])];
}

function nodeText(item: Item): string {
  const path = item.path.replaceAll(/(?<=\/)[\w-]+:(?=[\w-]+(?:[/[]|$))/gu, "");
  if (item.kind === "order") return `${path} in order ${item.order.map((key) => key.slice(key.indexOf("["))).join("")}`;
  return item.kind === "leaf" ? `${path} = ${pathText(item.value)}` : path;
}

/** OpenConfig repeats each key in the entry's `config`. */
function isKeyCopy({ path }: Item): boolean {
  const [, entry = "", name = ""] = /^(.*\])\/config\/([\w-]+)$/u.exec(path) ?? [];
  return entry.slice(listPathText(entry).length).includes(`[${name}=`);
}

/** By its own name, or by that of a container or list around it. */
function isNamed(path: string, warnings: readonly string[]): boolean {
  const names = schemaPathOf(path).split("/").slice(2).map(localName);
  return warnings.some((each) => names.slice(-4).some((name) => name !== "config" && each.includes(name)));
}

/** Puts the documents. The lab reports a refusal as a plain Error. */
export async function refusalOf(lab: ResourceLab, documents: string | readonly object[]): Promise<string | undefined> {
  try {
    const [waiting] = (await lab.put(documents)).flatMap(waitingConditions);
    return waiting && `waits: ${waiting.message}`;
  } catch (error) {
    if (error instanceof Error && error.constructor === Error)
      return error.message.replace(/^r\.yaml:[\d:]+[ ,]*/u, "");
    throw error;
  }
}
