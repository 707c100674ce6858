/** What `--profile` means for the data files of offline commands. */
import type { ReadTree } from "../../../codec/data-scope.ts";
import { decodeLossy } from "../../../codec/decode-text.ts";
import { utf16Order } from "../../../codec/input/decode-file.ts";
import { looksLikeXml } from "../../../codec/input/saved-session.ts";
import { repairXmlText } from "../../../codec/xml/repair-xml.ts";
import type { Diagnostic, Result } from "../../../model/diagnostic.ts";
import { matchesWildcard } from "../../../model/wildcard.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { profileCatalog } from "../../../plan/device/profile/profile-catalog.ts";
import { builtInCatalog } from "../../../runtime/built-in-profiles.ts";
import { type TextFile, readFileBytes, readTextFile, textOf } from "../../text-file.ts";
import { loadProfile } from "./profile-file.ts";
import { FEATURE_REMEDY, REMOVED_BY_FEATURE } from "../../../model/absence.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export interface ProfileOptions {
  readonly profile?: string;
}

export async function chosenProfile({ profile }: ProfileOptions): Promise<DeviceProfile | undefined> {
  return profile === undefined ? undefined : loadProfile(profile);
}

/** With a profile, an undecodable byte costs one value and not the file. */
export async function readDeviceFile(path: string, profile: DeviceProfile | undefined): Promise<TextFile> {
  if (profile === undefined) return readTextFile(path, INPUT_LIMITS.data);
  const { name, bytes } = await readFileBytes(path, INPUT_LIMITS.data);
  const text = utf16Order(bytes) === undefined ? decodeLossy(bytes) : textOf(bytes, name);
  return { name, text: looksLikeXml(text) ? repairXmlText(text) : text };
}

/** The unmanaged nodes and warnings of a tolerant read. */
export function scopeWarnings({ unmanaged = [], readWarnings = [] }: ReadTree): readonly Diagnostic[] {
  const warning = (code: string, path: string, message: string): Diagnostic => ({
    code,
    severity: "warning",
    message,
    places: [{ kind: "instance", path }],
    ...(message.includes(REMOVED_BY_FEATURE) && { remedy: FEATURE_REMEDY }),
  });
  return [
    ...unmanaged.map(({ path, message }) => warning("unmanaged", path, `left out: ${message}`)),
    ...readWarnings.map(({ code, path, message, count }) =>
      warning(code, path, count === 1 ? message : `${message} (${String(count)} times)`),
    ),
  ];
}

/** Names the built-in profile that can read a refused top-level node. */
export async function withProfileHints<T>(read: Result<T>): Promise<Result<T>> {
  if (read.kind === "ok") return read;
  const profiles = (await builtInCatalog(profileCatalog)).vendors.map(({ profile }) => profile);
  const diagnostics = read.diagnostics.map((each) => {
    const [place] = each.places;
    const profile = place?.kind === "instance" ? profiles.find((one) => knowsNode(one, place.path)) : undefined;
    if (profile === undefined) return each;
    const hint = profile.xmlDialect?.hint;
    return { ...each, remedy: `--profile ${profile.name}${hint === undefined ? "" : `, or on the device: ${hint}`}` };
  });
  return { kind: "error", diagnostics };
}

function knowsNode({ xmlDialect, ignoredNodes = [] }: DeviceProfile, path: string): boolean {
  return (
    ignoredNodes.includes(path.slice(1)) ||
    (xmlDialect?.namespaces ?? []).some((uri) => uri !== "" && matchesWildcard(`/{${uri}}*`, path))
  );
}
