/** The format and the errors of a data file on the command line. */
import { looksLikeXml } from "../../../codec/input/saved-session.ts";
import { withoutTerminalLines } from "../../../codec/input/terminal-capture.ts";
import type { ReadTree } from "../../../codec/data-scope.ts";
import { type Result, failure } from "../../../model/diagnostic.ts";
import type { Schema } from "../../../model/schema.ts";
import { isCliText, readData } from "../../../plan/device/read-data-file.ts";
import { vendorProfile } from "./profile-file.ts";
import { withProfileHints } from "./device-profile.ts";
import { CliError, usageError } from "../../cli-error.ts";
import type { TextFile } from "../../text-file.ts";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { setSyntaxFor } from "../../../codec/set-text/detect.ts";
import type { TypedReading, TypedTree } from "./typed-file.ts";

export const DATA_FORMATS = ["xml", "json", "cli"] as const;
export type DataFormat = (typeof DATA_FORMATS)[number];

/** By the first character, which settles it for both; by the name of an empty file. */
export function formatOfFile({ name, text }: TextFile, schema?: Schema): DataFormat {
  if (schema !== undefined && dialectOf(schema) !== undefined && isCliText(text)) return "cli";
  if (schema !== undefined && !/\.(?:xml|json)$/u.test(name) && setSyntaxFor(schema, text)) return "cli";
  const first = /[^ \t\r\n]/.exec(withoutTerminalLines(text))?.[0];
  if (looksLikeXml(text)) return "xml";
  if (first === "{" || first === "[") return "json";
  if (name.endsWith(".xml")) return "xml";
  if (name.endsWith(".json")) return "json";
  const found = first === undefined ? "it is empty" : `it begins with ${JSON.stringify(first)}`;
  throw usageError(
    `${name} is neither XML nor JSON: ${found}. Save the configuration in one of these formats, not as CLI commands, or name a CLI profile with --profile`,
  );
}

/** Without a profile the read stays strict, but the file may have the encoding of the modules' vendor. */
export async function readSaved(
  schema: Schema,
  file: TextFile,
  options: TypedReading,
  read = readData,
): Promise<Result<TypedTree>> {
  const dialect = options.format === "cli" ? dialectOf(schema) : undefined;
  if (dialect !== undefined && file.text.trim() !== "") {
    const { readTypedFile } = await import("./typed-file.ts");
    return readTypedFile(schema, dialect, file, options);
  }
  const standard = read(schema, file, options);
  const encoding = standard.kind === "error" && options.profile === undefined ? await vendorProfile(schema) : undefined;
  if (encoding?.xmlDialect === undefined) return standard;
  const result = read(schema, file, { ...options, encoding });
  if (result.kind === "ok" || options.role === "desired") return result;
  const remedy = `correct the name, or leave unknown nodes out with --profile ${encoding.name}`;
  return failure(result.diagnostics.map((each) => (each.code === "unknown-node" ? { ...each, remedy } : each)));
}

export const TOLERANT_READ =
  "for a device's output, use a profile with unknownNodes: warn and invalidValues: warn, such as its vendor's or --profile netconf-generic";

/** The tree that was read. Throws `invalid-data` with everything that does not fit. */
export async function fitting(result: Result<ReadTree>, { name }: TextFile, remedy?: string): Promise<ReadTree> {
  const read = await withProfileHints(result);
  if (read.kind === "ok") return read.value;
  const isAboutData = read.diagnostics.some(({ places }) => places.some(({ kind }) => kind === "instance"));
  const message = isAboutData ? `${name} does not fit the modules` : `cannot read ${name}`;
  throw new CliError({
    code: "invalid-data",
    message,
    diagnostics: read.diagnostics,
    ...(remedy === undefined || !isAboutData ? {} : { remedy }),
  });
}
