/** The files of `tenure simulate`: an inventory, and beside it a private folder with passwords, keys and configuration. */
import { randomBytes } from "node:crypto";
import { existsSync, lstatSync, mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { Labels } from "../../../model/device-metadata.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { CliError } from "../../cli-error.ts";
import { readUserBytesSync } from "../../../runtime/user-file.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export const LAB_USER = "admin";

export interface LabDevice {
  readonly name: string;
  readonly labels?: Labels;
  /** Fields of its simulator file. */
  readonly settings: object;
  readonly configXml?: string;
}

export class LabFolder {
  readonly path: string;
  readonly #inventory: string;

  /** Throws `file-exists` if the inventory is somebody else's file. */
  constructor(inventory: string) {
    this.#inventory = inventory;
    this.path = resolve(dirname(inventory), ".tenure-lab", basename(inventory));
    if (this.#hasInventory() && this.#read("inventory") === undefined)
      throw new CliError({
        code: "file-exists",
        message: `${inventory} exists, and tenure simulate did not write it`,
        remedy: "give another file with --inventory, or remove it",
      });
    writing(() => {
      mkdirSync(dirname(inventory), { recursive: true });
      mkdirSync(this.path, { recursive: true, mode: 0o700 });
    });
    this.#write(".gitignore", "*\n");
    if (this.#read("password") === undefined) this.#write("password", randomBytes(16).toString("hex"));
  }

  /** Returns the path of its simulator file. */
  writeDevice({ name, settings, configXml }: LabDevice): string {
    const users = [{ name: LAB_USER, password: this.#read("password") }];
    const initialConfigFile = configXml === undefined ? undefined : this.#write(`${name}.initial.xml`, configXml);
    return this.#write(`${name}.device.json`, JSON.stringify({ initialConfigFile, ...settings, name, users }));
  }

  /** An edited inventory is never replaced. It is `outdated` if the devices have changed since it was written. */
  writeInventory(text: string): "current" | "outdated" {
    return writing(() => {
      const last = this.#read("inventory");
      if (this.#hasInventory() && readUserBytesSync(this.#inventory, INPUT_LIMITS.inventory).toString() !== last)
        return text === last ? "current" : "outdated";
      this.#write("inventory", text);
      writeFileSync(this.#inventory, text);
      return "current";
    });
  }

  #hasInventory(): boolean {
    return writing(() => lstatSync(this.#inventory, { throwIfNoEntry: false })) !== undefined;
  }

  #read(name: string): string | undefined {
    const path = join(this.path, name);
    return existsSync(path) ? readUserBytesSync(path, INPUT_LIMITS.simulator).toString() : undefined;
  }

  #write(name: string, text: string): string {
    const path = join(this.path, name);
    writing(() => writeFileSync(path, text, { mode: 0o600 }));
    return path;
  }
}

function writing<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    const message = `cannot write the lab's files: ${errorMessage(error)}`;
    throw new CliError({ code: "unwritable", message, remedy: "give another file with --inventory" }, error);
  }
}
