/** The options that set and remove labels and variables. */
import type { Option } from "commander";
import { asTyped } from "../../../codec/yaml/positioned-value.ts";
import type { MetadataChange, Variable, Variables } from "../../../model/device-metadata.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { readTextFile } from "../../text-file.ts";
import { option, repeated } from "../command.ts";
import { ifAny, pair } from "./settings.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

export interface MetadataOptions {
  readonly label?: readonly string[];
  readonly var?: readonly string[];
  readonly vars?: string;
  readonly providerConfig?: string;
  readonly removeLabel?: readonly string[];
  readonly removeVar?: readonly string[];
}

export function metadataOptions(): readonly Option[] {
  return [
    repeated("--label <key=value>", "a label for selectors; repeatable"),
    repeated("--var <name=value>", "a variable for expressions; [..], {..} and quoted values are YAML; repeatable"),
    option("--vars <file>", "variables from a YAML or JSON map"),
    option("--provider-config <name>", 'a providerConfig document for all resources of the device; "" removes it'),
  ];
}

export function metadataRemovalOptions(): readonly Option[] {
  return [
    repeated("--remove-label <key>", "remove a label; repeatable"),
    repeated("--remove-var <name>", "remove a variable; repeatable"),
  ];
}

/** Undefined if none of the options is given. */
export async function metadataOf(options: MetadataOptions): Promise<MetadataChange | undefined> {
  const labels = options.label?.flatMap((list) => list.split(",")).map((each) => pair(each, "=", "--label KEY=VALUE"));
  const fromFile = options.vars === undefined ? {} : await readVariables(options.vars);
  return ifAny({
    labels: labels && Object.fromEntries(labels),
    variables: ifAny({ ...fromFile, ...Object.fromEntries(await Promise.all((options.var ?? []).map(variableOf))) }),
    providerConfigRef: options.providerConfig,
    removeLabels: options.removeLabel,
    removeVariables: options.removeVar,
  });
}

/** A value such as `010` or `1.10` stays a string, so its spelling is kept. */
async function variableOf(assignment: string): Promise<readonly [string, Variable]> {
  const [name, text] = pair(assignment, "=", "--var NAME=VALUE");
  const isYaml = /^(?:[[{"']|(?:true|false|0|-?[1-9]\d*)$)/u.test(text);
  return [name, isYaml ? ((await yamlData(`--var ${name}`, text)) as Variable) : text];
}

async function readVariables(path: string): Promise<Variables> {
  const { name, text } = await readTextFile(path, INPUT_LIMITS.variables);
  const data = await yamlData(name, text);
  if (typeof data !== "object" || data === null || Array.isArray(data))
    throw usageError(`${name} must be a map of variable names to values`);
  return data as Variables;
}

/** Loads the parser on demand, because it would slow the start of every device command. */
async function yamlData(source: string, text: string): Promise<unknown> {
  const { jsonData, readYamlDocument } = await import("../../../codec/yaml/read-yaml.ts");
  const read = readYamlDocument(source, text);
  if (read.kind === "error")
    throw new CliError({ code: "usage", message: `invalid YAML in ${source}`, diagnostics: read.diagnostics });
  return jsonData(asTyped(read.value, ({ value }) => typeof value !== "boolean"));
}
