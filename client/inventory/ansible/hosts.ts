/** Gives each host its variables in Ansible's order of precedence, with group_vars/ and host_vars/. */
import { existsSync } from "node:fs";
import { basename, join, relative, sep } from "node:path";
import { listFiles } from "../../list-files.ts";
import { readTextFile, totalChecker } from "../../text-file.ts";
import { hostOf } from "../grouped-host.ts";
import type { Host } from "../host.ts";
import type { InventoryFilter, Skip } from "../../../model/inventory/secret-filter.ts";
import { type Vars, scalarText } from "../../../model/inventory/variables.ts";
import { foreignYaml, layered, varsOf } from "../variables.ts";
import type { AnsibleGroups } from "./groups.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";
import { type ValueBudget, valuesIn, valuesInLayers } from "../value-budget.ts";
import { getOrCreate } from "../../../model/grouped.ts";

const EXTENSION = /\.(?:ya?ml|json)$/u;
const SUFFIXES = ["", ".yml", ".yaml", ".json"];

interface FileVars {
  /** One for each file. */
  readonly layers: Vars[];
  /** The path of a vault file. */
  unread?: string;
}

/** `folder` is undefined for standard input. */
export async function ansibleHosts(
  groups: AnsibleGroups,
  folder: string | undefined,
  filter: InventoryFilter,
): Promise<readonly Host[]> {
  const { skip } = filter;
  const members = [...groups.hosts.values()].map((host) => ({ ...host, groups: groups.groupsOf(host) }));
  const groupNames = new Set(members.flatMap((host) => host.groups.map(({ name }) => name)));
  const groupFiles = await varsFiles(folder && join(folder, "group_vars"), groupNames, skip, groups.budget);
  const hostFiles = await varsFiles(folder && join(folder, "host_vars"), groups.hosts, skip, groups.budget);
  const layersOf = (host: Omit<(typeof members)[number], "source">): readonly Vars[] => [
    ...host.groups.map(({ vars }) => vars),
    ...host.groups.flatMap(({ name }) => groupFiles.get(name)?.layers ?? []),
    host.vars,
    ...(hostFiles.get(host.name)?.layers ?? []),
  ];
  for (const host of members) groups.budget.spend(host.source, valuesInLayers(layersOf(host)));
  return members.flatMap(({ name, source, ...host }) => {
    const names = host.groups.map((group) => group.name);
    const all = Object.entries(layered(layersOf({ name, ...host })));
    const connection = Object.fromEntries(all.filter(([key]) => key.startsWith("ansible_")));
    const hasAddress = ["ansible_host", "ansible_ssh_host", "tenure_address"].some((each) =>
      all.some(([key]) => key === each),
    );
    if (name === "localhost" && !hasAddress && connection["ansible_connection"] === "local") {
      skip("control node", name);
      return [];
    }
    const read = hostOf(
      {
        name,
        source,
        connection,
        groups: names.filter((each) => each !== "all" && each !== "ungrouped"),
        vars: Object.fromEntries(all.filter(([key]) => !key.startsWith("ansible_"))),
        platform: scalarText(connection["ansible_network_os"])?.split(".").at(-1),
        settings: settingsOf(name, connection),
      },
      filter,
    );
    const unread = hasAddress ? undefined : hostFiles.get(name)?.unread;
    return {
      ...read,
      cli: cliOf(connection),
      warning: unread && `${name} is addressed by its name, because ${unread} was not read`,
    };
  });
}

/** Junos stays on NETCONF. */
function cliOf(vars: Vars): Host["cli"] {
  const isNamed = (variable: string, name: string): boolean => scalarText(vars[variable])?.split(".").at(-1) === name;
  if (!isNamed("ansible_connection", "network_cli") || isNamed("ansible_network_os", "junos")) return undefined;
  return { port: scalarText(vars["ansible_port"] ?? vars["ansible_ssh_port"]) };
}

/** The port of a CLI or HTTP API connection is not that of another provider. */
function settingsOf(name: string, vars: Vars): Host["settings"] {
  const address = scalarText(vars["ansible_host"] ?? vars["ansible_ssh_host"]) ?? name;
  const port = scalarText(vars["ansible_port"] ?? vars["ansible_ssh_port"]);
  const plugin = scalarText(vars["ansible_connection"])?.split(".").at(-1) ?? "local";
  if (plugin === "netconf" || plugin === "gnmi") return { address, port, provider: plugin };
  return { address, port: ["local", "pyez"].includes(plugin) && port !== "22" ? port : undefined };
}

/** By group or host: the first of NAME, NAME.yml, NAME.yaml and NAME.json. A directory gives all its files. */
async function varsFiles(
  folder: string | undefined,
  names: Pick<ReadonlySet<string>, "has">,
  skip: Skip,
  budget: ValueBudget,
): Promise<ReadonlyMap<string, FileVars>> {
  const found = new Map<string, FileVars>();
  if (folder === undefined || !existsSync(folder)) return found;
  const counted = totalChecker(folder, INPUT_LIMITS.inventory);
  for (const path of await listFiles(folder, /[^~]$/u, "follow")) {
    const [first = "", below] = relative(folder, path).split(sep);
    const name = below === undefined ? first.replace(EXTENSION, "") : first;
    if (!names.has(name) || (below !== undefined && basename(path).includes(".") && !EXTENSION.test(path))) continue;
    if (first !== SUFFIXES.map((suffix) => name + suffix).find((each) => existsSync(join(folder, each)))) continue;
    const file = counted(await readTextFile(path, INPUT_LIMITS.inventory, { fallback: "windows-1252" }));
    const own = getOrCreate(found, name, (): FileVars => ({ layers: [] }));
    // A vault file is sometimes left decrypted.
    if (file.text.startsWith("$ANSIBLE_VAULT") || (below !== undefined && /vault|secret/iu.test(basename(path)))) {
      skip("secret", path);
      own.unread = path;
    } else {
      const vars = varsOf(foreignYaml(file));
      budget.spend(path, valuesIn(vars));
      own.layers.push(vars);
    }
  }
  return found;
}
