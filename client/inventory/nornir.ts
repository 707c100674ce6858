/** Nornir's SimpleInventory: a hosts file with groups.yaml and defaults.yaml beside it, or a configuration that names them. */
import { existsSync } from "node:fs";
import { dirname, isAbsolute, join } from "node:path";
import { valueAt } from "../../codec/yaml/document-fields.ts";
import { type PositionedValue, asTyped } from "../../codec/yaml/positioned-value.ts";
import { readTextFile } from "../text-file.ts";
import { hostOf } from "./grouped-host.ts";
import { type Host, invalidInventory } from "./host.ts";
import type { InventoryFilter } from "../../model/inventory/secret-filter.ts";
import { type Vars, definedOf, isList, mapOf, scalarText } from "../../model/inventory/variables.ts";
import { entriesOf, foreignYaml, layered, sourceOf, varsOf } from "./variables.ts";
import { INPUT_LIMITS } from "../../model/input-limits.ts";
import { ValueBudget, valuesInLayers } from "./value-budget.ts";

const FIELDS = ["hostname", "port", "username", "password", "platform", "groups", "data", "connection_options"];
/** Connection plugins and their protocols. */
const PLUGINS = { ncclient: "netconf", netconf: "netconf", scrapli_netconf: "netconf", pygnmi: "gnmi" };

export function isNornir(document: PositionedValue | undefined): boolean {
  return (
    configOf(document) !== undefined ||
    entriesOf(document, "hosts or groups").some(
      ({ value }) => value.kind === "map" && value.entries.some(({ key }) => FIELDS.includes(key)),
    )
  );
}

export async function nornirHosts(
  path: string,
  document: PositionedValue | undefined,
  filter: InventoryFilter,
): Promise<readonly Host[]> {
  const config = configOf(document);
  const { plugin = "SimpleInventory", options } = config ?? {};
  if (plugin !== "SimpleInventory")
    throw invalidInventory(
      path,
      "this configures an inventory plugin, which Tenure does not run",
      "export the devices as CSV",
    );
  const read = (name: string, option: string): Promise<PositionedValue | undefined> =>
    readPart(path, name, scalarText(mapOf(options)[option]));
  const hosts = config === undefined ? document : await read("hosts", "host_file");
  const groups = new Map(
    entriesOf(await read("groups", "group_file"), "groups").map(({ key, value }) => [key, elementOf(value)]),
  );
  const defaults = elementOf(await read("defaults", "defaults_file"));
  const budget = new ValueBudget();
  const members = entriesOf(hosts, "hosts").map(({ key: name, position, value }) => {
    const own = elementOf(value);
    const names = ancestors(own, groups);
    const elements = [own, ...names.flatMap((group) => groups.get(group) ?? []), defaults].reverse();
    budget.spend(sourceOf(position), valuesInLayers(elements.flatMap(({ fields, data }) => [fields, data])));
    return { name, position, names, elements };
  });
  return members.map(({ name, position, names, elements }) => {
    const layers = elements.map(({ fields }) => fields);
    const connection = layered(layers.map(definedOf));
    const vars = layered(elements.map(({ data }) => data));
    const settings = settingsOf(layers, { hostname: name, ...connection });
    const host = hostOf(
      {
        source: sourceOf(position),
        name,
        groups: names,
        platform: scalarText(connection["platform"]),
        vars,
        connection,
        settings,
      },
      filter,
    );
    const unknown = names.find((group) => !groups.has(group));
    return unknown === undefined
      ? host
      : {
          ...host,
          problem: `group ${unknown} is not defined; put groups.yaml beside the hosts file, or load Nornir's config.yaml`,
        };
  });
}

/** A host, a group or the defaults. A null field is inherited; a null in `data` overrides. */
interface Element {
  readonly fields: Vars;
  readonly data: Vars;
}

function elementOf(value: PositionedValue | undefined): Element {
  return { fields: { ...fieldsOf(value), data: undefined }, data: fieldsOf(value && valueAt(value, ["data"])) };
}

/** Nornir reads YAML 1.2, in which yes, no, on and off are strings. */
function fieldsOf(data: PositionedValue | undefined): Vars {
  return varsOf(data && asTyped(data, ({ written = "" }) => !/^(?:true|false)$/iu.test(written)));
}

/** The `inventory` section, if the document is Nornir's configuration. */
function configOf(document: PositionedValue | undefined): Vars | undefined {
  const section = document && valueAt(document, ["inventory"]);
  const isConfig = section?.kind === "map" && section.entries.some(({ key }) => key === "plugin" || key === "options");
  return isConfig ? varsOf(section) : undefined;
}

/** The file that the configuration names, else NAME.yaml beside `path`. As in Nornir, only the hosts file must exist. */
async function readPart(path: string, name: string, given: string | undefined): Promise<PositionedValue | undefined> {
  const paths = (given === undefined ? [`${name}.yaml`, `${name}.yml`] : [given]).map((each) =>
    isAbsolute(each) ? each : join(dirname(path), each),
  );
  const file = paths.find((each) => path !== "-" && existsSync(each)) ?? (name === "hosts" ? paths[0] : undefined);
  return file === undefined
    ? undefined
    : foreignYaml(await readTextFile(file, INPUT_LIMITS.inventory, { fallback: "windows-1252" }));
}

/** Depth first, in the order of precedence. */
function ancestors(element: Element, groups: ReadonlyMap<string, Element>): readonly string[] {
  const found = new Set<string>();
  const pending = parentsOf(element).reverse();
  for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
    if (found.has(name)) continue;
    found.add(name);
    for (const parent of parentsOf(groups.get(name)).reverse()) pending.push(parent);
  }
  return [...found];
}

function parentsOf(element: Element | undefined): string[] {
  const parents = element?.fields["groups"] ?? [];
  return (isList(parents) ? parents : [parents]).flatMap((each) => scalarText(each) ?? []);
}

/** A host's own port 22 is that of its CLI. */
function settingsOf(layers: readonly Vars[], { hostname, port }: Vars): Host["settings"] {
  const general = { address: scalarText(hostname), port: scalarText(port) === "22" ? undefined : scalarText(port) };
  for (const [plugin, provider] of Object.entries(PLUGINS)) {
    const options = layers
      .map((layer) => mapOf(layer["connection_options"])[plugin])
      .filter((each) => each !== undefined);
    if (options.length === 0) continue;
    const own = layered(options.map(mapOf));
    return { provider, address: scalarText(own["hostname"]) ?? general.address, port: scalarText(own["port"] ?? port) };
  }
  return general;
}
