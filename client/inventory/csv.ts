/** CSV as spreadsheets save it: any usual separator, a `sep=` line, title rows, empty rows and repeated headers. */
import { CsvError, parse } from "csv-parse/sync";
import type { Variable } from "../../model/device-metadata.ts";
import type { TextFile } from "../text-file.ts";
import { type Column, columnsOf, headerKey } from "./csv-columns.ts";
import { type Host, type Skip, invalidInventory } from "./host.ts";
import { type InventoryFilter, isSecretName } from "./secrets.ts";
import { definedOf, numberOrText, scalarText } from "./variables.ts";

interface Row {
  readonly source: string;
  readonly cells: readonly string[];
}

const SEPARATORS = [",", ";", "\t", "|"];
const TITLE_LINES = 30;
/** Ambiguous: `100,200` may be two VLANs, and `65.001` an AS number. */
const FORMATTED_NUMBER =
  /^-?(?:\d{1,3}(?:[,'\s]\d{3})+|\d{1,3}(?:\.\d{3}){1,2}|\d+[.,]0+|\d[.,]\d+E\+\d+|[\uFF10-\uFF19]+)$/u;
const FORMULA_ERROR = /^#(?:N\/A|REF!|VALUE!|NAME\?|DIV\/0!|NUM!)$/u;

export function csvHosts(
  file: TextFile,
  mapped: ReadonlyMap<string, string>,
  filter: InventoryFilter,
): readonly Host[] {
  const lines = file.text.split(/\r\n?|\n/u);
  const { at, separator } = findHeader(file.name, lines, mapped);
  const [header, ...rows] = rowsOf(file.name, lines.slice(at).join("\n"), separator, at + 1);
  if (header === undefined) return [];
  const columns = checkedColumns(header, mapped, filter.skip);
  return rows
    .filter(
      ({ cells }) => cells.some((cell) => cell !== "") && cells.join() !== header.cells.join() && !isComment(cells),
    )
    .map((row) => hostOfRow(row, columns, filter));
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
  let line = firstLine;
  try {
    parse(text, {
      delimiter,
      ltrim: delimiter !== "\t",
      relaxColumnCount: true,
      relaxQuotes: true,
      onRecord: (cells, { lines }) => {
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

function checkedColumns({ source, cells }: Row, mapped: ReadonlyMap<string, string>, skip: Skip): readonly Column[] {
  const missing = [...mapped.keys()].find((key) => !cells.some((cell) => headerKey(cell) === key));
  if (missing !== undefined) throw invalidInventory(source, `--column names ${missing}, but there is no such column`);
  const columns = columnsOf(cells, mapped);
  for (const [at, { kind, name }] of columns.entries()) {
    const first = columns.findIndex((each) => each.kind === kind && each.name === name);
    if (kind === "secret" || kind === "unknown") skip(kind === "secret" ? kind : "unknown column", name);
    else if (kind !== "ignore" && first < at)
      throw invalidInventory(
        source,
        `columns ${String(first + 1)} and ${String(at + 1)} both give ${name}`,
        "rename one, or use --column HEADER=ignore",
      );
  }
  return columns;
}

function hostOfRow({ source, cells }: Row, columns: readonly Column[], filter: InventoryFilter): Host {
  const valuesOf = <T>(kind: Column["kind"], read: (cell: string) => T): Readonly<Record<string, T>> =>
    Object.fromEntries(
      cells.flatMap((cell, at) => (cell !== "" && columns[at]?.kind === kind ? [[columns[at].name, read(cell)]] : [])),
    );
  const { name = "", ...settings } = valuesOf("field", String);
  const all = { ...valuesOf("label", String), ...valuesOf("var", String), ...valuesOf("secret", String) };
  const labels = Object.entries(filter.clean(valuesOf("label", String), all));
  const formatted = Object.entries(valuesOf("var", String)).find(([, cell]) => FORMATTED_NUMBER.test(cell))?.[0];
  return {
    warning:
      formatted && `var.${formatted} is read as a string; if it is an integer, remove the number format of the cell`,
    source,
    name,
    settings,
    labels: definedOf(Object.fromEntries(labels.map(([key, value]) => [key, scalarText(value)]))),
    variables: filter.clean(valuesOf("var", cellVariable), all),
    problem: rowProblem(cells, columns),
  };
}

function cellVariable(cell: string): Variable {
  return /^(?:true|false)$/iu.test(cell) ? cell.toLowerCase() === "true" : numberOrText(cell);
}

/** With shifted cells, a password could be taken for a label. */
function rowProblem(cells: readonly string[], columns: readonly Column[]): string | undefined {
  const hasSecrets = columns.some(({ kind, name }) => kind !== "field" && isSecretName(name));
  if (hasSecrets ? cells.length !== columns.length : cells.slice(columns.length).some((cell) => cell !== ""))
    return `the row has ${String(cells.length)} cells and the header ${String(columns.length)}; quote a cell that contains the separator`;
  const broken = columns.find(
    ({ kind }, at) => ["field", "label", "var"].includes(kind) && FORMULA_ERROR.test(cells[at] ?? ""),
  );
  return broken && `${broken.name} holds a formula error`;
}
