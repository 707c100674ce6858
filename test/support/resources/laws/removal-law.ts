/** Law 8 of a resource: deleting an object's documents deletes the object. A sibling tenant is always there. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isWithin } from "../../../../model/path.ts";
import { runCount } from "../../seed.ts";
import { changesOf } from "../edits/trial.ts";
import type { ResourceLab } from "../lab.ts";
import type { FamilyName } from "../samples.ts";
import { type Document, EMPTY_BLOCK, add, allDocuments, labWithTenants, tenantSpecs } from "../tenants.ts";

const TENANT = 11;
const SIBLING = 12;

interface Start {
  /** Only the sibling. */
  readonly without: ResourceLab;
  /** Both tenants, without services. */
  readonly both: ResourceLab;
  readonly own: readonly Document[];
  readonly others: readonly Document[];
}

async function startOf(family: FamilyName): Promise<Start> {
  const without = await labWithTenants(family, [SIBLING]);
  const both = without.fork();
  await add(both, tenantSpecs(family, TENANT));
  const documents = await allDocuments(both, family, [TENANT, SIBLING]);
  const own = documents.filter(({ name }) => name.includes(String(TENANT)));
  return { without, both, own, others: documents.filter((each) => !own.includes(each)) };
}

/** Fails if the sibling changed. Gives the paths of the tenant's nodes, apart from those of its physical port. */
function leftOf({ without }: Start, lab: ResourceLab): string[] {
  const changes = changesOf(without, lab).filter(({ before }) => before?.kind !== "order");
  expect(changes.filter(({ before }) => before !== undefined)).toEqual([]);
  const port = /(?:thernet(?:-1\/|\[name=')?|et-0\/0\/)11'\](?:\/config\/(?:name|type))?$/u;
  return changes.map(({ path }) => path).filter((path) => !port.test(path) && !EMPTY_BLOCK.test(path));
}

async function prune(lab: ResourceLab, remaining: readonly Document[]): Promise<void> {
  lab.prune = true;
  lab.repair = false;
  await lab.put(remaining);
}

export function removalLaw(family: FamilyName): void {
  let started: Promise<Start> | undefined;
  const start = (): Promise<Start> => (started ??= startOf(family));

  test.for(["adopted", "unowned"])(
    `${family}: a pruned tenant leaves nothing beside an %s sibling`,
    async (sibling) => {
      const { both, own, others } = await start();
      const remaining = sibling === "adopted" ? others : others.slice(-1);
      const lab = both.fork();
      await lab.put([...own, ...remaining]);
      expect(changesOf(both, lab)).toEqual([]);
      await prune(lab, remaining);
      expect(leftOf(await start(), lab)).toEqual([]);
      const staying = lab.warnings.filter((each) => each.includes(" stays"));
      expect(staying.filter((each) => !each.endsWith("11 stays, because it is a physical port"))).toEqual([]);
    },
  );

  test(`${family}: if some documents go first, each object is deleted whole, or stays whole and is named`, async () => {
    const begun = await start();
    const adopted = begun.both.fork();
    await adopted.put([...begun.own, ...begun.others]);
    const law = fc.property(fc.shuffledSubarray([...begun.own], { maxLength: 3 }), async (first) => {
      const lab = adopted.fork();
      const named: string[] = [];
      for (const { name } of first) {
        lab.remove(name);
        named.push(...stayingSubtrees(adopted, lab));
      }
      await prune(lab, begun.others);
      named.push(...stayingSubtrees(adopted, lab));
      expect(leftOf(begun, lab).filter((path) => !isWithin(path, new Set(named)))).toEqual([]);
    });
    await fc.assert(law, { numRuns: runCount(4, 60) });
  });
}

/** Those that the last change named. Fails if a service that it warned of lost a node. */
function stayingSubtrees(adopted: ResourceLab, lab: ResourceLab): string[] {
  const services = lab.warnedFields.filter((_, index) => lab.warnings[index]!.includes("stays with its settings"));
  const owned = adopted.desired.links.filter(
    ({ service, relation, absent }) => services.includes(service) && relation === "owns" && !absent,
  );
  expect(owned.filter(({ path }) => !lab.desired.items.has(path))).toEqual([]);
  return lab.remedies.flatMap((each) => /tenure delete for (.*)/u.exec(each)?.[1]?.split(", ") ?? []);
}
