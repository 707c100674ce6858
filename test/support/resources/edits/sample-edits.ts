/** Seeded edits of resources of every kind, on the configuration that the samples of a family give. */
import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { validateTree } from "../../../../model/validation/validate-tree.ts";
import { KINDS, familyOf } from "../../../../resources/families.ts";
import { treeView } from "../../../../resources/mapping/tree-view.ts";
import { readResources, resourceKey } from "../../../../resources/read-resources.ts";
import { Random } from "../../../fuzz/random.ts";
import type { FamilyCase } from "../family-suite.ts";
import { ResourceLab, resource } from "../lab.ts";
import { compileSet } from "../module-set.ts";
import { NAMING, type Sample, isCli, policyService, samplesFor } from "../samples.ts";
import { drawSetting } from "./draw-setting.ts";
import { checkNativeSettings } from "./native-settings.ts";
import { editAdopted, exclusiveFor } from "./edit-adopted.ts";
import { type Spec, comparable, isOrdered, readingOf } from "./read-back.ts";
import { type Shape, namesOn, shapeOf, valueAt, withValue } from "./shapes.ts";
import { drawEdits } from "./spec-edits.ts";
import type { Tally } from "./tally.ts";
import { type Limits, Trial, changesOf, newFindings, refusalOf, specOf } from "./trial.ts";

const DRAWS = 8;
const SETTINGS = 4;
/** The kinds that others refer to. */
const REFERRED = new Set([
  "VRF",
  "VLAN",
  "LAG",
  "Interface",
  "PrefixList",
  "CommunityList",
  "ASPathList",
  "BGP",
  "BGPGroup",
  "VTEP",
]);
/** A filter states all its entries, whatever `exclusive` says. */
const WHOLE_LISTS = new Set(["entries", "statements", "members", "patterns"]);

/** A BGP process of Junos or FRR has address families only in its redistribution, and a port without settings has no entry. A CLI community has no name. */
export const UNSTORED: Readonly<Record<string, readonly string[]>> = {
  junos: ["BGP.addressFamilies", "Interface.name"],
  frr: ["BGP.addressFamilies"],
  "ios-cli": ["SNMP.communities.name"],
  "eos-cli": ["SNMP.communities.name"],
};

export class SampleEdits {
  readonly #set: FamilyCase & Limits;
  readonly #samples: readonly Sample[];
  readonly #empty: ResourceLab;
  readonly #full: ResourceLab;
  readonly #surroundings = new Map<string, ResourceLab>();

  static async of(set: FamilyCase & Limits): Promise<SampleEdits> {
    const empty = new ResourceLab(await compileSet(set));
    if (set.judge !== undefined) empty.load(await set.judge.factory());
    if (set.family !== "ietf") await empty.put(policyService(set.family));
    const samples = samplesOf(set);
    return new SampleEdits(set, samples, empty, await labWith(empty, samples));
  }

  constructor(set: FamilyCase, samples: readonly Sample[], empty: ResourceLab, full: ResourceLab) {
    this.#set = { ...set, unstored: UNSTORED[set.family] };
    this.#samples = samples;
    this.#empty = empty;
    this.#full = full;
  }

