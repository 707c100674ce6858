/** CSV as spreadsheets save it: any usual separator, a `sep=` line, title rows, empty rows and repeated headers. */
import { CsvError, parse } from "csv-parse/sync";
import { LABEL_VALUE, type Variable } from "../../model/device-metadata.ts";
import { grouped } from "../../model/grouped.ts";
import { type TextFile, checkedFile } from "../text-file.ts";
import { type Column, columnsOf, headerKey, isUsualLabel, rankOf } from "./csv-columns.ts";
import { type Host, invalidInventory } from "./host.ts";
import type { InventoryFilter, Skip } from "../../model/inventory/secret-filter.ts";
import { isSecretName } from "../../model/inventory/secret-patterns.ts";
import { definedOf, scalarText } from "../../model/inventory/variables.ts";
import { numberOrText } from "./variables.ts";
import { INPUT_LIMITS, INVENTORY_COLUMNS, countText } from "../../model/input-limits.ts";
import { ValueBudget } from "./value-budget.ts";

interface Row {
  readonly source: string;
  readonly cells: readonly string[];
}

type HeadedColumn = Column & {
  readonly at: number;
  readonly header: string;
  readonly rank: number;
  /** A value that cannot be a label is left out, and the row is loaded. */
  readonly isOptional: boolean;
};

export interface CsvInventory {
  readonly hosts: readonly Host[];
  readonly notes: readonly string[];
}

