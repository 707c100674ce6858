import type { Command } from "commander";
import { dataToJson } from "../../../codec/json/data-to-json.ts";
import { type JsonValue, formatJson } from "../../../codec/json/json-value.ts";
import { dataToXml } from "../../../codec/xml/data-to-xml.ts";
import { formatXml } from "../../../codec/xml/format-xml.ts";
import { ENVELOPES, type Envelope, layOut } from "../../../codec/xml/xml-layout.ts";
import { describeXmlError } from "../../../codec/xml/xml-result.ts";
import { renderGoal } from "../../../codec/device-goal.ts";
import type { Result } from "../../../model/diagnostic.ts";
import type { DataTree } from "../../../model/tree.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { type CliRun, addCommand, argument, choice } from "../command.ts";
import { DATA_FORMATS, type DataFormat, TOLERANT_READ, fitting, formatOfFile, readSaved } from "./data-file.ts";
import { reportWarnings } from "./findings.ts";
import { countSecrets } from "./marked-secrets.ts";
import {
  type SchemaOptions,
  capabilitiesOption,
  featuresOption,
  moduleOption,
  profileOption,
  yangOption,
} from "./schema-options.ts";
import { type ProfileOptions, chosenProfile, readDeviceFile, scopeWarnings } from "./device-profile.ts";
import { featuresIn, loadSchema } from "./schema.ts";
import { printDocument } from "../output/terminal-text.ts";
import { type Dialect, dialectOf } from "../../../codec/cli/dialect.ts";
import { configText } from "../../../codec/cli/print-lines.ts";
import { vendorText } from "../../../plan/review/configuration-text.ts";

interface ConvertOptions extends SchemaOptions, ProfileOptions {
  readonly from?: DataFormat;
  readonly to: DataFormat | "goal";
  readonly envelope?: Envelope;
}

export function addConvert(program: Command, cli: CliRun): void {
  addCommand<ConvertOptions>(program, cli, {
    usage: "convert <file>",
    summary:
      "Convert data between XML, RFC 7951 JSON and CLI text, or to the canonical goal file. FILE - is standard input. Types, keys " +
      "and names are checked; for everything else see validate.",
    examples: [
      "tenure convert --yang ./models --from xml --to json running.xml",
      "tenure convert --yang ./models --from json --to xml --envelope config - < change.json",
      "tenure convert --yang ./models --from xml --to goal get-config-reply.xml",
      "tenure convert --yang ./junos --to cli juniper.conf",
      "tenure convert --profile cisco-ios-cli --to json running.cfg",
    ],
    options: [
      yangOption().makeOptionMandatory(false),
      profileOption("read the file as an import would, and list unmanaged nodes"),
      moduleOption(),
      featuresOption(),
      capabilitiesOption(),
      choice("--from <format>", "input format (default: detected)", DATA_FORMATS),
      choice("--to <format>", "output format; goal omits state data and defaults", [
        ...DATA_FORMATS,
        "goal",
      ]).makeOptionMandatory(),
      choice(
        "--envelope <element>",
        "with --to xml: the enclosing element (default: none for one top-level node, otherwise data)",
        ENVELOPES,
      ),
    ],
    run: async ({ session, args, options }) => {
      if (options.envelope !== undefined && options.to !== "xml") throw usageError("--envelope requires --to xml");
      const profile = await chosenProfile(options);
      const file = await readDeviceFile(argument(args, 0), profile);
      const schema = await loadSchema(session, options, featuresIn(file));
      const nodes = options.to === "goal" ? "config" : "all";
      const read = await readSaved(schema, file, {
        format: options.from ?? formatOfFile(file, schema),
        nodes,
        profile,
        isVerbatim: options.to === "cli",
      });
      const tree = await fitting(read, file, TOLERANT_READ);
      const text = written(tree, options, file.name);
      if (read.kind === "ok") reportWarnings(session, [...read.warnings, ...scopeWarnings(tree)]);
      const secrets = countSecrets(tree, profile);
      if (secrets > 0) session.warn(`warning: the output contains secrets in clear text (${String(secrets)})`);
      // A goal is the bytes that a digest is of; only a reader gets a final newline.
      if (options.to === "goal" && session.form === "text") {
        printDocument(session.terminal, text);
        return ExitCode.ok;
      }
      session.result(
        {
          form: options.to,
          content: options.to === "xml" || options.to === "cli" ? text : (JSON.parse(text) as unknown),
          unmanaged: tree.unmanaged,
          warnings: tree.readWarnings,
        },
        () => text,
      );
      return ExitCode.ok;
    },
  });
}

function written(tree: DataTree, options: ConvertOptions, name: string): string {
  switch (options.to) {
    case "goal":
      return renderGoal(tree);
    case "cli": {
      const dialect = dialectOf(tree.schema);
      if (dialect !== undefined) return configText(dialect, tree.roots, (inFileOrder) => inFileOrder) + endOf(dialect);
      const text = vendorText(tree);
      if (text !== undefined) return text;
      throw usageError(
        "--to cli needs --profile with a CLI profile and no --yang, or the modules of Junos or SR Linux",
      );
    }
    case "json":
      return layOutJson(needed(dataToJson(tree, { defaults: "tag" }), `${name} has no JSON form`));
    case "xml":
      return xmlText(tree, name, options.envelope);
  }
}

/** Only platforms that separate blocks with `!` end with `end`. */
function endOf({ closingLine, separator }: Dialect): string {
  if (closingLine !== undefined) return `${closingLine}\n`;
  return separator === undefined ? "end\n" : "";
}

export function xmlText(tree: DataTree, name: string, chosen: Envelope | undefined): string {
  const elements = needed(dataToXml(tree, { defaults: "tag" }), `${name} has no XML form`);
  const envelope = chosen ?? (elements.length === 1 ? "none" : "data");
  return layOut(tree.schema, elements, envelope)
    .map((element) => {
      const text = formatXml(element);
      if (text.kind === "ok") return `${text.value}\n`;
      throw new CliError({
        code: "not-writable",
        message: `${name} has no XML form: ${describeXmlError(text.error)}`,
      });
    })
    .join("");
}

const layOutJson = (json: JsonValue): string => formatJson(json, { layout: "indented" });

function needed<T>(result: Result<T>, message: string): T {
  if (result.kind === "ok") return result.value;
  throw new CliError({ code: "invalid-data", message, diagnostics: result.diagnostics });
}
