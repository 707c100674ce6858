/** Turns profile files into complete profiles by following `extends`. */
import { type Diagnostic, type Result, failure, ok } from "../../../model/diagnostic.ts";
import type { DeviceProfile } from "../device-profile.ts";
import type { DeviceQuirks } from "../device-quirks.ts";
import { extendedAuthentication } from "./authentication-rules.ts";
import { type ProfileFile, profileProblem } from "./profile-file.ts";
import { readRules } from "./read-rules.ts";
import { standardProfile } from "./standard-profile.ts";
import { extendedCliRules, patternProblem, withPatternQuirks } from "./cli-rules.ts";
import { withNamedPaths, withNamedQuirks } from "./text-settings.ts";

export interface ProviderProfile {
  readonly provider: string;
  readonly profile: DeviceProfile;
  /** They also hold for the paths of a file that extends the profile. */
  readonly modulePrefixes?: readonly string[];
}

/**
 * Resolves files against each other and against `bases`, and returns the profiles in the order of the files. A file
 * hides a base of the same name, so a new built-in profile never breaks an installation that already uses its name.
 */
export function resolveProfiles(
  files: readonly ProfileFile[],
  bases: readonly ProviderProfile[],
): Result<readonly ProviderProfile[]> {
  const resolved: ProviderProfile[] = [];
  const problems: Diagnostic[] = [];
  for (const file of files) {
    const found = resolve(file, { files, bases }, []);
    if (typeof found === "string") {
      problems.push(profileProblem(found, file.placeOf(["extends"])));
      continue;
    }
    // Patterns may use the types and blocks of the base, so they are checked only now.
    const isChecked = file.isBuiltIn !== true && file.settings.dialect?.patterns !== undefined;
    const problem = isChecked ? patternProblem(found.profile.dialect ?? {}) : undefined;
    if (problem === undefined) resolved.push(found);
    else problems.push(profileProblem(problem, file.placeOf(["dialect", "patterns"])));
  }
  return problems.length === 0 ? ok(resolved) : failure(problems);
}

interface Known {
  readonly files: readonly ProfileFile[];
  readonly bases: readonly ProviderProfile[];
}

/** A string is the reason why the file cannot be resolved. */
function resolve(file: ProfileFile, known: Known, chain: readonly ProfileFile[]): ProviderProfile | string {
  if (chain.includes(file)) return `${file.name} extends itself`;
  const { provider } = file;
  const generic = known.bases.find((each) => each.provider === provider)?.profile ?? standardProfile(provider);
  const base: ProviderProfile | string =
    file.extends === undefined ? { provider, profile: generic } : baseOf(file, known, chain);
  if (typeof base === "string") return base;
  const inherited = base.provider === provider ? base.profile : overProvider(generic, base.profile);
  const modulePrefixes = file.modulePrefixes.length > 0 ? file.modulePrefixes : (base.modulePrefixes ?? []);
  return { provider, profile: extended(inherited, { ...file, modulePrefixes }), modulePrefixes };
}

/** Prefers a profile of the same provider, then a file. */
function baseOf(file: ProfileFile, known: Known, chain: readonly ProfileFile[]): ProviderProfile | string {
  const nameOf = (each: ProfileFile | ProviderProfile): string => ("profile" in each ? each.profile : each).name;
  const others = [...known.files.filter((each) => each !== file), ...known.bases];
  const named = others.filter((each) => nameOf(each) === file.extends);
  const base = named.find(({ provider }) => provider === file.provider) ?? named[0];
  if (base === undefined) return `no profile ${file.extends ?? ""}; known: ${others.map(nameOf).join(", ")}`;
  return "profile" in base ? base : resolve(base, known, [...chain, file]);
}

const MODEL_FIELDS = new Set([
  "absentFeatures",
  "managementPaths",
  "routingInstances",
  "userLeafs",
  "quirks",
  ...Object.keys(readRules.shape),
]);

/** Takes from another provider's profile what holds over any protocol: the device's data and its error messages. */
function overProvider(generic: DeviceProfile, other: DeviceProfile): DeviceProfile {
  return {
    ...generic,
    ...Object.fromEntries(Object.entries(other).filter(([field]) => MODEL_FIELDS.has(field))),
    ...(other.errors && { errors: [...other.errors, ...(generic.errors ?? [])] }),
  };
}

/** A path, or a rule that has paths, once for each prefix if it is written with the first. */
function forEachPrefix<Rule>(rule: Rule, [first, ...others]: readonly string[]): readonly Rule[] {
  const text = JSON.stringify(rule);
  if (first === undefined || !text.includes(`/${first}`)) return [rule];
  return [rule, ...others.map((prefix) => JSON.parse(text.replaceAll(`/${first}`, `/${prefix}`)) as Rule)];
}

/** The file's rules come first, so they win where both have one. */
function extended({ builtIn: _, ...base }: DeviceProfile, file: ProfileFile): DeviceProfile {
  const { name, announces, settings } = file;
  const variants = <Rule>(rule: Rule): readonly Rule[] => forEachPrefix(rule, file.modulePrefixes);
  const lists = Object.entries(file.quirks).map(([list, rules]): [string, readonly unknown[]] => [
    list,
    [...rules.flatMap((rule): unknown => variants(rule)), ...(base.quirks[list as keyof DeviceQuirks] ?? [])],
  ]);
  const cli = extendedCliRules(base, settings);
  let quirks: DeviceQuirks | undefined;
  return {
    ...base,
    ...settings,
    ...cli,
    ...(settings.timeouts && { timeouts: { ...base.timeouts, ...settings.timeouts } }),
    ...(settings.options && { options: { ...base.options, ...settings.options } }),
    ...(settings.errors && { errors: [...settings.errors, ...(base.errors ?? [])] }),
    ...(settings.authentication && {
      authentication: extendedAuthentication(base.authentication, settings.authentication),
    }),
    ...(file.isBuiltIn === true && { builtIn: true }),
    name,
    announces,
    managementPaths: withNamedPaths(
      [...(settings.managementPaths ?? []).flatMap(variants), ...base.managementPaths],
      cli.dialect,
    ),
    routingInstances: [...(settings.routingInstances ?? []).flatMap(variants), ...(base.routingInstances ?? [])],
    userLeafs:
      settings.userLeafs?.length === 0 ? [] : [...(settings.userLeafs ?? []).flatMap(variants), ...base.userLeafs],
    // Most processes use no CLI profile, and need not parse its patterns.
    get quirks() {
      quirks ??= withPatternQuirks(
        withNamedQuirks({ ...base.quirks, ...Object.fromEntries(lists) }, cli.dialect),
        cli.dialect,
      );
      return quirks;
    },
  };
}
