/** Law 7 of a resource: discovered documents hold their objects whole. A sibling tenant is always there. */
import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { isInSubtree } from "../../../../model/path.ts";
import { pathText } from "../../../../model/tree.ts";
import { validateTree } from "../../../../model/validation/validate-tree.ts";
import { KINDS } from "../../../../resources/families.ts";
import { hasDefaultValue } from "../../../../services/discovery/config-values.ts";
import { documentText } from "../../../../services/discovery/document-text.ts";
import { schemaFinder } from "../../../../services/discovery/schema-finder.ts";
import { Random } from "../../../fuzz/random.ts";
import { runCount, testSeed } from "../../seed.ts";
import { drawSetting } from "../edits/draw-setting.ts";
import { readingOf } from "../edits/read-back.ts";
import { changesOf } from "../edits/trial.ts";
import { junosRewrites, rewrite } from "../foreign-notation.ts";
import type { ResourceLab } from "../lab.ts";
import type { FamilyName } from "../samples.ts";
import { EMPTY_BLOCK, add, labWithTenants, tenantSpecs, writtenDocuments } from "../tenants.ts";

const ORIGINAL = 11;
const SIBLING = 12;
const COPY = 13;
const DRAWS = 20;
/** The schema allows these beside the original's addresses and VLAN ids, but Junos does not commit them. */
const UNCOMMITTABLE = /\/family\/inet6?\/(?:dhcp|unnumbered-address)\b|\/stacked-vlan-tagging$/u;

/** The nodes that `after` has in addition, without defaults, and with one letter for the tenant. */
function addedNodes(before: ResourceLab, after: ResourceLab, ignored: readonly string[] = []): string[] {
  const schemaOf = schemaFinder(before.tree().schema);
  return changesOf(before, after)
    .flatMap((change) => (change.before === undefined && change.after?.kind !== "order" ? change.after! : []))
    .filter((item) => !hasDefaultValue(item, schemaOf(item.path)))
    .filter(({ path }) => !ignored.some((root) => isInSubtree(path, root)))
    .map((item) => `${item.path} ${"value" in item ? pathText(item.value) : ""}`.replaceAll(/1[13]/gu, "N"))
    .sort();
}

/** A further VLAN or bridge domain in the original's instance is an object of its own, and no setting. */
function isInOtherVlan(path: string): boolean {
  const name = /\/(?:vlans\/vlan|bridge-domains\/domain)\[name='([^']*)'\]/u.exec(path)?.[1];
  return name !== undefined && !name.includes(String(ORIGINAL));
}

/** Adds settings from the schema to the original's objects. None of them changes a field. */
function withSettings(start: ResourceLab, random: Random): { lab: ResourceLab; settings: string[] } {
  const readings = (lab: ResourceLab) => [...KINDS.keys()].map((kind) => readingOf(lab, kind));
  const fields = readings(start);
  const objects = [...KINDS.keys()]
    .flatMap((kind) => [...start.read(kind).found])
    .filter(([key]) => key.includes(String(ORIGINAL)));
  const findings = validateTree(start.tree()).length;
  const settings: string[] = [];
  let lab = start;
  for (let draw = 0; draw < DRAWS; draw += 1) {
    const [, { nodes }] = random.of(objects);
    const setting = drawSetting(lab.tree(), [nodes[0]!.path], random);
    if (setting === undefined || validateTree(setting.tree).length > findings) continue;
    if (isInOtherVlan(setting.path) || UNCOMMITTABLE.test(setting.path)) continue;
    const next = lab.fork();
    next.load(setting.tree);
    if (!isDeepStrictEqual(readings(next), fields)) continue;
    settings.push(setting.path);
    lab = next;
  }
  return { lab, settings };
}

async function discover(lab: ResourceLab, family: FamilyName) {
  const { proved } = await lab.discover({ kinds: [...KINDS.keys()].filter((kind) => kind !== "Native") });
  const own = proved.filter(({ name }) => name.includes(String(ORIGINAL)));
  const documents = own.map((draft, index) => parse(documentText(draft, `original-${index}`, ["r1"])));
  return {
    documents: [...documents, ...writtenDocuments(documents, family, [ORIGINAL])],
    omitted: own.flatMap(({ omitted = [] }) => omitted),
  };
}

export function copyLaw(family: FamilyName): void {
  const runs = Array.from({ length: runCount(family === "junos" ? 2 : 1, 30) }, (_, run) => run);
  test.for(runs)(`${family}: a copy equals its original, and both can be deleted (run %i)`, async (run) => {
    const without = await labWithTenants(family, [SIBLING]);
    const plain = without.fork();
    await add(plain, tenantSpecs(family, ORIGINAL));
    const random = new Random(1000 * testSeed() + run);
    // Every second original is mostly in a notation that is not Tenure's.
    const rewrites = family === "junos" && run % 2 === 1 ? junosRewrites(ORIGINAL) : [];
    await rewrite(
      plain,
      rewrites.filter(() => random.below(4) > 0),
    );
    const { lab: start, settings } = withSettings(plain, random);
    const { documents, omitted } = await discover(start, family);
    const named = settings.filter((path) => omitted.some((root) => isInSubtree(path, root)));
    expect(named.length, named.join("\n")).toBeLessThanOrEqual(settings.length / 2);

    const copies = documents.map(({ name, spec, ...others }) => ({
      ...others,
      name: `copy-of-${name}`,
      spec: JSON.parse(JSON.stringify(spec).replaceAll(String(ORIGINAL), String(COPY))),
    }));
    const lab = start.fork();
    await lab.put(copies);
    const unstated = omitted.filter(
      (root) => !plain.desired.items.has(root) && named.some((path) => isInSubtree(path, root)),
    );
    expect(addedNodes(start, lab)).toEqual(addedNodes(without, start, unstated));

    lab.remove(...copies.map(({ name }) => name));
    expect(addedNodes(start, lab)).toEqual([]);
    expect(addedNodes(lab, start)).toEqual([]);

    const retired = start.fork();
    await retired.put(documents);
    expect(changesOf(start, retired)).toEqual([]);
    retired.remove(...documents.map(({ name }) => name));
    const port = /(?:thernet(?:-1\/|\[name=')?|et-0\/0\/)N'\](?:\/config\/(?:name|type))? \S*$/u;
    expect(
      addedNodes(without, retired, unstated).filter((node) => !port.test(node) && !EMPTY_BLOCK.test(node)),
    ).toEqual([]);
    expect(addedNodes(retired, without)).toEqual([]);
  });
}
