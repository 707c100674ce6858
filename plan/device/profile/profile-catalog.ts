/** The built-in vendor profiles, from the texts of the files in `profiles/`. */
import { type Result, formatDiagnostic } from "../../../model/diagnostic.ts";
import { readProfileFile } from "./profile-file.ts";
import { type ProviderProfile, resolveProfiles } from "./profile-resolution.ts";
import { standardProfile } from "./standard-profile.ts";

export interface ProfileCatalog {
  /** The default profile of each provider that a vendor profile uses. */
  readonly generic: readonly ProviderProfile[];
  readonly vendors: readonly ProviderProfile[];
}

/** Throws if a file is invalid, which means that the installation is damaged. */
export function profileCatalog(texts: readonly { readonly name: string; readonly text: string }[]): ProfileCatalog {
  const files = texts.map(({ name, text }) => valid(readProfileFile(name, text)));
  const providers = new Set(files.map(({ provider }) => provider));
  const generic = [...providers].map((provider) => ({ provider, profile: standardProfile(provider) }));
  const vendors = valid(resolveProfiles(files, generic)).map(
    (each): ProviderProfile => ({ ...each, profile: { ...each.profile, builtIn: true } }),
  );
  return { generic, vendors };
}

function valid<T>(result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  throw new Error(
    `Invalid built-in profile; reinstall Tenure.\n${result.diagnostics.map(formatDiagnostic).join("\n")}`,
  );
}
