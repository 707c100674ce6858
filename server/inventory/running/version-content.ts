/** All that a version holds, in the form in which versions are shown and compared. */
import type { UnmanagedText } from "../../../codec/unmanaged-content.ts";
import type { StoredConfiguration } from "../../../graph/running/segment.ts";
import { grouped } from "../../../model/grouped.ts";
import type { DataTree } from "../../../model/tree.ts";
import { displayValue } from "../../../model/value.ts";
import { visibleText } from "../../../model/visible-text.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { openSecretBox } from "../../../runtime/secrets/secrets.ts";
import { readScopeReport } from "../devices/import/device-scope.ts";
import type { ServerContext } from "../server-context.ts";
import { type Audience, shownTree } from "./shown-tree.ts";
import { unmanagedTexts } from "./unmanaged-texts.ts";
import { type VersionTree, deactivatedTree, versionTree } from "./version-tree.ts";

export interface VersionContent extends VersionTree {
  readonly deactivated: DataTree | undefined;
  /** The paths of the other unmanaged nodes that were read, each with a fingerprint of its content. */
  readonly unmanaged: readonly UnmanagedText[];
  /** By path, a line for each node that `tree` lacks. */
  readonly omitted: ReadonlyMap<string, string>;
}

/** A version before anything is hidden, with the profile that says what to hide. */
export interface WholeContent extends Omit<VersionContent, "omitted"> {
  readonly profile: DeviceProfile;
  /** The unmanaged nodes that the read's scope report lists. */
  readonly listed: readonly { readonly path: string; readonly reason: string }[];
}

export async function versionContent(
  context: ServerContext,
  version: StoredConfiguration,
  audience: Audience = "person",
): Promise<VersionContent> {
  return shownContent(await wholeContent(context, version), audience);
}

export async function wholeContent(context: ServerContext, version: StoredConfiguration): Promise<WholeContent> {
  return {
    profile: context.profileOf(await context.device(version.device)),
    ...(await versionTree(context, version)),
    deactivated: await deactivatedTree(context, version),
    unmanaged: await fingerprints(context, version),
    listed: (await readScopeReport(context.store, version.scopeReport))?.unmanaged ?? [],
  };
}

export function shownContent(
  { profile, listed, ...whole }: WholeContent,
  audience: Audience = "person",
): VersionContent {
  const { unmanaged } = whole;
  const shown = shownTree(whole.tree, profile, audience);
  const deactivated = whole.deactivated && shownTree(whole.deactivated, profile, audience).tree;
  const byPath = new Map(unmanaged.map(({ path, text }) => [path, `, ${text}`]));
  const omitted = new Map<string, string>();
  const omit = (path: string, reason: string): void => {
    omitted.set(path, visibleText(`${path} (${reason}${byPath.get(path) ?? ""})`));
  };
  for (const { path } of unmanaged) omit(path, "unmanaged");
  for (const { path, reason } of listed) omit(path, reason);
  for (const path of shown.hidden) omit(path, "may hold a secret");
  return { ...whole, tree: shown.tree, deactivated, omitted };
}

async function fingerprints({ store }: ServerContext, version: StoredConfiguration): Promise<readonly UnmanagedText[]> {
  if (version.unmanaged === undefined) return [];
  const box = await openSecretBox(store.paths.secretKeys);
  const texts = await unmanagedTexts(store, box, version);
  return Array.from(
    grouped(texts, ({ path }) => path),
    ([path, parts]) => {
      const { sealed } = box.seal({ device: version.device, path, type: "string", text: JSON.stringify(parts) });
      return { path, text: displayValue(sealed) };
    },
  );
}