const SEPARATORS = [",", ";", "\t", "|"];
const TITLE_LINES = 30;
/** Ambiguous: `100,200` may be two VLANs, and `65.001` an AS number. */
const FORMATTED_NUMBER =
  /^-?(?:\d{1,3}(?:[,'\s]\d{3})+|\d{1,3}(?:\.\d{3}){1,2}|\d+[.,]0+|\d[.,]\d+E\+\d+|[\uFF10-\uFF19]+)$/u;
const FORMULA_ERROR = /^#(?:N\/A|REF!|VALUE!|NAME\?|DIV\/0!|NUM!)$/u;

export function csvHosts(file: TextFile, mapped: ReadonlyMap<string, string>, filter: InventoryFilter): CsvInventory {
  const { text } = checkedFile({ ...file, text: withoutEmptyEnd(file.text) }, INPUT_LIMITS.inventoryRows);
  const lines = text.split(/\r\n?|\n/u);
  const { at, separator } = findHeader(file.name, lines, mapped);
  const [header, ...all] = rowsOf(file.name, lines.slice(at).join("\n"), separator, at + 1);
  if (header === undefined) return { hosts: [], notes: [] };
  const columns = checkedColumns(header, mapped, filter.skip);
  const repeated = header.cells.join();
  const rows = all.filter(
    ({ cells }) => cells.some((cell) => cell !== "") && cells.join() !== repeated && !isComment(cells),
  );
  const warnings = [numberWarning(rows, columns), snmpWarning(rows, columns)];
  const hasSecrets = columns.some(({ kind, name }) => kind !== "field" && isSecretName(name));
  return {
    hosts: rows.map((row) => ({
      ...hostOfRow(row, columns.slice(0, row.cells.length), filter),
      problem: rowProblem(row.cells, columns, hasSecrets),
      warning: warnings.flatMap((each) => (each?.row === row ? each.text : [])).join(". ") || undefined,
    })),
    notes: byMeaning(columns)
      .filter((same) => same.length > 1)
      .map((same) => `${meaningOf(same[0])} is read from ${same.map(quotedHeader).join(", else ")}`),
  };
}

/** A spreadsheet may export a million empty rows after its data. They do not count as lines. */
function withoutEmptyEnd(text: string): string {
  let end = text.length;
  for (let at = end - 1; at >= 0 && ",;\t| \r\n".includes(text.charAt(at)); at -= 1)
    if (text[at] === "\n" || text[at] === "\r") end = at;
  return text.slice(0, end);
}

/** One for the file, at the first row that needs it. */
interface Warning {
  readonly row: Row;
  readonly text: string;
}

/** A monitoring system exports the port at which it polls. */
function snmpWarning(rows: readonly Row[], columns: readonly HeadedColumn[]): Warning | undefined {
  const port = columns.find(({ kind, name }) => kind === "field" && name === "port");
  if (port === undefined) return undefined;
  const transport = columns.find(({ header }) => headerKey(header) === "transport")?.at ?? -1;
  const isUsual = ({ cells }: Row): boolean => cells[port.at] === "161";
  const row = rows.find((each) => isUsual(each) || /^udp/iu.test(each.cells[transport] ?? ""));
  if (row === undefined) return undefined;
  const problem = isUsual(row) ? "161 is the port of SNMP" : "a UDP port is probably that of SNMP";
  return { row, text: `${problem}; to use the default port, add --column ${headerKey(port.header)}=ignore` };
}

function numberWarning(rows: readonly Row[], columns: readonly HeadedColumn[]): Warning | undefined {
  const isFormatted = ({ cells }: Row, { kind, at }: HeadedColumn): boolean =>
    kind === "var" && FORMATTED_NUMBER.test(cells[at] ?? "");
  const formatted = (row: Row): readonly HeadedColumn[] =>
    columns.slice(0, row.cells.length).filter((column) => isFormatted(row, column));
  const affected = [...new Set(rows.flatMap(formatted))].sort((a, b) => a.at - b.at);
  const row = rows.find((each) => formatted(each).length > 0);
  const names = affected.map(({ name }) => `var.${name}`).join(", ");
  const text =
    affected.length === 1
      ? `${names} is read as a string; if it is an integer, remove the number format of the column`
      : `${names} are read as strings; if they are integers, remove the number format of the columns`;
  return row && { row, text };
}

/** The imported columns, grouped by what they give, the preferred one first. */
function byMeaning(columns: readonly HeadedColumn[]): readonly (readonly HeadedColumn[])[] {
  const imported = columns.filter(({ kind }) => kind === "field" || kind === "label" || kind === "var");
  return [...grouped(imported, meaningOf).values()].map((same) => [...same].sort((a, b) => a.rank - b.rank));
}

function meaningOf(column: Column | undefined): string {
  return column === undefined ? "" : `${column.kind === "field" ? "" : `${column.kind}.`}${column.name}`;
}

function quotedHeader({ header }: HeadedColumn): string {
  return JSON.stringify(header);
}

function isComment([first = ""]: readonly string[]): boolean {
  return first.startsWith("#") && !FORMULA_ERROR.test(first);
}

/** The line and separator that give a name column and the most other known ones. */
function findHeader(
  source: string,
  lines: readonly string[],
  mapped: ReadonlyMap<string, string>,
): { readonly at: number; readonly separator: string } {
  const declared = /^"?sep=(.)/iu.exec(lines[0] ?? "")?.[1];
  const candidates = lines.slice(0, TITLE_LINES).flatMap((line, at) =>
    (declared === undefined ? SEPARATORS : [declared]).flatMap((separator) => {
      const columns = columnsOf(line.replaceAll('"', "").split(separator).map(cleanCell), mapped);
      const known = columns.filter(({ kind }) => kind === "field" || kind === "label" || kind === "var").length;
      return columns.some(({ kind, name }) => kind === "field" && name === "name") ? [{ at, separator, known }] : [];
    }),
  );
  const [best] = candidates.sort((a, b) => b.known - a.known);
  if (best !== undefined) return best;
  throw invalidInventory(
    source,
    "no header row with a column name, device or hostname",
    "add a header such as name,address, or use --column HEADER=name",
  );
}

function rowsOf(source: string, text: string, delimiter: string, firstLine: number): readonly Row[] {
  const rows: Row[] = [];
  const budget = new ValueBudget();
  let line = firstLine;
  try {
    parse(text, {
      delimiter,
      ltrim: delimiter !== "\t",
      relaxColumnCount: true,
      relaxQuotes: true,
      onRecord: (cells, { lines }) => {
        budget.spend(`${source}:${String(line)}`, cells.filter((cell) => cell !== "").length);
        rows.push({ source: `${source}:${String(line)}`, cells: cells.map(cleanCell) });
        line = firstLine + lines;
        return null;
      },
    });
  } catch (error) {
    // The parser's message may quote a password.
    throw error instanceof CsvError
      ? invalidInventory(`${source}:${String(line)}`, "a quoted cell is not closed")
      : error;
  }
  return rows;
}

/** Exports write `="007"` to keep a number as text. */
function cleanCell(cell: string): string {
  return cell
    .replace(/[\u200B\uFEFF]/gu, "")
    .trim()
    .replace(/^="(.*)"$/u, "$1")
    .normalize();
}

function checkedColumns(
  { source, cells }: Row,
  mapped: ReadonlyMap<string, string>,
  skip: Skip,
): readonly HeadedColumn[] {
  if (cells.filter((cell) => cell !== "").length > INVENTORY_COLUMNS)
    throw invalidInventory(
      source,
      `more than ${countText(INVENTORY_COLUMNS)} columns, the limit for a CSV inventory`,
      "remove the columns that are not imported",
    );
  const missing = [...mapped.keys()].find((key) => !cells.some((cell) => headerKey(cell) === key));
  if (missing !== undefined) throw invalidInventory(source, `--column names ${missing}, but there is no such column`);
  const columns = columnsOf(cells, mapped).map((column, at) => {
    const header = cells[at] ?? "";
    return { ...column, at, header, rank: rankOf(header, mapped), isOptional: isUsualLabel(header, mapped) };
  });
  for (const { kind, name } of columns)
    if (kind === "secret" || kind === "unknown") skip(kind === "secret" ? kind : "unknown column", name);
  const conflicts = byMeaning(columns)
    .flatMap((same) => [...grouped(same, ({ rank }) => String(rank)).values()])
    .filter((equal) => equal.length > 1)
    .map((equal) => {
      const numbers = equal
        .map(({ at }) => String(at + 1))
        .join(", ")
        .replace(/, (?=\d+$)/u, " and ");
      return `columns ${numbers} (${equal.map(quotedHeader).join(", ")}) ${equal.length > 2 ? "all" : "both"} give ${meaningOf(equal[0])}`;
    });
  if (conflicts.length > 0)
    throw invalidInventory(
      source,
      conflicts.join("; "),
      "keep one of each: rename the others, or use --column HEADER=ignore",
    );
  return columns;
}

function hostOfRow({ source, cells }: Row, columns: readonly HeadedColumn[], filter: InventoryFilter): Host {
  const filled = columns.filter(({ at }) => (cells[at] ?? "") !== "").sort((a, b) => b.rank - a.rank);
  // The preferred column comes last, and overrides the others.
  const valuesOf = <T>(kind: Column["kind"], read: (cell: string) => T): Readonly<Record<string, T>> =>
    Object.fromEntries(
      filled.filter((each) => each.kind === kind).map(({ name, at }) => [name, read(cells[at] ?? "")]),
    );
  const { name = "", ...given } = valuesOf("field", String);
  const isAddress = filled.some((each) => each.kind === "field" && each.isAddress === true);
  const settings = isAddress ? { address: name, ...given } : given;
  const all = { ...valuesOf("label", String), ...valuesOf("var", String), ...valuesOf("secret", String) };
  const labelColumns = new Map(filled.filter(({ kind }) => kind === "label").map((each) => [each.name, each]));
  const labels = Object.entries(filter.clean(valuesOf("label", String), all)).filter(([key, value]) => {
    const column = labelColumns.get(key);
    const isLeftOut = column?.isOptional === true && !LABEL_VALUE.test(scalarText(value) ?? "");
    if (isLeftOut) filter.skip("invalid label value", key);
    return !isLeftOut;
  });
  return {
    source,
    name,
    settings,
    labels: definedOf(Object.fromEntries(labels.map(([key, value]) => [key, scalarText(value)]))),
    variables: filter.clean(valuesOf("var", cellVariable), all),
  };
}

function cellVariable(cell: string): Variable {
  return /^(?:true|false)$/iu.test(cell) ? cell.toLowerCase() === "true" : numberOrText(cell);
}

/** With shifted cells, a password could be taken for a label. */
function rowProblem(cells: readonly string[], columns: readonly Column[], hasSecrets: boolean): string | undefined {
  if (hasSecrets ? cells.length !== columns.length : cells.slice(columns.length).some((cell) => cell !== ""))
    return `the row has ${String(cells.length)} cells and the header ${String(columns.length)}; quote a cell that contains the separator`;
  const broken = columns
    .slice(0, cells.length)
    .find(({ kind }, at) => ["field", "label", "var"].includes(kind) && FORMULA_ERROR.test(cells[at] ?? ""));
  return broken && `${broken.name} holds a formula error`;
}
