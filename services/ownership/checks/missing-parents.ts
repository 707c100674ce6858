/**
 * An owner creates the ancestors of its items, but `depends` asserts that a node exists. Setting something below a
 * missing dependency is therefore an error, usually a misspelt name, and creates nothing.
 */
import type { Diagnostic, SourcePosition } from "../../../model/diagnostic.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { formatInstancePath, isAtOrBelow, parentPathText } from "../../../model/path.ts";
import type { Yield } from "../../compile/yield.ts";
import type { DeviceDraft } from "../draft/device-draft.ts";
import { SortedPaths } from "../sorted-paths.ts";
import { chainText } from "../../nested/chain-text.ts";

export interface PutOnDevice {
  readonly yields: readonly Yield[];
  /** Source position of the instance. */
  readonly instance: SourcePosition;
}

/**
 * One `parent-missing` diagnostic for each dependency that would exist only because its dependants set something below
 * it. The draft must contain all instances of the submission.
 */
export function missingParents(
  draft: DeviceDraft,
  deviceName: string,
  puts: readonly PutOnDevice[],
): readonly Diagnostic[] {
  // Thousands of services may depend on one node.
  const judged = new Map<string, boolean>();
  return puts.flatMap(({ yields, instance }) =>
    yields
      .filter(
        (each) =>
          each.relation === "depends" &&
          each.exclusive === undefined &&
          !draft.base.items.has(each.text) &&
          getOrCreate(judged, each.text, () => standsByDependants(draft, each.text)),
      )
      .flatMap((depends): readonly Diagnostic[] => {
        const within = yields.find(
          (each) => each.relation === "owns" && each.text !== depends.text && isAtOrBelow(each.text, depends.text),
        );
        if (within === undefined) return [];
        const others = siblingsOf(draft, depends);
        const { writer, chain } = depends;
        const service = chain ? `${depends.service} in ${chainText(chain.definitions)}` : depends.service;
        return [
          {
            code: "parent-missing",
            severity: "error",
            message: `${deviceName} ${depends.text} is not in desired state: ${service} depends on it, and sets ${within.text} in it`,
            places: [writer, within.writer, ...(chain?.steps ?? []), instance].map((position) => ({
              kind: "source",
              position,
            })),
            expected: others.length === 0 ? "an existing node" : `an existing entry: ${others.join(", ")}`,
            remedy: "correct the name, import the device if it has the node, or create the node with relation: owns",
          },
        ];
      }),
  );
}

/** Whether its only owners are dependants that own it implicitly, through a descendant. */
function standsByDependants(draft: DeviceDraft, path: string): boolean {
  const links = draft.linksAt(path);
  const dependants = new Set(links.filter(({ relation }) => relation === "depends").map(({ service }) => service));
  return links.every((link) => link.relation === "depends" || (link.implied && dependants.has(link.service)));
}

const SHOWN = 12;

/** The first few existing entries of the same list. */
function siblingsOf({ base }: DeviceDraft, { path, text }: Yield): readonly string[] {
  if (path.at(-1)?.kind !== "entry") return [];
  const above = formatInstancePath(path.slice(0, -1));
  const list = text.slice(0, text.indexOf("[", above.length) + 1);
  return SortedPaths.of(base.items)
    .startingWith(list)
    .filter((each) => parentPathText(each) === above)
    .slice(0, SHOWN)
    .map((each) => each.slice(above === "/" ? 1 : above.length + 1));
}
