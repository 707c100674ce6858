/**
 * The laws of a plan that looks at some paths only, on random networks that share most of their names: it does what was
 * asked, nothing that no finding names, and leaves nothing broken that was whole on both sides.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type InstancePath, formatInstancePath, isAtOrBelow, listPath } from "../../../model/path.ts";
import { type DataTree, isUserOrdered, walkTree } from "../../../model/tree.ts";
import { validateTree } from "../../../model/validation/validate-tree.ts";
import { compare } from "../../../plan/compare/compare.ts";
import { type Narrowed, narrow } from "../../../plan/narrow.ts";
import { operationPath } from "../../../plan/operation.ts";
import { arbitrarySchema, arbitraryTree } from "../../support/arbitrary-data.ts";
import { present } from "../../support/random-data.ts";
import { outlineOf } from "../../support/tree-outline.ts";
import { explicit, net } from "../../unit/plan/plan-model.ts";

const numRuns = Number(process.env["PLAN_RUNS"] ?? 300);

const word = fc.constantFrom("a", "b", "c", "d");
const maybe = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> => fc.option(value, { nil: undefined });
const listOf = (entry: Record<string, fc.Arbitrary<unknown>>, key = "name"): fc.Arbitrary<object[] | undefined> =>
  maybe(
    fc.uniqueArray(fc.record({ [key]: word, ...entry }), {
      selector: (each) => (each as Record<string, unknown>)[key],
      maxLength: 4,
    }),
  );

const transport = fc.oneof(
  fc.constant({}),
  fc.record({ seconds: fc.nat(3) }),
  fc.record({ size: maybe(fc.nat(3)), wait: maybe(fc.nat(3)), queue: maybe(fc.record({ depth: fc.nat(3) })) }),
  fc.record({ peer: listOf({}), cipher: maybe(fc.uniqueArray(word)) }),
);

/** References lead to entries that are there; what else may be wrong is not generated. */
const network: fc.Arbitrary<DataTree> = fc
  .record({
    hostname: maybe(word),
    search: maybe(fc.uniqueArray(word)),
    vrf: listOf({ description: maybe(word), backup: maybe(word) }),
    interface: listOf({
      vrf: maybe(word),
      "soft-vrf": maybe(word),
      mtu: maybe(fc.constantFrom(1400, 1500, 9000)),
      address: maybe(fc.uniqueArray(word)),
      ipv4: maybe(fc.record({ forwarding: maybe(fc.boolean()) })),
    }),
    rule: listOf({ action: maybe(fc.constantFrom("accept", "drop")) }),
    neighbor: listOf(
      { as: fc.nat(3), timers: fc.record({ hold: fc.nat(3), keep: maybe(fc.nat(3)) }), note: maybe(word) },
      "address",
    ),
    transport,
  })
  .map(({ transport: chosen, ...rest }) => {
    const vrfs = new Set((rest.vrf ?? []).map((each) => (each as { readonly name: string }).name));
    const whole = JSON.parse(
      JSON.stringify({ ...rest, ...chosen }, (name, value: unknown) =>
        (name === "vrf" || name === "backup") && typeof value === "string" && !vrfs.has(value) ? undefined : value,
      ),
    ) as Parameters<typeof present>[0];
    return readable(net(present(whole)));
  });

/** Counterexamples show outlines; the schema would fill pages. */
function readable(tree: DataTree): DataTree {
  const describeTree = (): string => JSON.stringify([...walkTree(tree)].map(({ path }) => formatInstancePath(path)));
  return Object.defineProperty(tree, fc.toStringMethod, { value: describeTree, enumerable: false });
}

interface Wish {
  readonly from: DataTree;
  readonly to: DataTree;
  readonly paths: readonly InstancePath[];
}

/** Two networks and one to three paths out of them. */
const wish: fc.Arbitrary<Wish> = fc
  .record({ from: network, to: network, picks: fc.array(fc.nat(), { minLength: 1, maxLength: 3 }) })
  .map(({ from, to, picks }) => {
    const all = [from, to].flatMap((tree) => [...walkTree(tree)].map(({ path }) => path));
    // The whole of the module is a wish of its own; it is asked for in the unit tests.
    const inner = all.filter((path) => path.length > 1);
    return { from, to, paths: inner.length === 0 ? [] : picks.map((pick) => inner[pick % inner.length] ?? []) };
  });

const softReferences = [
  { from: "/plan-net:net/plan-net:interface/plan-net:soft-vrf", to: "/plan-net:net/plan-net:vrf/plan-net:name" },
];

function narrowed({ from, to, paths }: Wish): Narrowed {
  return narrow({ from, to, differences: compare(to, from, explicit).operations, paths, softReferences });
}

