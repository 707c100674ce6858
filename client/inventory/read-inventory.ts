/** Reads an inventory file or directory of any supported format. */
import { statSync } from "node:fs";
import { basename, dirname, relative } from "node:path";
import { listFiles } from "../list-files.ts";
import { type TextFile, readTextFile, totalChecker } from "../text-file.ts";
import { AnsibleGroups } from "./ansible/groups.ts";
import { ansibleHosts } from "./ansible/hosts.ts";
import { readIni } from "./ansible/ini.ts";
import { readYamlInventory } from "./ansible/yaml.ts";
import { csvHosts } from "./csv.ts";
import { type Host, invalidInventory } from "./host.ts";
import { isNornir, nornirHosts } from "./nornir.ts";
import { isRouterDb, routerDbHosts } from "./router-db.ts";
import { InventoryFilter, type Skip } from "../../model/inventory/secret-filter.ts";
import { foreignYaml } from "./variables.ts";
import { INPUT_LIMITS } from "../../model/input-limits.ts";

export const FORMATS = ["csv", "ansible", "nornir", "routerdb"] as const;
export type Format = (typeof FORMATS)[number];

export interface InventoryReading {
  readonly format?: Format | undefined;
  /** The meaning of some CSV headers, by `headerKey`, or of some fields of a router.db, by number. */
  readonly columns?: ReadonlyMap<string, string>;
  /** Labels and variables to import although they look like secrets, as `skipped` names them. */
  readonly notSecret?: readonly string[] | undefined;
}

export interface Inventory {
  readonly format: Format;
  readonly hosts: readonly Host[];
  /** For CSV: which of several columns with one meaning is used. */
  readonly notes?: readonly string[] | undefined;
  /** Names of the columns, variables and files that were left out, by reason. */
  readonly skipped: Readonly<Record<string, readonly string[]>>;
}

/** Throws CliError if the inventory as a whole cannot be read. */
export async function readInventory(path: string, reading: InventoryReading = {}): Promise<Inventory> {
  const skipped = new Map<string, Set<string>>();
  const skip: Skip = (reason, name) => skipped.set(reason, (skipped.get(reason) ?? new Set<string>()).add(name));
  const filter = new InventoryFilter(skip, reading.notSecret ?? []);
  const read = await readHosts(path, reading, filter);
  if (read.hosts.length === 0) throw invalidInventory(path, `no devices found (read as ${read.format})`);
  const hosts = read.hosts.map((host) => filter.finish(host));
  return { ...read, hosts, skipped: Object.fromEntries([...skipped].map(([reason, names]) => [reason, [...names]])) };
}

async function readHosts(
  path: string,
  { format, columns = new Map() }: InventoryReading,
  filter: InventoryFilter,
): Promise<Omit<Inventory, "skipped">> {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
  if (isFolder && format === "routerdb") throw invalidInventory(path, "is a directory", "name the router.db in it");
  const files = await readSources(path, isFolder ? await inventoryFiles(path) : [path]);
  const main = isFolder ? files.find(({ name }) => /^hosts\.ya?ml$/u.test(basename(name))) : files[0];
  if (main !== undefined && (format === undefined ? isRouterDb(main) : format === "routerdb"))
    return { format: "routerdb", hosts: routerDbHosts(main, columns, filter) };
  if (main !== undefined && (format ?? syntaxOf(main)) === "csv")
    return { format: "csv", ...csvHosts(main, columns, filter) };
  const document = main !== undefined && syntaxOf(main) === "yaml" ? foreignYaml(main) : undefined;
  if (format === undefined ? isNornir(document) : format === "nornir")
    return { format: "nornir", hosts: await nornirHosts(isFolder ? (main?.name ?? path) : path, document, filter) };
  const groups = new AnsibleGroups();
  for (const file of files) {
    if (syntaxOf(file) === "yaml") readYamlInventory(file === main ? document : foreignYaml(file), groups);
    else readIni(file, groups);
  }
  return {
    format: "ansible",
    hosts: await ansibleHosts(groups, isFolder ? path : path === "-" ? undefined : dirname(path), filter),
  };
}

async function inventoryFiles(folder: string): Promise<readonly string[]> {
  const paths = await listFiles(folder, /^[^.~]+$|\.(?:ya?ml|json|ini)$/u, "follow");
  return paths.filter((path) => !/(?:^|\/)(?:group|host)_vars\//u.test(relative(folder, path)));
}

async function readSources(name: string, paths: readonly string[]): Promise<readonly TextFile[]> {
  const counted = totalChecker(name, INPUT_LIMITS.inventory);
  const files: TextFile[] = [];
  for (const path of paths) files.push(counted(await readSource(path)));
  return files;
}

async function readSource(path: string): Promise<TextFile> {
  const file = await readTextFile(path, INPUT_LIMITS.inventory, { fallback: "windows-1252" });
  if (/^(?:\$ANSIBLE_VAULT|#!\/)/u.test(file.text))
    throw invalidInventory(
      file.name,
      "the inventory is encrypted or a script",
      "load the output of: ansible-inventory -i FILE --list",
    );
  // The YAML reader names a fence itself.
  if (syntaxOf(file) !== "yaml" && /^```/mu.test(file.text.trimStart().split("\n", 1).join()))
    throw invalidInventory(file.name, "the file starts with a Markdown code fence", "remove the ``` lines");
  return file;
}

/** By the extension, else by the first line that is not a comment. */
function syntaxOf({ name, text }: TextFile): "csv" | "yaml" | "ini" {
  if (/\.[ct]sv$/iu.test(name)) return "csv";
  if (/\.ini$/iu.test(name)) return "ini";
  const first = /^[ \t]*([^#;\s].{0,65536})/mu.exec(text)?.[1] ?? "";
  if (/\.(?:ya?ml|json)$/iu.test(name) || /^(?:---|\{|\S+:(?:\s|$))/u.test(first)) return "yaml";
  const isRow = !first.includes("=") && /^[^[#]*[,;\t|]/u.test(first.trimEnd());
  return isRow || /^"?sep=/u.test(first) ? "csv" : "ini";
}
