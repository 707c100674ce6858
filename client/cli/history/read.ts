import { sortNaturally } from "../../../model/natural-order.ts";
import type { Command } from "commander";
import type { HistoryLine } from "../../../contract/api/history/views.ts";
import { usageError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { addHistoryPrune } from "./maintenance.ts";
import { table } from "../output/table.ts";
import { type AtRevisionOptions, type CliRun, addCommand, argument, atRevision, choice, option } from "../command.ts";
import { joinPath } from "../path-arguments.ts";
import { causeText, commitText, instantText, itemText, setByText } from "../output/value-text.ts";
import { printDocument } from "../output/terminal-text.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import type { Evidence } from "../../../services/desired-state.ts";
import type { BlameLine } from "../../../contract/api/history/views.ts";
import type { LinkRelation } from "../../../services/desired-state.ts";
import { chainText } from "../../../services/nested/chain-text.ts";
import { pathWords } from "../../../plan/review/path-words.ts";
import { reviewText } from "../../../plan/review/review-text.ts";
import { peopleText } from "../../../contract/attribution.ts";
import { briefBlocks } from "../../../plan/review/brief/brief-review.ts";
import { compareDevices } from "./compare-devices.ts";
import { type VersionsOptions, runningOptions, showRunning, showVersions, versionsOptions } from "./running.ts";
import { showSecrets } from "./show-secrets.ts";

interface ShowOptions extends AtRevisionOptions {
  readonly running?: true;
  readonly secrets?: true;
  readonly version?: number;
  readonly as?: "tree" | "cli" | "goal" | "xml" | "json";
}

/** A redacted secret, as `displayValue` writes it. */
const FINGERPRINT = /[">]secret [^\s:]+:[0-9a-f]{12}["<]/;
const REDACTED = "Secrets are redacted and shown as fingerprints. Do not load this output onto a device.";

export function addRead(program: Command, cli: CliRun): void {
  addCommand<ShowOptions>(program, cli, {
    usage: "show <device> [path]",
    join: (args) => joinPath(args),
    summary: "Show a device's desired or running configuration, or the subtree at a path.",
    examples: [
      "tenure show r1",
      "tenure show r1 /ietf-interfaces:interfaces --as xml",
      "tenure show r1 --revision 7",
      "tenure show r1 --running",
      "tenure show r1 --running --at 2030-01-31T12:00Z",
    ],
    options: [
      ...atRevision("the configuration"),
      ...runningOptions(),
      option("--secrets", "print the whole configuration as loadable text, with secrets (admin; audited)"),
      choice(
        "--as <form>",
        "indented tree, the vendor's CLI text, canonical goal file, XML or JSON (default: tree on a terminal, else goal)",
        ["tree", "cli", "goal", "xml", "json"],
      ),
    ],
    run: async ({ session, args, options }) => {
      const device = argument(args, 0);
      if (options.secrets) return showSecrets(session, args, options);
      if (options.running) {
        const { as = "text", version, at } = options;
        if (as === "goal") throw usageError("a running configuration has no goal file; use --as json");
        const { text } = await showRunning(session, device, { path: args[1], as, version, at });
        if (FINGERPRINT.test(text)) session.remark(REDACTED);
        return ExitCode.ok;
      }
      const { as = session.terminal.outIsTerminal && session.form === "text" ? "tree" : "goal" } = options;
      const query = { path: args[1], as, revision: options.revision, at: options.at };
      const text = await session.api.text("GET /v1/devices/:device/config", { params: { device }, query });
      if (as !== "goal" && FINGERPRINT.test(text)) session.remark(REDACTED);
      if (session.form === "json") {
        session.result(
          { device, form: as, content: as === "goal" || as === "json" ? (JSON.parse(text) as unknown) : text },
          () => text,
        );
      } else {
        // A pipe gets the goal file's exact bytes, which its digest covers.
        const isIndented = as === "goal" && session.terminal.outIsTerminal;
        printDocument(session.terminal, isIndented ? JSON.stringify(JSON.parse(text), undefined, 2) : text);
      }
      return ExitCode.ok;
    },
  });

  addCommand<VersionsOptions & { readonly json?: true }>(program, cli, {
    usage: "history [device] [path]",
    join: (args) => joinPath(args),
    summary:
      "List the versions of a device's running configuration, or the changes of desired state at and below a path, newest first. Without arguments, list recent revisions.",
    examples: [
      "tenure history r1 --patch",
      "tenure history r1 --from desired",
      "tenure history r1 --against r2",
      "tenure history sw1 interface Ethernet3",
      "tenure history r1 \"/ietf-interfaces:interfaces/interface[name='eth0']/mtu\"",
      "tenure history",
    ],
    options: versionsOptions(),
    run: async ({ session, args, options }) => {
      const [device, path] = args;
      if (device !== undefined && path === undefined) {
        if (options.against === undefined) await showVersions(session, device, options);
        else await compareDevices(session, device, options.against);
        return ExitCode.ok;
      }
      if ((options.patch ?? options.limit ?? options.from ?? options.to ?? options.against) !== undefined)
        throw usageError("--patch, --limit, --from, --to and --against need a device, and no path");
      if (device === undefined || path === undefined) {
        const revisions = await session.api.call("GET /v1/revisions");
        const rows = revisions.map((each) => [
          String(each.revision),
          instantText(each.time),
          peopleText(each.actor, each),
          causeText(each.cause, each.why),
          deviceRanges(each.devices),
        ]);
        session.result(revisions, () => table(["revision", "time", "actor", "cause", "devices"], rows, "no revisions"));
        return ExitCode.ok;
      }
      const lines = await session.api.call("GET /v1/devices/:device/history", {
        params: { device },
        query: { path, ...(options.json !== true && { subtree: "true" }) },
      });
      session.result(lines, () => historyTable(lines, path));
      return ExitCode.ok;
    },
  });

  addHistoryPrune(program, cli);

  addCommand<AtRevisionOptions>(program, cli, {
    usage: "blame <device> [path]",
    join: (args) => joinPath(args),
    summary: "Show the author, owners and dependants of each data node.",
    examples: ["tenure blame r1", "tenure blame r1 /ietf-interfaces:interfaces --revision 7"],
    options: atRevision(),
    run: async ({ session, args, options }) => {
      const query = { path: args[1], revision: options.revision, at: options.at };
      const params = { device: argument(args, 0) };
      const lines = await session.api.call("GET /v1/devices/:device/blame", { params, query });
      const rows = sortNaturally(lines, ({ path }) => path).map((each) => [
        each.path,
        `${itemText(each.item)}${each.absent === true ? " (must be absent)" : ""}${each.exclusive === true ? " (exclusive)" : ""}`,
        `${setByText(each.setBy)}${each.retained ? ", retained" : ""}`,
        each.since === undefined ? "" : String(each.since),
        each.owners.map((service) => userText(each, service, "owns")).join(" "),
        each.dependants.map(({ service }) => userText(each, service, "depends")).join(" "),
        peopleText(each.actor, each),
        ...(each.commit === undefined ? [] : [commitText(each.commit), each.commit.pullRequest?.title ?? ""]),
      ]);
      const commit = lines.some((each) => each.commit !== undefined) ? ["commit", "title"] : [];
      session.result(lines, () =>
        table(
          ["path", "value", "set by", "since", "owners", "dependants", "by", ...commit],
          rows,
          "no configuration at this path",
        ),
      );
      return ExitCode.ok;
    },
  });

  addCommand<{ readonly full?: true }>(program, cli, {
    usage: "diff <from> <to>",
    summary: "Compare desired state between two revisions: configuration, ownership, services and definitions.",
    examples: ["tenure diff 3 7", "tenure diff 7 3"],
    options: [option("--full", "list every service and node that is otherwise counted")],
    run: async ({ session, args, options }) => {
      const diff = await session.api.call("GET /v1/diff", {
        query: { from: revision(args, 0), to: revision(args, 1) },
      });
      const { revisionBlocks } = await import("../../../contract/api/history/revision-blocks.ts");
      session.result(diff, () => {
        const blocks = options.full ? revisionBlocks(diff) : briefBlocks(revisionBlocks(diff), "add --full");
        return blocks.length === 0 ? ["no difference"] : reviewText({ blocks });
      });
      return ExitCode.ok;
    },
  });
}

function revision(args: readonly string[], index: number): number {
  const text = argument(args, index);
  if (!/^[0-9]+$/.test(text)) throw usageError(`${text} is not a revision number`);
  return Number(text);
}

/** The history of a single node needs no column for its path. */
function historyTable(lines: readonly HistoryLine[], typed: string): string {
  const isSubtree = lines.some((line) => line.kind !== "pruned" && line.path !== undefined);
  const headers = ["revision", "time", "actor", "path", "value", "set by", "why"];
  const shown = (cells: readonly string[]): readonly string[] =>
    cells.filter((_, at) => isSubtree || headers[at] !== "path");
  const rows = lines.map((line) => shown(historyRow(line, typed)));
  return table(shown(headers), rows, "no history at this path");
}

function historyRow(line: HistoryLine, typed: string): readonly string[] {
  if (line.kind === "pruned") return [`up to ${line.until}`, "", "", "", "pruned", "", ""];
  const { from, time, actor, item, setBy, cause, evidence } = line;
  return [
    String(from),
    time === undefined ? "" : instantText(time),
    peopleText(actor, line),
    line.path === undefined ? typed : pathWords(line.path),
    item === undefined ? "deleted" : itemText(item),
    setByText(setBy),
    [
      ...(cause === undefined ? [] : [causeText(cause, line.why)]),
      ...(evidence === undefined ? [] : [evidenceText(evidence)]),
    ].join("; "),
  ];
}

function evidenceText({ kind, services }: Pick<Evidence, "kind" | "services">): string {
  return services.length === 0 ? kind : `${kind}, affects ${services.join(", ")}`;
}

function userText({ chains = [] }: BlameLine, service: string, relation: LinkRelation): string {
  const chain = chains.find((each) => each.service === service && each.relation === relation);
  return chain === undefined ? service : `${service} (${chainText(chain.definitions)})`;
}
