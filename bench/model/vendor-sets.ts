/** Published vendor modules below `TENURE_VENDOR_DIR`, laid out as OWNER/REPOSITORY[@TAG]/path. */
import { join } from "node:path";
import { readYangFolder } from "../../client/yang-folder.ts";
import type { YangSource } from "../../model/yang/compile-yang.ts";

const JUNOS = "Juniper/yang/24.4/24.4R1/native/conf-and-rpcs";

export const IOS_XR: readonly string[] = ["YangModels/yang/vendor/cisco/xr/7112"];
export const JUNOS_QFX: readonly string[] = [`${JUNOS}/common`, `${JUNOS}/junos-qfx/conf`];

export async function readVendorSet(root: string, folders: readonly string[]): Promise<readonly YangSource[]> {
  const files = await Promise.all(folders.map((folder) => readYangFolder(join(root, folder))));
  return files.flat().map(({ source }) => source);
}
