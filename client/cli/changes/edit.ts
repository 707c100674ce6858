/** `set`, `delete` and `load`. */
import type { Command } from "commander";
import type { EditRequest } from "../../../contract/api/changes/requests.ts";
import { usageError } from "../../cli-error.ts";
import { type TextFile, readTextFile } from "../../text-file.ts";
import { type ChangeFlags, changeFlags, changeOptions, followChange } from "./change.ts";
import type { ExitCode } from "../exit-code.ts";
import {
  type CliRun,
  type CommandCall,
  addCommand,
  firstArgument,
  argument,
  option,
  optionGroup,
  repeated,
} from "../command.ts";
import { joinPath } from "../path-arguments.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

type Edit = EditRequest["edit"];

interface SetFlags extends ChangeFlags {
  readonly secretRef?: string;
  readonly first?: true;
  readonly last?: true;
  readonly before?: string;
  readonly after?: string;
}

interface LoadFlags extends ChangeFlags {
  readonly replace?: readonly string[];
  readonly into?: string;
}

export function addEdit(program: Command, cli: CliRun): void {
  addCommand<SetFlags>(program, cli, {
    usage: "set <device> <path> [value]",
    traces: firstArgument,
    join: (args, { secretRef }) => joinPath(args, 1, secretRef === undefined ? 1 : 0),
    summary: "Plan setting a leaf, entry or subtree. DEVICE is a name, a list such as r1,r2, or a selector.",
    examples: [
      "tenure set r1 'interfaces interface eth1 config description' 'desk 12'",
      "tenure set role=leaf '/system/syslog/server[host=192.0.2.9]' '{port: 1514, severity: info}'",
      "tenure set r1 /system/dns-server 192.0.2.53 --first",
    ],
    options: [
      option("--secret-ref <ref>", "read the value on the server: env:NAME, file:/PATH or command:/PATH"),
      ...optionGroup("List order", [
        option("--first", "place the entry first in its user-ordered list").conflicts(["last", "before", "after"]),
        option("--last", "place it last").conflicts(["before", "after"]),
        option("--before <key>", "place it before this entry; several keys as {KEY: VALUE, ..}").conflicts("after"),
        option("--after <key>", "place it after this entry"),
      ]),
      ...changeFlags(),
    ],
    run: (call) => {
      const { args, options } = call;
      return submit(call, {
        kind: "set",
        path: argument(args, 1),
        value: args[2],
        secretRef: options.secretRef,
        insert: insertOf(options),
      });
    },
  });

  addCommand<ChangeFlags & { readonly also?: readonly string[] }>(program, cli, {
    usage: "delete <device> <path>",
    traces: firstArgument,
    join: (args) => joinPath(args),
    summary: "Plan deleting a node and everything below it. DEVICE is a name, a list such as r1,r2, or a selector.",
    examples: [
      "tenure delete r1 '/vlans/vlan[id=20]'",
      "tenure delete site=ams '/system/dns-server[.=198.51.100.53]'",
      "tenure delete r1 'vlans vlan 20' --also 'vlans vlan 30'",
    ],
    options: [repeated("--also <path>", "delete this path too, in the same plan; repeatable"), ...changeFlags()],
    run: (call) => submit(call, { kind: "delete", path: argument(call.args, 1), also: call.options.also }),
  });

  addCommand<LoadFlags>(program, cli, {
    usage: "load <device> <file> [more...]",
    traces: (args) => args.filter((_, at) => at % 2 === 0),
    summary:
      "Plan merging an XML, JSON, YAML or CLI text file into the configuration. DEVICE is a name, a list such as r1,r2, or a selector. " +
      "More pairs of DEVICE and FILE give other devices their own files, in the same plan.",
    examples: [
      "tenure load r1 ports.xml",
      "tenure load mx1,mx2 ticket.set",
      "tenure load spine1 spine1.cfg leaf1 leaf1.cfg",
      "tenure load role=leaf vlans.yaml --replace /vlans",
      "tenure load sw1 port.cfg --into network/",
    ],
    options: [
      repeated("--replace <path>", "below this path, also delete what the file lacks; repeatable"),
      option("--into <dir>", "edit the files of this directory instead, and make no plan").conflicts(planningFlags()),
      ...changeFlags(),
    ],
    run: load,
  });
}

/** The options that only a plan has. */
function planningFlags(): string[] {
  return changeFlags()
    .map((each) => each.attributeName())
    .filter((name) => name !== "preview");
}

async function load(call: CommandCall<LoadFlags>): Promise<ExitCode> {
  const { session, args, options } = call;
  const { replace, into, preview } = options;
  const files = await readFiles(args);
  if (into === undefined) return submit(call, { kind: "load", ...files, replace });
  const { loadInto } = await import("../pulls/pull.ts");
  return loadInto(session, { devices: [argument(args, 0)], ...files, replace }, { into, preview });
}

/** The arguments are pairs of devices and a file. */
async function readFiles(args: readonly string[]): Promise<Pick<Extract<Edit, { kind: "load" }>, "file" | "also">> {
  if (args.length % 2 === 1)
    throw usageError(`${args.at(-1)} is not part of a pair. Write: tenure load DEVICE FILE DEVICE FILE`);
  if (args.filter((each) => each === "-").length > 1) throw usageError("only one file can be standard input");
  const read = (index: number): Promise<TextFile> => readTextFile(argument(args, index), INPUT_LIMITS.load);
  const file = await read(1);
  const also = [];
  for (let at = 2; at < args.length; at += 2) also.push({ devices: [argument(args, at)], file: await read(at + 1) });
  return also.length === 0 ? { file } : { file, also };
}

function insertOf({ first, last, before, after }: SetFlags): Extract<Edit, { kind: "set" }>["insert"] {
  if (before !== undefined) return { where: "before", anchor: before };
  if (after !== undefined) return { where: "after", anchor: after };
  return first === true ? { where: "first" } : last && { where: "last" };
}

async function submit({ session, args, options }: CommandCall<ChangeFlags>, edit: Edit): Promise<ExitCode> {
  const body = { ...(await changeOptions(options)), devices: [argument(args, 0)], edit };
  return followChange(session, await session.api.call("POST /v1/edits", { body }), options, {
    isLoad: edit.kind === "load",
  });
}
