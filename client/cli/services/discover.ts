/** `tenure discover`: asks the server device by device, merges the replies and writes the documents. */
import { join } from "node:path";
import type { Command } from "commander";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import type { DeviceDiscovery } from "../../../contract/api/services/views.ts";
import { mergeFindings } from "../../../services/discovery/merge-findings.ts";
import { usageError } from "../../cli-error.ts";
import { type CliRun, type CommandCall, addCommand, option, repeated } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { type DiscoveryReport, discoveryLines } from "./discovery-text.ts";
import { writeNewFiles } from "./write-new-files.ts";

interface DiscoverOptions {
  readonly kind?: readonly string[];
  readonly definition?: string;
  readonly out: string;
}

export function addDiscover(program: Command, cli: CliRun): void {
  addCommand<DiscoverOptions>(program, cli, {
    usage: "discover <devices...>",
    summary:
      "Write service documents for the desired configuration of devices, given by name or selector. " +
      "Each document is verified to change nothing; other objects are listed with the reason.",
    examples: [
      "tenure discover '*' --out services",
      "tenure discover role=leaf --kind VLAN --kind Interface --out services",
      "tenure discover sw1 sw2 --definition access-port --out ports",
    ],
    options: [
      option("--out <dir>", "write the documents here; existing files are never replaced").makeOptionMandatory(),
      repeated("--kind <kind>", "only resources of this kind (repeatable)"),
      option("--definition <name>", "find instances of this stored definition instead of resources").conflicts("kind"),
    ],
    run: discover,
  });
}

async function discover({ session, args, options }: CommandCall<DiscoverOptions>): Promise<ExitCode> {
  if (options.out === "") throw usageError("--out needs a directory");
  const devices = await selected(session, args);
  const query = { kinds: options.kind?.join(","), definition: options.definition };
  const replies: DeviceDiscovery[] = [];
  for (const { id } of devices) {
    if (session.terminal.errIsTerminal) session.progress.show(`Discovering: ${replies.length} of ${devices.length}`);
    replies.push(await session.api.call("GET /v1/devices/:device/discovery", { params: { device: id }, query }));
  }
  const taken = (await session.api.call("GET /v1/services")).map(({ name }) => name);
  const { files, parts, skipped, unreadFields } = mergeFindings(replies, taken);
  await writeNewFiles(options.out, files);
  const report: DiscoveryReport = {
    devices: devices.map(({ name }) => name),
    files: files.map(({ path, services }) => ({ path: join(options.out, path), services })),
    submissions:
      files.length === 0 ? [] : parts.length === 0 ? [options.out] : parts.map((part) => join(options.out, part)),
    skipped,
    unreadFields,
    drifted: devices.filter(hasDrift).map(({ name }) => name),
  };
  session.result(report, () => discoveryLines(report));
  return ExitCode.ok;
}

async function selected({ api }: Session, selectors: readonly string[]): Promise<readonly DeviceView[]> {
  const devices = new Map<string, DeviceView>();
  for (const selector of selectors)
    for (const device of await api.call("GET /v1/devices", { query: { selector } })) devices.set(device.id, device);
  return [...devices.values()];
}

function hasDrift({ sync }: DeviceView): boolean {
  return sync.kind === "drift" || (sync.kind === "unchecked" && sync.last?.kind === "drift");
}
