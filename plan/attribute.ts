import { type InstancePath, listPath } from "../model/path.ts";
import type { Operation, OperationCause } from "./operation.ts";
import { PathIndex } from "../model/paths/path-index.ts";
import { compareText } from "../model/compare-text.ts";

/** That a path is in the goal, or no longer is, because of something. */
export interface Attribution {
  readonly path: InstancePath;
  readonly cause: OperationCause;
  /** It says nothing about the nodes below the path. */
  readonly nodeOnly?: boolean;
}

/**
 * The operations with their causes: all attributions at the operation's path, below it (it carries their nodes along) and, for nodes that an
 * attributed subtree takes along, above it. Without any the cause is `otherwise`. Causes are sorted and stand once.
 */
export function attributeOperations(
  operations: readonly Operation[],
  attributions: readonly Attribution[],
  otherwise: OperationCause,
): readonly Operation[] {
  const index = new PathIndex<Attribution>();
  for (const attribution of attributions) index.add(attribution.path, attribution);
  return operations.map((operation) => {
    const { op, path } = operation;
    const own = [...index.at(path), ...(op === "move" ? [] : index.below(path))];
    const list = index.at(listPath(path));
    const above = (): readonly Attribution[] => index.atOrAbove(path).filter(({ nodeOnly }) => nodeOnly !== true);
    const exact = op === "move" ? [...list, ...own.filter(({ nodeOnly }) => nodeOnly !== true)] : own;
    const found = [exact, above(), list].find((each) => each.length > 0) ?? [];
    const causes = found.length > 0 ? found.map(({ cause }) => cause) : [otherwise];
    const byText = new Map(causes.map((cause) => [causeText(cause), cause] as const));
    return { ...operation, causes: [...byText].sort(([a], [b]) => compareText(a, b)).map(([, cause]) => cause) };
  });
}

const REPAIRS = { override: "repair of ", drift: "corrects drift of " } as const;

/** For people, and the order in which causes stand. */
export function causeText(cause: OperationCause): string {
  switch (cause.kind) {
    case "service-put":
      return `${cause.repair ? REPAIRS[cause.repair] : ""}service ${cause.service}`;
    case "implied":
      return "follows from the other changes";
    case "service-remove":
      return `removal of service ${cause.service}`;
    case "edit":
      return "manual edit";
    case "rollback":
      return `rollback to revision ${String(cause.revision)}`;
    case "recorded":
      return `changes of desired state since revision ${String(cause.since)}${forText(cause.services)}`;
    case "drift":
      return `drift${forText(cause.services)}`;
  }
}

function forText(services: readonly string[] = []): string {
  return services.length === 0 ? "" : `, for service ${services.join(" and ")}`;
}
