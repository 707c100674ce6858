/**
 * The `router.db` of Oxidized and RANCID. It has no header, and any field may be a password, so only fields that are
 * recognised by their value, or named with `--column`, are used:
 *
 *     core1.example.net;cisco;up;a comment
 *     sw1:procurve:backup:s3cret
 *     fw1:192.0.2.1:fortios:backup:s3cret:enable-word
 */
import { isIP, isIPv6 } from "node:net";
import { basename } from "node:path";
import type { InventoryFilter } from "../../model/inventory/secret-filter.ts";
import { definedOf, scalarText } from "../../model/inventory/variables.ts";
import { type TextFile, checkedFile } from "../text-file.ts";
import { type Column, columnOf } from "./csv-columns.ts";
import { type Host, invalidInventory } from "./host.ts";
import { type RouterModel, routerModel } from "./router-models.ts";
import { INPUT_LIMITS } from "../../model/input-limits.ts";
import { ValueBudget } from "./value-budget.ts";

interface Row {
  readonly source: string;
  readonly fields: readonly string[];
  readonly address: string | undefined;
  readonly port: string | undefined;
  readonly model: RouterModel | undefined;
  /** The second field may be a group, a port or a host name. */
  readonly skipsSecond: boolean;
  /** The fields after the model. RANCID's first is the state. */
  readonly rest: readonly string[];
}

const STATE = /^(?:up|down)$/iu;
/** With or without a port. A malformed IPv4 address is reported later. */
const ADDRESS = /^(?:\d+(?:\.\d+){3}(?:\/\d+)?|\[[\da-f:.]+\])(?::\d+)?$/iu;
const HOST_NAME = /^[\w-]+(?:\.[\w-]+)+(?::\d+)?$/u;

