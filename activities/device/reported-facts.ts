/** What a device says of itself: its model, its software release and its last editor. */
import { type DeviceModel, devicePath } from "../../analysis/health/device-state.ts";
import type { DeviceRemarks } from "../../contract/read-report.ts";
import { type PathPattern, matchPattern } from "../../model/paths/path-pattern.ts";
import { visibleText } from "../../model/visible-text.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { FactRules } from "../../plan/device/profile/fact-rules.ts";
import type { DeviceConnection } from "../../providers/capability.ts";
import type { ConfigRead } from "../../providers/read.ts";
import { stateOf } from "./health/state-of.ts";

type Platform = Pick<DeviceRemarks, "model" | "release">;

const MAX_CHARACTERS = 100;
const PLATFORM = ["model", "release"] as const;

export function factsOfRead(profile: DeviceProfile, { tree, remarks = "" }: ConfigRead): DeviceRemarks {
  const found = matchedFacts(profile, remarks);
  for (const { name, pattern } of usablePaths({ profile, schema: tree.schema }, profile.facts?.config)) {
    const node = matchPattern(tree.roots, pattern)[0]?.node;
    if (node?.kind === "leaf" && node.value.kind === "plain") found[name] ??= reportedText(node.value.text);
  }
  return found;
}

/** `identity` is the output of a CLI's version command. A refused read of state only leaves a fact unknown. */
export async function readPlatform(
  connection: DeviceConnection,
  model: DeviceModel,
  identity: readonly string[],
): Promise<Platform> {
  const found = matchedFacts(model.profile, identity.join("\n"));
  for (const { name, path } of usablePaths(model, model.profile.facts?.state))
    found[name] ??= await stateText(connection, model, path).catch(() => undefined);
  return Object.fromEntries(PLATFORM.flatMap((name) => (found[name] === undefined ? [] : [[name, found[name]]])));
}

async function stateText(connection: DeviceConnection, model: DeviceModel, path: string): Promise<string | undefined> {
  const [value] = (await stateOf(connection, model).values(path)).values.values();
  return typeof value === "string" ? reportedText(value) : undefined;
}

interface FactPath {
  readonly name: keyof Platform;
  readonly path: string;
  readonly pattern: PathPattern;
}

/** The paths that the device's modules have. */
function usablePaths(model: DeviceModel, leafs: FactRules["state"]): readonly FactPath[] {
  return PLATFORM.flatMap((name) =>
    (leafs?.[name] ?? []).flatMap((path) => {
      const parsed = devicePath(model, path);
      return parsed.kind === "ok" ? [{ name, path, pattern: parsed.value }] : [];
    }),
  );
}

/** The first pattern that gives a group decides. */
function matchedFacts(
  { facts }: DeviceProfile,
  text: string,
): Partial<Record<keyof DeviceRemarks, string | undefined>> {
  const found: ReturnType<typeof matchedFacts> = {};
  for (const pattern of facts?.patterns ?? []) {
    const groups = new RegExp(pattern, "mu").exec(text)?.groups ?? {};
    for (const name of [...PLATFORM, "user", "change"] as const) found[name] ??= reportedText(groups[name]);
  }
  return found;
}

/** One short line without control characters; undefined if that is empty. */
export function reportedText(text = ""): string | undefined {
  return text.trim() === "" ? undefined : visibleText(text.trim().slice(0, MAX_CHARACTERS));
}
