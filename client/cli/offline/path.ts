import type { Command } from "commander";
import { PATH_FORMS, type PathForm, formatPath, parsePath } from "../../../codec/path/path-codec.ts";
import { schemaPrefixes } from "../../../codec/path/prefix-table.ts";
import { TextLines } from "../../../codec/text-lines.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { formatInstancePath } from "../../../model/path.ts";
import type { PathDiagnostic } from "../../../model/paths/path-diagnostic.ts";
import type { Schema } from "../../../model/schema.ts";
import { CliError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { type CliRun, addCommand, argument, choice } from "../command.ts";
import { joinPath } from "../path-arguments.ts";
import { isSecretLeaf } from "../../../plan/device/device-profile.ts";
import { exclusionsOf } from "../../../plan/device/scope/managed-scope.ts";
import { schemaAlong } from "../../../plan/schema-along.ts";
import { type ProfileOptions, chosenProfile } from "./device-profile.ts";
import {
  type SchemaOptions,
  capabilitiesOption,
  featuresOption,
  moduleOption,
  profileOption,
  yangOption,
} from "./schema-options.ts";
import { loadSchema } from "./schema.ts";

interface PathOptions extends SchemaOptions, ProfileOptions {
  readonly from: PathForm;
  readonly to: PathForm;
}

/** In front of what the codec writes: a path of RESTCONF begins at the datastore. */
const RESTCONF_DATA = "/restconf/data";

export function addPath(program: Command, cli: CliRun): void {
  addCommand<PathOptions>(program, cli, {
    usage: "path <path>",
    join: (args) => joinPath(args, 0),
    summary:
      "Convert an instance path between XPath, RESTCONF and gNMI. The path must have " +
      "all list keys and no wildcards.",
    examples: [
      "tenure path --yang ./models --from instance --to restconf \"/ietf-interfaces:interfaces/interface[name='eth0/1']\"",
      "tenure path --yang ./models --from gnmi --to xpath '/interfaces/interface[name=eth0]/config/mtu'",
      "tenure path --yang ./models --from restconf --to gnmi /restconf/data/ietf-interfaces:interfaces/interface=eth0",
    ],
    options: [
      yangOption(),
      profileOption("report whether the node is unmanaged or a secret"),
      moduleOption(),
      featuresOption(),
      capabilitiesOption(),
      choice("--from <form>", "how the path is written; instance includes short paths", PATH_FORMS).default("instance"),
      choice("--to <form>", "output format", PATH_FORMS).makeOptionMandatory(),
    ],
    run: async ({ session, args, options }) => {
      const text = argument(args, 0);
      const schema = await loadSchema(session, options);
      const read = parsePath(schema, options.from, text);
      if (read.kind === "error")
        throw refused(
          read.diagnostics.map((each) => located(each, text)),
          options.from,
        );
      const written = formatPath(schema, options.to, read.value.path);
      if (written.kind === "error") throw refused(written.diagnostics, options.to);
      const path = options.to === "restconf" ? RESTCONF_DATA + written.value : written.value;
      const namespaces = options.to === "xpath" ? namespacesOf(schema, path) : undefined;
      const node = read.value.schema;
      const profile = await chosenProfile(options);
      const unmanaged = profile && schemaAlong(schema, read.value.path).map(exclusionsOf(profile)).find(Boolean);
      const secret = profile && node && isSecretLeaf(profile, node);
      if (unmanaged !== undefined) session.remark(`Unmanaged: ${unmanaged.message}`);
      if (secret === true) session.remark("The value of this node is a secret.");
      session.result(
        {
          path,
          instance: formatInstancePath(read.value.path),
          ...(node === undefined ? {} : { schemaPath: node.schemaPath, kind: node.kind, config: node.config }),
          ...(namespaces === undefined ? {} : { namespaces }),
          unmanaged,
          secret,
        },
        () => path,
      );
      for (const [prefix, namespace] of Object.entries(namespaces ?? {}))
        session.remark(`xmlns:${prefix}="${namespace}"`);
      return ExitCode.ok;
    },
  });
}

function refused(diagnostics: readonly Diagnostic[], form: PathForm): CliError {
  return new CliError({ code: "invalid-path", message: `invalid ${form} path`, diagnostics });
}

/** The place in the text that was given instead of the text. */
function located(diagnostic: PathDiagnostic, text: string): PathDiagnostic {
  if (diagnostic.offset === undefined) return diagnostic;
  const position = new TextLines(text, "PATH").positionOf(diagnostic.offset);
  return { ...diagnostic, places: [{ kind: "source", position }] };
}

/** The prefixes that the text may use: what stands before a colon, be it in a value. */
function namespacesOf(schema: Schema, text: string): Readonly<Record<string, string>> {
  const prefixes = schemaPrefixes(schema);
  const used = new Map<string, string>();
  for (const [, prefix = ""] of text.matchAll(/([A-Za-z_][A-Za-z0-9_.-]*):/g)) {
    const module = prefixes.moduleOf(prefix);
    const namespace = module === undefined ? undefined : schema.modules.get(module)?.namespace;
    if (namespace !== undefined) used.set(prefix, namespace);
  }
  return Object.fromEntries([...used].sort(([a], [b]) => (a < b ? -1 : 1)));
}
