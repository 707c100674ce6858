/**
 * The comparing of ours that bench `plan` measures, one kind a process. Prints one JSON object, a `WorkReport`.
 *
 * Usage (by bench/plan.ts): node --expose-gc --import tsx bench/plan/work.ts WORK REPEAT OBSERVED DESIRED ARG..
 */
import { readFileSync } from "node:fs";
import { parseXml } from "../../codec/xml/read-xml.ts";
import { childElements } from "../../codec/xml/xml-element.ts";
import { formatInstancePath } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import { type Comparison, compare } from "../../plan/compare/compare.ts";
import { applyEdit } from "../../simulator/datastore/apply-edit.ts";
import { readEdit } from "../../simulator/protocols/netconf/read-edit.ts";
import { startClock } from "../clock.ts";
import { loadBenchSchema, loadReader } from "../model/loading.ts";
import { type Work, repeatWork } from "../repeat-work.ts";

const works: Readonly<Record<string, Work>> = {
  /** OBSERVED DESIRED: two trees that stand are compared, and nothing else is timed. */
  compare: async (files) => {
    const { observed, desired } = await readPair(files);
    // What reading left behind is not the compare's to clear away.
    globalThis.gc?.();
    return () => {
      const stop = startClock();
      const { operations } = compareTrees(desired, observed);
      return { timed: stop(), facts: { operations: operations.length } };
    };
  },

  /** OBSERVED DESIRED: what changes, in the form in which `libyang-diff.c` says it. */
  changes: async (files) => {
    const { observed, desired } = await readPair(files);
    return () => {
      const changes = compareTrees(desired, observed).operations.flatMap((operation) => [
        `${operation.op} ${formatInstancePath(operation.path)}`,
        ...(operation.op === "create" ? operation.implied : []).map(({ path }) => `delete ${formatInstancePath(path)}`),
      ]);
      return { facts: { changes: changes.join("; ") } };
    };
  },

  /** OBSERVED DESIRED EDIT: how many operations are left after a peer's edit-config was carried out. */
  "left-after": async ([observedFile = "", desiredFile = "", edit = ""]) => {
    const { observed, desired } = await readPair([observedFile, desiredFile]);
    return () => {
      const config = parseXml(readFileSync(edit, "utf8"));
      if (config.kind === "failed") throw new Error(config.error.message);
      const { edits, errors } = readEdit(observed.schema, childElements(config.value), "merge");
      const applied = applyEdit(observed, edits, { errorOption: "rollback-on-error", basicMode: "explicit" });
      const [error] = [...errors, ...applied.errors];
      if (error !== undefined) throw new Error(`the peer's edit was refused: ${JSON.stringify(error)}`);
      return { facts: { operations: compareTrees(desired, applied.tree).operations.length } };
    };
  },
};

async function readPair([observed = "", desired = ""]: readonly string[]): Promise<{
  readonly observed: DataTree;
  readonly desired: DataTree;
}> {
  const schema = (await loadBenchSchema())();
  return {
    observed: (await loadReader(observed))(schema, observed),
    desired: (await loadReader(desired))(schema, desired),
  };
}

function compareTrees(desired: DataTree, observed: DataTree): Comparison {
  return compare(desired, observed, { defaultsMode: "explicit" });
}

await repeatWork(works);
