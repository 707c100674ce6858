/** Nornir's SimpleInventory: a hosts file, with groups.yaml and defaults.yaml beside it. */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { type PositionedValue, asTyped } from "../../codec/yaml/positioned-value.ts";
import { readTextFile } from "../text-file.ts";
import { hostOf } from "./grouped-host.ts";
import type { Host, Skip } from "./host.ts";
import {
  type Vars,
  definedOf,
  entriesOf,
  foreignYaml,
  isList,
  layered,
  mapOf,
  scalarText,
  sourceOf,
  varsOf,
} from "./variables.ts";

const FIELDS = ["hostname", "port", "username", "password", "platform", "groups", "data", "connection_options"];
/** Connection plugins and their protocols. */
const PLUGINS = { ncclient: "netconf", netconf: "netconf", scrapli_netconf: "netconf", pygnmi: "gnmi" };

export function isNornir(document: PositionedValue | undefined): boolean {
  return entriesOf(document, "hosts or groups").some(
    ({ value }) => value.kind === "map" && value.entries.some(({ key }) => FIELDS.includes(key)),
  );
}

export async function nornirHosts(
  path: string,
  document: PositionedValue | undefined,
  skip: Skip,
): Promise<readonly Host[]> {
  const groups = new Map(
    entriesOf(await beside(path, "groups"), "groups").map(({ key, value }) => [key, fieldsOf(value)]),
  );
  const defaults = fieldsOf(await beside(path, "defaults"));
  return entriesOf(document, "hosts").map(({ key: name, position, value }) => {
    const own = fieldsOf(value);
    const names = [...ancestors(own, groups, new Set())];
    const layers = [own, ...names.map((group) => groups.get(group) ?? {}), defaults].reverse();
    const connection = layered(layers.map(definedOf));
    const vars = layered(layers.map((layer) => mapOf(layer["data"])));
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
      skip,
    );
    const unknown = names.find((group) => !groups.has(group));
    return unknown === undefined
      ? host
      : { ...host, problem: `group ${unknown} is not in groups.yaml beside the hosts file` };
  });
}

/** Nornir reads YAML 1.2, in which yes, no, on and off are strings. */
function fieldsOf(data: PositionedValue | undefined): Vars {
  return varsOf(data && asTyped(data, ({ written = "" }) => !/^(?:true|false)$/iu.test(written)));
}

async function beside(path: string, name: string): Promise<PositionedValue | undefined> {
  const file = ["yaml", "yml"]
    .map((extension) => join(dirname(path), `${name}.${extension}`))
    .find((each) => existsSync(each));
  return file === undefined || path === "-" ? undefined : foreignYaml(await readTextFile(file));
}

/** Depth first, in the order of precedence. */
function ancestors(
  { groups: parents = [] }: Vars,
  groups: ReadonlyMap<string, Vars>,
  found: Set<string>,
): ReadonlySet<string> {
  for (const name of (isList(parents) ? parents : [parents]).flatMap((each) => scalarText(each) ?? [])) {
    if (!found.has(name)) ancestors(groups.get(name) ?? {}, groups, found.add(name));
  }
  return found;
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
