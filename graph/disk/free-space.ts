import { statfsSync } from "node:fs";
import { StoreError } from "../store-error.ts";
import { inline } from "./files.ts";

/** LadybugDB half-commits on a full disk, so writes stop while `reserveBytes` are still free. Error: `no-space`. */
export async function refuseWithoutSpace(folder: string, reserveBytes: number): Promise<void> {
  const { bavail, bsize } = await inline(() => statfsSync(folder));
  const free = bavail * bsize;
  if (free >= reserveBytes) return;
  const message = `not enough disk space for ${folder}: ${free} bytes are free, and ${reserveBytes} are reserved`;
  throw new StoreError("no-space", message, { free, reserve: reserveBytes });
}
