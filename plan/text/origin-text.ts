/** The words for an origin in the CLI, the console and webhooks. */
import { shellWord } from "../device/scope/scope-text.ts";
import { revisionText } from "./revision-text.ts";
import { counted, namesText } from "./value-text.ts";
import type { RevisionFacts } from "../documents/revision-facts.ts";

interface OriginStatus
  extends Readonly<Record<"unapplied" | "changedServices" | "changedDefinitions" | "unknown", readonly unknown[]>> {
  readonly state: string;
  readonly applied?: { readonly notMerged?: true | undefined } | undefined;
  readonly notPulled?: { readonly values: number } | undefined;
  readonly pulled?: object | undefined;
}

interface ChangedService {
  readonly difference: keyof typeof DIFFERENCES;
  readonly cause?: RevisionFacts | undefined;
}

export function originStateText({
  state,
  applied,
  unapplied,
  changedServices,
  changedDefinitions,
  notPulled,
  pulled,
  unknown,
}: OriginStatus): string {
  const parts = [
    unapplied.length > 0 && `${counted(unapplied.length, "commit")} not applied`,
    changedServices.length > 0 && `${counted(changedServices.length, "service")} changed from elsewhere`,
    changedDefinitions.length > 0 && `${counted(changedDefinitions.length, "definition")} changed from elsewhere`,
    notPulled && `${counted(notPulled.values, "value")} ${pulled === undefined ? "not pulled" : "not put"}`,
    applied?.notMerged && "applied, not merged",
  ].filter(Boolean);
  if (parts.length === 0) return state.replaceAll("-", " ");
  return [...parts, ...(unknown.length > 0 ? ["the rest is unknown"] : [])].join("; ");
}

const ANY_DIRECTORY = "tenure pull DIR";

const DIFFERENCES = {
  changed: "differs from its file",
  removed: "is removed, but has a file",
  "no-file": "has no file",
  overridden: "has overridden nodes",
};

export function changedServiceText({ difference, cause }: ChangedService): string {
  return DIFFERENCES[difference] + (cause === undefined ? "" : `; ${revisionText(cause)}`);
}

const MOST_OVERRIDDEN = 2;

/** For a plan that changes desired state without the files of these origins. `overridden` are services in those files. */
export function behindLines(origins: readonly string[] = [], overridden: readonly string[] = []): readonly string[] {
  if (origins.length === 0) return [];
  const services = `service${overridden.length === 1 ? "" : "s"} ${namesText(overridden, MOST_OVERRIDDEN)}`;
  const subject = overridden.length === 0 ? "This change" : `This change overrides ${services}, and`;
  return [
    `${subject} is not in the files of ${namesText(origins)}. After it is applied, run: ${pullCommands(origins)}`,
  ];
}

export function pullCommands(origins: readonly string[]): string {
  return origins.length === 0 ? ANY_DIRECTORY : [...new Set(origins.map(pullCommand))].join("; ");
}

export function pullCommand(origin: string): string {
  return `tenure pull ${directoryWord(origin)}`;
}

interface PutNeeds {
  readonly hasDeletion: boolean;
  readonly needsCommit: boolean;
}

/** The next step for files that a pull has edited. */
export function putAdvice(origin: string, needs: PutNeeds, directory = directoryWord(origin)): string {
  const words = ["tenure service put", directory];
  if (!origin.startsWith("/")) words.push(`--origin ${pathWord(origin)}`);
  if (needs.hasDeletion) words.push("--prune");
  if (needs.needsCommit) words.push("--commit HEAD");
  return `Open a pull request, or ${needs.needsCommit ? "commit the files and " : ""}run: ${words.join(" ")}`;
}

/** An origin is an absolute path, or REPOSITORY/DIRECTORY. For the latter, the path is from the root of a checkout. */
function directoryWord(origin: string): string {
  const directory = origin.startsWith("/") ? origin : origin.split("/").slice(1).join("/");
  return directory === "" ? "DIR" : pathWord(directory.replace(/^-/u, "./-"));
}

function pathWord(path: string): string {
  return /^[\w./-]+$/u.test(path) ? path : shellWord(path);
}

export const NO_FORGE = "It belongs to no configured repository, so only commits that were put are known.";
