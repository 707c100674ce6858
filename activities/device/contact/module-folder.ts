/** The modules that a user gave with `--yang`. A text is loaded only when it is selected. */
import type { GivenModulesDocument, ModuleFolderDocument } from "../../../contract/module-documents.ts";
import { compareText } from "../../../model/compare-text.ts";
import { outlineModule } from "../../../model/module-outline.ts";
import type { AdvertisedModule } from "../../../providers/capability.ts";
import type { ReadDocument } from "../../../graph/documents/typed-documents.ts";

export interface FolderFile extends Omit<ModuleFolderDocument["files"][number], "text"> {
  readonly load: () => Promise<string>;
}

export type WantedModule = Pick<AdvertisedModule, "name" | "revision" | "version">;

export async function readModuleFolder(read: ReadDocument, digest: string | undefined): Promise<readonly FolderFile[]> {
  if (digest === undefined) return [];
  const document = JSON.parse(await read(digest)) as GivenModulesDocument | ModuleFolderDocument;
  if (document.format === "tenure-given-modules/1") return folderOfTexts(document.modules);
  return document.files.map(({ text, ...file }) => ({ ...file, load: () => read(text) }));
}

export function folderOfTexts(modules: GivenModulesDocument["modules"]): readonly FolderFile[] {
  return modules.flatMap(({ name: path, text }) => {
    const outline = outlineModule(text);
    return outline === undefined ? [] : [{ ...outline, path, load: () => Promise.resolve(text) }];
  });
}

export function isWanted(found: WantedModule, { revision, version }: WantedModule): boolean {
  if (revision !== undefined) return found.revision === revision;
  return version === undefined || found.version === undefined || found.version === version;
}

/**
 * The wanted revision; else the next newer one, which only adds to it (RFC 7950, 11); else the newest. Of copies, the
 * one nearest to the top of the folder.
 */
export function bestFile(folder: readonly FolderFile[], wanted: WantedModule): FolderFile | undefined {
  const depth = ({ path }: FolderFile): number => path.split("/").length;
  const files = folder
    .filter(({ name }) => name === wanted.name)
    .sort((a, b) => compareText(b.revision ?? "", a.revision ?? "") || depth(a) - depth(b));
  const newer = files.filter(({ revision = "" }) => wanted.revision !== undefined && revision > wanted.revision).at(-1);
  return files.find((file) => isWanted(file, wanted)) ?? newer ?? files[0];
}