/** By its name, or by a known model in its first row. */
export function isRouterDb(file: TextFile): boolean {
  if (/\.(?:[ct]sv|ini|ya?ml|json)$/iu.test(file.name)) return false;
  if (/router\.db|\.db$/iu.test(basename(file.name))) return true;
  const [first] = rowsOf(file);
  return first?.model !== undefined && !/^[^\S\r\n]*[^#\s]\S*:(?:\s|$)/mu.test(file.text);
}

/** `mapped` has the meanings of further fields, by their number from 1. */
export function routerDbHosts(
  file: TextFile,
  mapped: ReadonlyMap<string, string>,
  filter: InventoryFilter,
): readonly Host[] {
  const columns = numberedColumns(file, mapped);
  const budget = new ValueBudget();
  const rows = Array.from(rowsOf(checkedFile(file, INPUT_LIMITS.inventoryRows)), (row) => {
    budget.spend(row.source, row.fields.length);
    return row;
  });
  const hasStates = rows.filter(({ rest: [state = ""] }) => STATE.test(state)).length * 2 > rows.length;
  const hosts = rows.flatMap((row) => {
    if (row.fields.length < 2) return malformedRow(row);
    const state = row.rest[0]?.toLowerCase();
    // RANCID collects a device only in the state `up`.
    if (state === "down" || (hasStates && state !== "up")) {
      filter.skip("not up", row.fields[0] ?? "");
      return [];
    }
    const firstUnused = row.fields.length - row.rest.length;
    const hasUnused = row.rest.some((field, at) => field !== "" && !columns.has(firstUnused + at));
    if (hasUnused && state !== "up") filter.skip("secret", "the fields after the model");
    return hostOf(row, columns, filter);
  });
  const warning = portWarning(rows, columns);
  if (warning === undefined) return hosts;
  return hosts.map((host, at) =>
    at > 0 ? host : { ...host, warning: [host.warning ?? [], warning].flat().join(". ") },
  );
}

/** One for the file, if a field after the model is a possible port in every row that has it. It may also be a password. */
function portWarning(rows: readonly Row[], columns: ReadonlyMap<number, Column>): string | undefined {
  if (rows.some(({ port }) => port !== undefined) || [...columns.values()].some(({ name }) => name === "port"))
    return undefined;
  const isPort = new Map<number, boolean>();
  for (const { fields, rest } of rows)
    for (const [at, field] of fields.entries()) {
      if (at < fields.length - rest.length || field === "" || columns.has(at)) continue;
      isPort.set(at, isPort.get(at) !== false && /^[1-9]\d{0,4}$/u.test(field) && Number(field) <= 65_535);
    }
  const number = [...isPort].flatMap(([at, fits]) => (fits ? String(at + 1) : []))[0];
  return number && `field ${number} is not used; if it is the SSH port, add --column ${number}=port`;
}

function numberedColumns({ name }: TextFile, mapped: ReadonlyMap<string, string>): ReadonlyMap<number, Column> {
  const entries = Array.from(mapped, ([key, meaning]) => {
    if (/^[1-9]\d*$/u.test(key)) return [Number(key) - 1, columnOf(meaning)] as const;
    throw invalidInventory(name, "a router.db has no header", "number the field from 1, as in --column 3=label.site");
  });
  return new Map(entries);
}

/** Lazy, because the first row of a file of any format is read. Ignores the text beyond the limits. */
function* rowsOf({ name, text }: TextFile): Generator<Row> {
  const { lines, lineLength } = INPUT_LIMITS.inventoryRows;
  for (const [at, whole] of text.split(/\r\n?|\n/u, lines).entries()) {
    const line = whole.slice(0, lineLength);
    const fields = fieldsOf(line.replace(/[\u200B\uFEFF]/gu, "").replace(/(?:^|\s)#.*/u, ""));
    if (fields.some((field) => field !== "")) yield rowOf(`${name}:${String(at + 1)}`, fields);
  }
}

/** A password may contain the other separator, so the first one counts. */
function fieldsOf(line: string): readonly string[] {
  const [head = ""] = line.split(";", 1);
  const hasSemicolons = !head.includes(":") || isIPv6(head.trim());
  const fields = hasSemicolons ? line.split(";") : splitAtColons(line);
  return fields.map((field) => field.trim().replace(/^"(.*)"$/u, "$1"));
}

/** Not at those of an IPv6 address in brackets. A line has no line feed, so one can mark the separators. */
function splitAtColons(line: string): readonly string[] {
  const marked = (run: string): string => (run.endsWith("]") ? run : run.replaceAll(":", "\n"));
  return line.replace(/:[\da-f:.]*(?:\](?=:|$))?/giu, marked).split("\n");
}

/** The model follows the name, or an address and its port, or one other field. */
function rowOf(source: string, fields: readonly string[]): Row {
  const [, second = "", third = ""] = fields;
  const isBeforeModel = routerModel(second) === undefined && routerModel(third) !== undefined;
  const address = isAddress(second) || (isBeforeModel && HOST_NAME.test(second)) ? second : undefined;
  const port = address !== undefined && /^\d{1,5}$/u.test(third) ? third : undefined;
  const modelAt = 1 + Number(address !== undefined || isBeforeModel) + Number(port !== undefined);
  const model = routerModel(fields[modelAt]);
  const skipsSecond = isBeforeModel && address === undefined && second !== "";
  const row = { source, fields, address, port, model, skipsSecond, rest: fields.slice(modelAt + 1) };
  return modelAt === 1 && isAddress(third) ? { ...row, address: third, rest: fields.slice(3) } : row;
}

function isAddress(field: string): boolean {
  return isIP(field) !== 0 || ADDRESS.test(field);
}

/** Without its text, which may be the end of a password. */
function malformedRow({ source }: Row): Host {
  const problem = "expected NAME:MODEL, NAME:ADDRESS:MODEL or NAME;TYPE;STATE";
  return { source, name: "", settings: {}, labels: {}, variables: {}, problem };
}

function hostOf(row: Row, columns: ReadonlyMap<number, Column>, filter: InventoryFilter): Host {
  const { source, fields, model } = row;
  const valuesOf = (kind: Column["kind"]): Readonly<Record<string, string>> => {
    const named = [...columns].filter(([at, column]) => column.kind === kind && (fields[at] ?? "") !== "");
    return Object.fromEntries(named.map(([at, { name }]) => [name, fields[at] ?? ""]));
  };
  const { name = fields[0] ?? "", ...given } = valuesOf("field");
  const settings = { address: row.address ?? fields[0], port: row.port, ...given };
  const labels = Object.entries(filter.clean(valuesOf("label"), {})).map(
    ([key, value]) => [key, scalarText(value)] as const,
  );
  return {
    source,
    name,
    settings,
    cli: model?.hasYang === true ? undefined : { port: undefined, profile: model?.profile },
    labels: definedOf({ platform: model?.platform, ...Object.fromEntries(labels) }),
    variables: filter.clean(valuesOf("var"), {}),
    warning: warningOf(row, columns),
  };
}

function warningOf({ model, skipsSecond }: Row, columns: ReadonlyMap<number, Column>): string | undefined {
  if (model === undefined) return "unknown model; the profile is chosen by the device's version";
  if (!skipsSecond || columns.has(1)) return undefined;
  return "field 2 is not used; name it with --column 2=address, 2=port or 2=label.group";
}
