import { sortNaturally } from "../../../model/natural-order.ts";
import type { Command } from "commander";
import {
  type ChangeFlags,
  type RepairFlags,
  changeFlags,
  changeOptions,
  followChange,
  repairFlags,
  repairOf,
} from "../changes/change.ts";
import { ExitCode } from "../exit-code.ts";
import { addServiceCompile } from "../offline/service-compile.ts";
import { addServiceTest } from "../offline/service-tests/service-test.ts";
import { table } from "../output/table.ts";
import {
  type AtRevisionOptions,
  type CliRun,
  addCommand,
  argument,
  atRevision,
  option,
  optionGroup,
} from "../command.ts";
import { type DirectoryOptions, hasDirectory, readServiceFiles } from "./service-files.ts";
import { reportWarnings } from "../offline/findings.ts";
import { outdatedText } from "./outdated-text.ts";
import { addServiceLifecycle } from "./service-lifecycle.ts";
import { namedCommit } from "../ci/named-commit.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { definitionText, serviceText, statusText } from "./service-text.ts";

interface PutFlags extends RepairFlags {
  readonly adopt?: true;
  readonly commit?: string;
  readonly allowDiverged?: true;
}

export function addService(program: Command, cli: CliRun): void {
  const service = program
    .command("service")
    .description("Put, refresh, remove, pause, compile and show network services");

  addCommand<ChangeFlags & DirectoryOptions & PutFlags>(service, cli, {
    usage: "put <files...>",
    summary: "Create or update services and show the plan. Nothing is applied until it is approved.",
    examples: [
      "tenure service put mtu.yaml",
      "tenure service put network/ --prune",
      "tenure service put network/ --prune --origin net/network --commit HEAD",
      "tenure service put network/ --repair acme",
      "tenure service put network/ --origin net/network --adopt",
      "tenure service put definition.yaml instance.yaml --preview",
      "tenure service put mtu.yaml --policy per-device --json",
    ],
    options: [
      option("--adopt", "only take ownership; refuse if any device would change"),
      ...repairFlags(),
      option(
        "--prune",
        "also remove instances that came from these directories and are gone; definitions and rules stay",
      ),
      option("--origin <name>", "identify the directory by this name instead of its absolute path"),
      option(
        "--commit <revision>",
        "the Git commit of the files, e.g. HEAD; it must descend from the last applied one",
      ),
      ...optionGroup("Override", [option("--allow-diverged", "accept files that may lack the last applied commit")]),
      ...changeFlags(),
    ],
    run: async ({ session, args, options }) => {
      const { commit, allowDiverged } = options;
      // The server gives the same code for a request that is too large.
      const reading = { ...options, limitCode: "bad-request" };
      const read = { ...(await changeOptions(options)), ...(await readServiceFiles(args, reading, session)) };
      const body = {
        ...read,
        commit: commit === undefined ? undefined : await namedCommit(session, commit, { ...read, paths: args }),
        allowDiverged,
        adopt: options.adopt,
        allTargets: options.allTargets,
        repair: repairOf(options, !(await hasDirectory(args))),
      };
      const started = await session.api.call("POST /v1/services", { body });
      reportWarnings(session, started.warnings ?? []);
      return followChange(session, started, options);
    },
  });

  addCommand<ChangeFlags & { readonly keep?: true }>(service, cli, {
    usage: "remove <name>",
    summary: "Plan the removal of a service. Configuration that other services use is kept.",
    examples: [
      "tenure service remove mtu-core",
      "tenure service remove mtu-core --preview",
      "tenure service remove mtu-core --keep",
    ],
    options: [option("--keep", "leave its configuration on the devices, as unowned nodes"), ...changeFlags()],
    run: async ({ session, args, options }) => {
      const input = {
        params: { service: argument(args, 0) },
        body: { ...(await changeOptions(options)), keep: options.keep },
      };
      return followChange(session, await session.api.call("POST /v1/services/:service/removal", input), options);
    },
  });

  for (const [command, summary] of [
    ["pause", "Pause writes for a service. Imports, drift checks and planning continue."],
    ["resume", "Resume writes for a service."],
  ] as const) {
    addCommand(service, cli, {
      usage: `${command} <name>`,
      summary,
      examples: [`tenure service ${command} mtu-core`],
      run: async ({ session, args }) => {
        const params = { service: argument(args, 0) };
        const view = await session.api.call(`POST /v1/services/:service/${command}`, { params });
        session.result(view, () => `service ${view.name} is ${view.paused === "paused" ? "paused" : "active"}`);
        return ExitCode.ok;
      },
    });
  }

  addServiceLifecycle(service, cli);
  addServiceCompile(service, cli);
  addServiceTest(service, cli);

  addCommand<AtRevisionOptions>(service, cli, {
    usage: "list",
    summary: "List service instances.",
    examples: ["tenure service list", "tenure service list --revision 12"],
    options: atRevision(),
    run: async ({ session, options }) => {
      const query = { revision: options.revision, at: options.at };
      const services = await session.api.call("GET /v1/services", { query });
      const hasTeams = services.some(({ team }) => team !== undefined);
      session.result(
        services,
        () =>
          table(
            ["name", "definition", "targets", "status", "revision", ...(hasTeams ? ["team"] : [])],
            sortNaturally(services, ({ name }) => name).map((each) => [
              each.name,
              definitionText(each),
              deviceRanges(each.targets),
              statusText(each),
              String(each.revision),
              ...(hasTeams ? [each.team ?? ""] : []),
            ]),
            "no services",
          ) + outdatedText(services),
      );
      return ExitCode.ok;
    },
  });

  addCommand<AtRevisionOptions & { readonly full?: true }>(service, cli, {
    usage: "show <name>",
    summary: "Show a service's parameters, allocations, objects and status.",
    examples: ["tenure service show mtu-core", "tenure service show mtu-core --at 2030-01-31T12:00:00Z"],
    options: [option("--full", "list every object, and the nodes that it owns or depends on"), ...atRevision()],
    run: async ({ session, args, options }) => {
      const query = { revision: options.revision, at: options.at };
      const params = { service: argument(args, 0) };
      const detail = await session.api.call("GET /v1/services/:service", { params, query });
      session.result(detail, () => serviceText(detail, options));
      return ExitCode.ok;
    },
  });
}
