/** `tenure discover`: searches device by device, merges the findings and writes the documents. */
import { join } from "node:path";
import type { Command } from "commander";
import type { DeviceView } from "../../../contract/api/devices/views.ts";
import type { DeviceDiscovery } from "../../../contract/api/services/views.ts";
import { type DeviceFindings, mergeFindings } from "../../../services/discovery/merge-findings.ts";
import { withoutShared } from "../../../services/discovery/shared-services.ts";
import { usageError } from "../../cli-error.ts";
import { type CliRun, type CommandCall, addCommand, option, repeated } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { type SavedOptions, checkSavedOptions, savedOptions } from "../offline/saved-devices.ts";
import type { Session } from "../session.ts";
import { waitForRun } from "../wait.ts";
import { adoptedFiles } from "./adopted-files.ts";
import { type DiscoveryReport, discoveryLines, withPresentKinds } from "./discovery-text.ts";
import { writeNewFiles } from "./write-new-files.ts";
import { objectCounts } from "../../../services/discovery/object-counts.ts";

interface DiscoverOptions extends SavedOptions {
  readonly kind?: readonly string[];
  readonly definition?: string;
  readonly out?: string;
  readonly selectors?: true;
  readonly sharePorts?: true;
}

interface Search {
  readonly findings: readonly DeviceFindings[];
  /** The names of existing services. */
  readonly taken?: readonly string[];
  readonly inventory?: readonly DeviceView[];
  readonly drifted?: readonly string[];
  readonly warnings?: DiscoveryReport["warnings"];
}

export function addDiscover(program: Command, cli: CliRun): void {
  addCommand<DiscoverOptions>(program, cli, {
    usage: "discover [devices...]",
    summary:
      "Write service documents for the desired configuration of devices, given by name or selector, or for saved configurations. " +
      "Each document is verified to change nothing; other objects are listed with the reason.",
    examples: [
      "tenure discover '*' --out services",
      "tenure discover role=leaf --kind VLAN --kind Interface --out services",
      "tenure discover sw1 sw2 --definition access-port --out ports",
      "tenure discover --yang ./models --from leaf1.json leaf2.json",
      "tenure discover --profile frr --from r1.conf r2.conf",
    ],
    options: [
      option("--out <dir>", "write the documents here; existing files are never replaced (default: only list them)"),
      repeated("--kind <kind>", "only resources of this kind (repeatable)"),
      option("--definition <name>", "find instances of this stored definition instead of resources").conflicts([
        "kind",
        "from",
      ]),
      option("--selectors", "target a selector where it matches exactly (default: offer it in a comment)").conflicts(
        "from",
      ),
      option("--share-ports", "let devices share the document of an equal Interface or LAG"),
      ...savedOptions(),
    ],
    run: discover,
  });
}

async function discover(call: CommandCall<DiscoverOptions>): Promise<ExitCode> {
  const { session, args, options } = call;
  const { out, from, selectors, sharePorts } = options;
  if (out === "") throw usageError("--out needs a directory");
  checkSavedOptions(options);
  if ((from === undefined) === (args.length === 0))
    throw usageError("give either devices, such as '*', or --from FILE");
  const {
    findings: all,
    taken = [],
    inventory = [],
    drifted = [],
    warnings = [],
  } = await (from === undefined ? askServer(call) : readFiles(call));
  const { shared, isAdopted } = await adoptedFiles(out, taken);
  const { findings, matches } = withoutShared(all, shared, inventory);
  const byKind = (options.kind ?? options.definition) !== undefined;
  const { files, parts, skipped, unreadFields, related } = mergeFindings(findings, taken, {
    inventory,
    selectors,
    sharePorts,
    byKind,
    isAdopted,
  });
  if (out !== undefined) await writeNewFiles(out, files);
  const report: DiscoveryReport = {
    devices: findings.map(({ device }) => device),
    files: files.map(({ path, services }) => ({ path: join(out ?? "", path), services })),
    submissions:
      out === undefined || files.length + matches.length === 0
        ? []
        : parts.length === 0
          ? [out]
          : parts.map((part) => join(out, part)),
    matches,
    ...(related.length > 0 && { related }),
    skipped,
    unreadFields,
    drifted,
    ...(warnings.length > 0 && { warnings }),
    counts: objectCounts(all),
    shares: all.flatMap(({ device, share }) => (share === undefined ? [] : { device, ...share })),
  };
  session.result(report, () =>
    discoveryLines(byKind ? report : withPresentKinds(report, all), {
      usesSelectors: selectors === true,
      isOffline: from !== undefined,
    }),
  );
  return ExitCode.ok;
}

async function readFiles({ session, options }: CommandCall<DiscoverOptions>): Promise<Search> {
  const { discoverSaved } = await import("../offline/discover-saved.ts");
  return discoverSaved(session, options, options.kind?.join(","));
}

async function askServer({ session, args, options }: CommandCall<DiscoverOptions>): Promise<Search> {
  const devices = await selected(session, args);
  const body = { devices: args, kinds: options.kind?.join(","), definition: options.definition };
  const { run } = await session.api.call("POST /v1/discoveries", { body });
  const { outcomes } = await waitForRun(session, "discovery", run, "discovering");
  const findings: DeviceDiscovery[] = [];
  for (const outcome of outcomes)
    findings.push(await session.api.call("GET /v1/discoveries/:findings", { params: { findings: outcome.findings } }));
  return {
    findings,
    taken: (await session.api.call("GET /v1/services")).map(({ name }) => name),
    inventory: await selected(session, ["*"]),
    drifted: devices.filter(hasDrift).map(({ name }) => name),
  };
}

async function selected({ api }: Session, selectors: readonly string[]): Promise<readonly DeviceView[]> {
  const devices = new Map<string, DeviceView>();
  for (const selector of selectors)
    for (const device of await api.call("GET /v1/devices", { query: { selector } })) devices.set(device.id, device);
  return [...devices.values()];
}

export function hasDrift({ sync }: DeviceView): boolean {
  return sync.kind === "drift" || (sync.kind === "unchecked" && sync.last?.kind === "drift");
}
