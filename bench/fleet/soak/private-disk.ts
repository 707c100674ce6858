import { execFileSync } from "node:child_process";
import { appendFileSync, rmSync, statfsSync } from "node:fs";
import { join } from "node:path";
import { isOutOfSpace } from "../../../graph/disk/free-space.ts";

const MIB = 2 ** 20;
/** Only the part in use takes memory. */
const SIZE = "size=16g";

/** A tmpfs over an empty folder. Needs: a mount namespace that ends with this process. */
export class PrivateDisk {
  readonly #folder: string;
  readonly #ballast: string;

  constructor(folder: string) {
    execFileSync("mount", ["-t", "tmpfs", "-o", SIZE, "none", folder]);
    this.#folder = folder;
    this.#ballast = join(folder, "ballast");
  }

  leave(freeMib: number): void {
    const { blocks, bfree, bsize } = statfsSync(this.#folder);
    this.#remount(`size=${(blocks - bfree) * bsize + freeMib * MIB}`);
  }

  /** Leaves zero bytes. */
  fill(): void {
    this.leave(8);
    try {
      appendFileSync(this.#ballast, Buffer.alloc(64 * MIB));
    } catch (error) {
      if (!isOutOfSpace(error)) throw error;
    }
  }

  free(): void {
    this.#remount(SIZE);
    rmSync(this.#ballast, { force: true });
  }

  #remount(size: string): void {
    execFileSync("mount", ["--options-mode", "ignore", "-o", `remount,${size}`, this.#folder]);
  }
}