  /** One run of each property. A brief run makes one edit of an adopted object, and skips one of the others or both. */
  async run(kind: string, seed: string, tally: Tally, isBrief = false): Promise<void> {
    const digest = createHash("sha256").update(`${this.#set.title} ${kind} ${seed}`).digest();
    const random = new Random(digest.readUInt32BE());
    const extra = random.below(8);
    await tally.guard(() => this.#adopted(kind, random, tally, isBrief));
    // Junos cannot rename an adopted VLAN, which has no other field.
    const hasNoEdit = tally.counts.exact + tally.counts.warned < 2;
    if (!isBrief || extra === 0 || hasNoEdit) await tally.guard(() => this.#created(kind, random, tally));
    if (!isBrief || extra === 1) await this.#exclusive(kind, random, tally);
  }

  /** Discovers and adopts an object with settings that have no field, then tries each operation on it. */
  async #adopted(kind: string, random: Random, tally: Tally, isBrief: boolean): Promise<void> {
    const sample = this.#sample(kind, random);
    const shape = shapeOf(kind, namesOn(this.#full, sample), this.#set.lacks);
    const key = keyOf(kind, sample);
    const { lab, settings } = this.#decorated(
      isBrief ? this.#full : await this.#grown(kind, sample, shape, random),
      kind,
      key,
      random,
    );
    const { proved, skipped } = await lab.discover({ kinds: [kind] });
    const draft = proved.find((each) => !each.obstacles && keyOf(kind, specOf(each)) === key);
    const adopted = new Trial(lab, kind, this.#set, settings);
    // Drawn settings may contradict each other, or break a commit rule, in a way that the schema does not forbid.
    const differing = proved
      .flatMap(({ obstacles = [] }) => obstacles)
      .filter((each) => each.startsWith("would change") || each.includes("; Junos allows "));
    if (draft === undefined && settings.length > 0 && differing.length > 0)
      return void tally.count("refused", `not discovered\n    ${JSON.stringify([settings, differing])}`);
    adopted.require(draft !== undefined, "an object that is read is discovered", lab, [
      JSON.stringify([skipped, proved.map(({ obstacles }) => obstacles)]),
    ]);
    await checkNativeSettings(lab, draft!);
    await adopted.adopt(draft!);
    await editAdopted(adopted, { shape, random, tally, isBrief });
    if (!/^native:/mu.test(draft!.body)) return;
    const asWritten = new Trial(lab, kind, this.#set, settings);
    await asWritten.adopt(draft!, "as-written");
    await editAdopted(asWritten, { shape, random, tally, isBrief: true });
  }

  /** Put A and then B reads as B alone, and removing the service leaves nothing. */
  async #created(kind: string, random: Random, tally: Tally): Promise<void> {
    const start = await this.#without(kind);
    const sample = this.#sample(kind, random);
    const shape = shapeOf(kind, namesOn(start, sample), this.#set.lacks);
    const [edited, direct] = [new Trial(start, kind, this.#set), new Trial(start, kind, this.#set)];
    const mode = [true, false, undefined][random.below(3)];
    const put = async (trial: Trial, spec: Spec, label: string): Promise<boolean> => {
      const outcome = await trial.put(spec, { label, exclusive: exclusiveFor(kind, spec, shape, mode) });
      tally.count(outcome, trial.reason);
      return outcome !== "refused";
    };
    // The surroundings of an Interface have the ports of the LAG, and so the LAG's own interface.
    if (readingOf(start, kind).has(keyOf(kind, sample)) || !(await put(edited, sample, "create"))) return;
    for (let left = 2; left > 0; left -= 1) {
      const edits = drawEdits(kind, edited.spec, shape, random);
      if (edits.length === 0) break;
      const { spec, label } = random.of(edits);
      await put(edited, spec, label);
    }
    // An edit can take the native VLAN off a trunk, but a first put adds it.
    const [native, vlans] = ["nativeVlan", "vlans"].map((field) => valueAt(edited.read(), `switchport.${field}`));
    const lacksNative = native !== undefined && Array.isArray(vlans) && !vlans.includes(native);
    // With `exclusive: false`, the families that it got by default stay beside those that a later document lists.
    const isInGroup = kind === "BGPGroup" || sample["group"] !== undefined;
    const addsFamilies = isInGroup && mode === false && !sample["addressFamilies"] && edited.spec["addressFamilies"];
    const last = addsFamilies
      ? { ...edited.spec, addressFamilies: valueAt(edited.read(), "addressFamilies") }
      : edited.spec;
    if (!lacksNative && (await put(direct, last, "create"))) {
      const hasOrder = (list: string): boolean =>
        isOrdered(kind, list) && !this.#set.lossy?.includes(`${kind}.${list}`);
      const [read, alone] = [edited, direct].map((trial) => comparable(hasOrder, withoutPlaces(trial.read())));
      const details = [`read ${JSON.stringify(read)}`, `alone ${JSON.stringify(alone)}`];
      edited.require(isDeepStrictEqual(read, alone), "it reads as the last document alone", direct.lab, details);
    }
    // A value that the service overwrote does not return.
    const overwritten = changesOf(start, edited.lab).flatMap(({ path, before, after }) =>
      before?.kind === "leaf" && after ? path : [],
    );
    await edited.remove();
    // As on IOS itself, a former member keeps the switchport lines that it got from its port-channel.
    const isOfBundle = (path: string): boolean =>
      kind === "LAG" &&
      path.includes("switchport") &&
      start.desired.items.has(path.replace(/^(\/tenure-cli:interface\[name=')[^']*/u, `$1${String(sample["name"])}`));
    const left = changesOf(start, edited.lab).filter(({ path }) => !overwritten.includes(path) && !isOfBundle(path));
    edited.require(left.length === 0, "a removal leaves nothing of a created object", start);
  }

  /** The document has one item of each of the device's lists and a new one: `true` replaces the list, `false` adds. */
  async #exclusive(kind: string, random: Random, tally: Tally): Promise<void> {
    const sample = this.#sample(kind, random);
    const shape = shapeOf(kind, namesOn(this.#full, sample), this.#set.lacks);
    const present = readingOf(this.#full, kind).get(keyOf(kind, sample)) as Spec;
    const lists = Object.entries(shape.lists ?? {}).flatMap(([path, list]) => {
      const items = valueAt(present, path);
      const [add] = drawEdits(kind, present, { lists: { [path]: { items: list.items } } }, random);
      if (!Array.isArray(items) || items.length === 0 || add?.operation !== "add") return [];
      const all = valueAt(add.spec, path) as unknown[];
      const spec = withValue(
        present,
        path,
        all.filter((each) => each !== items.at(-1)),
      );
      // `exclusive` leaves the other attachments of an ACL alone.
      return {
        path,
        spec,
        replaced: path === "attach" ? add.spec : spec,
        added: kind !== "LAG" && WHOLE_LISTS.has(path) ? spec : add.spec,
      };
    });
    if (lists.length === 0) return;
    const { path, spec, replaced, added } = random.of(lists);
    for (const exclusive of kind === "User" ? [false] : [true, false])
      await tally.guard(async () => {
        // Where an added item goes in an ordered list is the family's choice.
        const trial = new Trial(this.#full, kind, { ...this.#set, ignoresOrder: !exclusive && !WHOLE_LISTS.has(path) });
        const label = `on ${JSON.stringify(valueAt(present, path))}, put`;
        tally.count(await trial.put(spec, { label, exclusive, reads: exclusive ? replaced : added }), trial.reason);
      });
  }

  #sample(kind: string, random: Random): Spec {
    const { spec } = random.of(this.#samples.filter((each) => each.kind === kind));
    const parsed = JSON.parse(JSON.stringify(KINDS.get(kind)!.schema.parse(spec))) as Spec;
    return Object.fromEntries(Object.entries(parsed).filter(([field]) => spec[field] !== undefined));
  }

  /** The configuration of all samples, in which this one got up to three more items. */
  async #grown(kind: string, sample: Spec, shape: Shape, random: Random): Promise<ResourceLab> {
    // Without a name, a community that an edit adds would be the one that was added here.
    if (kind === "SNMP" && isCli(this.#set.family)) return this.#full;
    let spec = sample;
    for (let left = random.below(4); left > 0; left -= 1)
      spec = drawEdits(kind, spec, shape, random).find(({ operation }) => operation === "add")?.spec ?? spec;
    const lab = this.#full.fork();
    if (spec === sample || (await refusalOf(lab, [resource(kind, "grown", spec)])) !== undefined) return this.#full;
    lab.forgetServices();
    return readingOf(lab, kind).has(keyOf(kind, sample)) && newFindings(this.#full, lab, this.#set).length === 0
      ? lab
      : this.#full;
  }

  /** A drawn setting has no field if the object reads the same with it. */
  #decorated(start: ResourceLab, kind: string, key: string, random: Random): { lab: ResourceLab; settings: string[] } {
    const { spec, nodes } = start.read(kind, "tree").found.get(key)!;
    const settings: string[] = [];
    let tree = start.tree();
    const { schema } = tree;
    const findings = validateTree(tree).length;
    // A real device refuses or misreads many drawn values.
    const draws = this.#set.judge === undefined ? DRAWS : 0;
    for (let draw = 0; draw < draws && settings.length < SETTINGS; draw += 1) {
      const drawn = drawSetting(
        tree,
        nodes.map(({ path }) => path),
        random,
      );
      if (drawn === undefined) continue;
      const { found } = readResources(kind, familyOf([...schema.roots.values()])!, {
        schema,
        desired: treeView(drawn.tree),
      });
      if (!isDeepStrictEqual(found.get(key)?.spec, spec) || validateTree(drawn.tree).length > findings) continue;
      tree = drawn.tree;
      settings.push(drawn.path);
    }
    const lab = start.fork();
    lab.load(tree);
    return { lab, settings };
  }

  /** The objects that resources of this kind may refer to. */
  async #without(kind: string): Promise<ResourceLab> {
    const key = REFERRED.has(kind) ? kind : "";
    const others = this.#samples.filter((each) => REFERRED.has(each.kind) && each.kind !== kind);
    if (!this.#surroundings.has(key)) this.#surroundings.set(key, await labWith(this.#empty, others));
    return this.#surroundings.get(key)!;
  }
}

/** Those that the modules can express, and some objects that edits can refer to. */
export function samplesOf({ family, lacks = [], adapted = {} }: FamilyCase): Sample[] {
  const { port } = NAMING[family];
  const spare: Sample[] = [
    { kind: "VLAN", name: "v13", spec: { id: 13, name: "spare" } },
    { kind: "Interface", name: "p7", spec: { name: `${port}7`, ipv4: ["10.7.0.1/24"] } },
    { kind: "Interface", name: "p8", spec: { name: `${port}8`, ipv4: ["10.8.0.1/24"] } },
    ...(family === "ietf"
      ? []
      : [{ kind: "Interface", name: "p10", spec: { name: `${port}10`, vrf: "red", ipv4: ["10.10.0.1/24"] } }]),
    { kind: "Interface", name: "p9", spec: { name: `${port}9`, description: "spare" } },
  ];
  return [...samplesFor(family), ...spare].flatMap((each) => {
    const fields = adapted[each.name];
    if (fields === "omit" || lacks.includes(each.kind)) return [];
    const entries = Object.entries({ ...each.spec, ...fields });
    return { ...each, spec: Object.fromEntries(entries.filter(([field]) => !lacks.includes(`${each.kind}.${field}`))) };
  });
}

export async function labWith(start: ResourceLab, samples: readonly Sample[]): Promise<ResourceLab> {
  const lab = start.fork();
  lab.forgetServices();
  if (samples.length > 0) await lab.put(samples.map(({ kind, name, spec }) => resource(kind, name, spec)));
  lab.forgetServices();
  return lab;
}

function keyOf(kind: string, spec: Spec): string {
  return resourceKey(kind, KINDS.get(kind)!.schema.parse(spec));
}

/** Entries that a document does not number keep the numbers that they got first. `prefer: false` need not be stored. */
function withoutPlaces(spec: unknown): unknown {
  return JSON.parse(
    JSON.stringify(spec ?? null, (key, value: unknown) =>
      key === "sequence" || (key === "prefer" && value === false) ? undefined : value,
    ),
  );
}
