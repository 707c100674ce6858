/** The small modules of test/support/resources/modules agree with the releases that they stand for. */
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { whyAbsent } from "../../model/absence.ts";
import {
  type DataSchemaNode,
  type ParentSchemaNode,
  type Schema,
  type TypeSchema,
  childSchemas,
  isParentSchema,
} from "../../model/schema.ts";
import { simpleTypesOf } from "../../model/values/canonical-value.ts";
import { ciSet } from "../support/resources/ci-sets.ts";
import { compileSet } from "../support/resources/module-set.ts";
import { vendorPath } from "./recordings.ts";
import { junosQfxModules } from "./vendor-devices.ts";

/** A node is compared with the first release that has it. */
const RELEASES = {
  junos: [junosQfxModules],
  srlinux: [["nokia/srlinux-yang-models@v24.10.1"], ["nokia/srlinux-yang-models@v23.3.1"]],
};

interface Place {
  readonly schema: Schema;
  readonly parent: ParentSchemaNode | undefined;
}

/** Names are left out, because those of choices and cases do not show in data. */
function excludes(a: DataSchemaNode, b: DataSchemaNode): boolean {
  return a.cases.some((one) => b.cases.some((other) => one.choice === other.choice && one.case !== other.case));
}

function factsOf(node: DataSchemaNode, siblings: readonly DataSchemaNode[]): Record<string, unknown> {
  return {
    kind: node.kind,
    config: node.config,
    excludes: siblings.filter((each) => excludes(node, each)).map(({ id }) => id),
    ...(node.kind === "container" && { presence: node.presence }),
    ...(node.kind === "list" && { keys: node.keys.map(({ name }) => name) }),
    ...("orderedBy" in node && { orderedBy: node.orderedBy, elements: [node.minElements, node.maxElements] }),
    // A default password is not copied.
    ...(node.kind === "leaf" && node.name !== "password" && { default: node.defaultText, mandatory: node.mandatory }),
    ...("type" in node && node.type.kind === "leafref" && { target: node.type.target().schemaPath }),
    ...("type" in node && { requiresInstance: node.type.kind === "leafref" && node.type.requireInstance }),
  };
}

/** Built-in types, names in enumerations, and bases. Names that stand for numbers come with them. */
function typeFactsOf(type: TypeSchema): string[] {
  const members = simpleTypesOf(type);
  const isNumeric = members.some(({ kind }) => kind === "uint8" || kind === "uint16");
  return members.flatMap((each) => {
    if (each.kind === "identityref") return each.bases;
    if (each.kind !== "enumeration") return [each.kind];
    return each.enums.map(({ name, value }) => (isNumeric ? `${name}=${value}` : name));
  });
}

function* differences(ours: Place, releases: readonly Place[]): Generator<string> {
  const siblings = [...childSchemas(ours.schema, ours.parent).values()];
  for (const node of siblings) {
    const having = releases.filter(({ schema, parent }) => childSchemas(schema, parent).has(node.id));
    if (having.length === 0) {
      const isForOtherPlatforms = whyAbsent(releases[0].schema, releases[0].parent, node)?.kind === "feature";
      if (!isForOtherPlatforms) yield `${node.schemaPath} is not in the release`;
      continue;
    }
    const real = childSchemas(having[0].schema, having[0].parent);
    const theirs = real.get(node.id);
    const shared = siblings.filter(({ id }) => real.has(id));
    const expected = factsOf(
      theirs,
      shared.map(({ id }) => real.get(id)),
    );
    for (const [fact, value] of Object.entries(factsOf(node, shared)))
      if (JSON.stringify(value) !== JSON.stringify(expected[fact]))
        yield `${node.schemaPath}: ${fact} is ${JSON.stringify(expected[fact])} in the release`;
    if ("type" in node && "type" in theirs) {
      const allowed = typeFactsOf(theirs.type);
      for (const fact of typeFactsOf(node.type))
        if (!allowed.includes(fact)) yield `${node.schemaPath}: the release's type lacks ${fact}`;
    }
    if (!isParentSchema(node) || !isParentSchema(theirs)) continue;
    const below = having.flatMap(({ schema, parent }) => {
      const same = childSchemas(schema, parent).get(node.id);
      return isParentSchema(same) ? [{ schema, parent: same }] : [];
    });
    yield* differences({ schema: ours.schema, parent: node }, below);
  }
}

for (const family of ["junos", "srlinux"] as const) {
  const sets = RELEASES[family].map((paths) => ({ ...ciSet(family), paths: paths.map(vendorPath) }));
  test.skipIf(!sets.every(({ paths }) => paths.every((path) => existsSync(path))))(
    `each node of the small ${family} modules is as in the vendor's`,
    async () => {
      const [ours, ...releases] = await Promise.all(
        [ciSet(family), ...sets].map(async (set) => ({ schema: await compileSet(set), parent: undefined })),
      );
      expect(ours.schema.setAside ?? []).toEqual([]);
      expect([...(ours.schema.absent?.keys() ?? [])]).toEqual([]);
      expect([...differences(ours, releases)]).toEqual([]);
      for (const { name, namespace } of ours.schema.modules.values())
        if (!name.startsWith("tenure-")) expect(releases[0].schema.modules.get(name)?.namespace, name).toBe(namespace);
      for (const [id, { bases }] of ours.schema.identities)
        expect(releases[0].schema.identities.get(id)?.bases, id).toEqual(expect.arrayContaining([...bases]));
    },
  );
}