async function holds(law: (wish: Wish, result: Narrowed) => void): Promise<void> {
  await fc.assert(
    fc.property(wish, (each) => {
      law(each, narrowed(each));
    }),
    { numRuns },
  );
}

describe("a change narrowed to paths", () => {
  it("makes these paths what they are wished to be", async () => {
    await holds(({ to, paths }, { tree }) => {
      const asked = paths.map(formatInstancePath);
      const left = compare(to, tree, explicit).operations.map(operationPath);
      expect(left.filter((path) => asked.some((each) => isAtOrBelow(path, each)))).toEqual([]);
    });
  });

  it("touches nothing that was neither asked for nor named by a finding", async () => {
    let alone = 0;
    await holds(({ from, paths }, { tree, findings }) => {
      const asked = paths.map(formatInstancePath);
      const named = findings.flatMap((finding) => (finding.kind === "taken-along" ? [finding.path] : []));
      const { operations } = compare(tree, from, explicit);
      for (const operation of operations) {
        const path = operationPath(operation);
        // A move is covered by its entry, or by its list.
        const places = operation.op === "move" ? [path, formatInstancePath(listPath(operation.path))] : [path];
        const isCovered = places.some((each) => [...asked, ...named].some((one) => isAtOrBelow(each, one)));
        expect(isCovered, `${operation.op} ${path}`).toBe(true);
      }
      if (operations.length > 0 && findings.length === 0) alone += 1;
    });
    expect(alone).toBeGreaterThan(numRuns / 20);
  });

  it("breaks no rule of the modules that either side keeps, soft references included", async () => {
    let along = 0;
    await holds(({ from, to }, { tree, findings }) => {
      const broken = (side: DataTree): readonly string[] => [
        ...validateTree(side).map(({ code, path }) => `${code} ${path}`),
        ...danglingSoftly(side),
      ];
      const known = new Set([...broken(from), ...broken(to)]);
      expect(broken(tree).filter((each) => !known.has(each))).toEqual([]);
      if (findings.some((finding) => finding.kind === "taken-along" && finding.reason === "referenced")) along += 1;
    });
    expect(along).toBeGreaterThan(numRuns / 50);
  });

  it("is the other side where no path limits it, on hostile configurations too", async () => {
    const options = { origins: ["set"], opaque: "xml" } as const;
    const pair = arbitrarySchema.chain((schema) =>
      fc.tuple(arbitraryTree(schema, options), arbitraryTree(schema, options)),
    );
    await fc.assert(
      fc.property(fc.oneof(pair, fc.tuple(network, network)), ([from, to]) => {
        const pin = { defaultsMode: "explicit", explicitness: "pin" } as const;
        const { tree, findings } = narrow({
          ...{ from, to, paths: [] },
          differences: compare(from, to, pin).operations,
        });
        expect(compare(to, tree, pin).operations).toEqual([]);
        expect(findings).toEqual([]);
      }),
      { numRuns: Math.ceil(numRuns / 3) },
    );
  });

  it("is done when it is done", async () => {
    await holds((each, { tree }) => {
      expect(outlineOf(narrowed({ ...each, from: tree }).tree)).toEqual(outlineOf(tree));
    });
  });

  it("does not depend on the order of reading", async () => {
    await holds(({ from, to, paths }, { tree, findings }) => {
      const again = narrowed({ from: reread(from), to: reread(to), paths: [...paths].reverse() });
      expect(outlineOf(again.tree)).toEqual(outlineOf(tree));
      expect(again.findings).toEqual(findings);
    });
  });
});

/** Interfaces whose soft reference names no VRF. */
function danglingSoftly(tree: DataTree): readonly string[] {
  const found = [...walkTree(tree)].map(({ path }) => formatInstancePath(path));
  const vrfs = new Set(found);
  return [...walkTree(tree)].flatMap(({ path, node }) =>
    node.kind === "leaf" && node.schema.name === "soft-vrf" && node.value.kind === "plain"
      ? vrfs.has(`/plan-net:net/vrf[name='${node.value.text}']`)
        ? []
        : [`soft ${formatInstancePath(path)}`]
      : [],
  );
}

/** The same network with its system-ordered lists read backwards. */
function reread(tree: DataTree): DataTree {
  const top = tree.roots.get("plan-net:net");
  if (top?.kind !== "container") return tree;
  const ordered = [...top.children].filter(([, { schema }]) => isUserOrdered(schema));
  const others = [...top.children].filter(([, { schema }]) => !isUserOrdered(schema)).reverse();
  return { ...tree, roots: new Map([["plan-net:net", { ...top, children: new Map([...others, ...ordered]) }]]) };
}
