/** The built-in vendor profiles, from the texts of the files in `profiles/`. */
import { type Result, formatDiagnostic } from "../../../model/diagnostic.ts";
import { type ProfileFile, readProfileFile } from "./profile-file.ts";
import { type ProviderProfile, resolveProfiles } from "./profile-resolution.ts";
import { standardProfile } from "./standard-profile.ts";

export interface ProfileCatalog {
  /** The default profile of each provider that a vendor profile uses. */
  readonly generic: readonly ProviderProfile[];
  readonly vendors: readonly ProviderProfile[];
}

interface ProfileText {
  readonly name: string;
  readonly text: string;
  readonly patterns: readonly string[];
}

/** Throws if a file is invalid, which means that the installation is damaged. */
export function profileCatalog(texts: readonly ProfileText[]): ProfileCatalog {
  const files = texts.map(builtInFile);
  const providers = new Set(files.map(({ provider }) => provider));
  const generic = [...providers].map((provider) => ({ provider, profile: standardProfile(provider) }));
  return { generic, vendors: valid(resolveProfiles(files, generic)) };
}

/** The patterns are stored in each device's module, so their comments are left out. */
function builtInFile({ name, text, patterns }: ProfileText): ProfileFile {
  const file = { ...valid(readProfileFile(name, text)), isBuiltIn: true };
  if (patterns.length === 0) return file;
  const { dialect } = file.settings;
  const all = [...(dialect?.patterns ?? []), ...patterns.map((each) => each.replace(/^ *(?:#.*)?\r?\n/gmu, ""))];
  return { ...file, settings: { ...file.settings, dialect: { ...dialect, patterns: all } } };
}

function valid<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  throw new Error(
    `Invalid built-in profile; reinstall Tenure.\n${result.diagnostics.map(formatDiagnostic).join("\n")}`,
  );
}
