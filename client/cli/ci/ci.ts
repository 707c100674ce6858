import type { Command, Option } from "commander";
import { usageError } from "../../cli-error.ts";
import { changeFlags, repairFlags } from "../changes/change.ts";
import { type CliRun, addCommand, argument, option, optionGroup } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { applyEarlierMerges } from "./earlier-merges.ts";
import { followApply, followPreview, showPreview } from "./follow-job.ts";
import { type JobEvent, jobEvent } from "./job-environment.ts";
import { type JobFlags, startJob } from "./start-job.ts";

const NOT_IN_CI = [
  "--preview",
  "--record",
  "--apply",
  "--title",
  "--comment",
  "--at",
  "--until",
  "--full",
  "--as",
  "--no-wait",
];

const jobFlags = (): readonly Option[] => [
  option("--repository <name>", "its name in config.yaml (default: the one of the Git remote, or the only one)"),
  ...repairFlags(),
  ...changeFlags().filter(({ long = "" }) => !NOT_IN_CI.includes(long)),
];

interface PullFlags {
  readonly pullRequest?: string;
  readonly head?: string;
}

const NO_PULL_REQUEST = "this job does not run for a pull request; give --pull-request";

const pullFlags = (): readonly Option[] => [
  option("--pull-request <number>", "the pull request (default: from the CI job's environment)"),
  option("--head <hash>", "the head commit that the job runs for (default: from the CI job's environment)"),
];

function pullOf(flags: PullFlags, event: JobEvent): { pullRequest: number; head: string | undefined } | undefined {
  const number = flags.pullRequest ?? event.number;
  if (number === undefined) return undefined;
  if (!/^[1-9]\d{0,14}$/u.test(number)) throw usageError(`${number} is not the number of a pull request`);
  return {
    pullRequest: Number(number),
    head: flags.head ?? (flags.pullRequest === undefined ? event.head : undefined),
  };
}

export function addCi(program: Command, cli: CliRun): void {
  const ci = program.command("ci").description("Plan pull requests, and apply them before or after the merge");

  addCommand<JobFlags & PullFlags>(ci, cli, {
    usage: "plan <directory>",
    summary: "Show the plan of a pull request in a comment and a commit status. No plan is opened.",
    examples: ["tenure ci plan network", "tenure ci plan network --pull-request 42"],
    options: [...pullFlags(), ...jobFlags()],
    run: async ({ session, args, options: flags }) => {
      const event = await jobEvent(session.terminal.environment);
      const named = pullOf(flags, event);
      if (named === undefined) throw usageError(NO_PULL_REQUEST);
      const pull = { ...named, pipeline: event.pipeline, mergeGroup: event.mergeGroup };
      const { job } = await startJob(session, { folder: argument(args, 0), flags }, (request) =>
        session.api.call("POST /v1/ci/plan", { body: { ...request, ...pull } }),
      );
      return followPreview(session, job);
    },
  });

  addCommand<JobFlags & PullFlags & { readonly allowDiverged?: true }>(ci, cli, {
    usage: "apply <directory>",
    summary:
      "Plan a merged commit or a pull request's head, and apply it if its reviews approved the same change. Exit code 5 if it waits.",
    examples: ["tenure ci apply network", "tenure ci apply network --pull-request 42"],
    options: [
      ...optionGroup("Override", [
        option("--allow-diverged", "accept a commit that does not descend from the last applied one; no review counts"),
      ]),
      ...pullFlags(),
      ...jobFlags(),
    ],
    run: async ({ session, args, options: flags }) => {
      const event = await jobEvent(session.terminal.environment);
      if (event.mergeGroup !== undefined)
        throw usageError("this job runs in a merge queue; run only tenure ci plan there");
      // A job for a closed pull request applies its merge.
      const pull = pullOf(flags, event.isClosed === true ? {} : event);
      if (pull === undefined && flags.head !== undefined) throw usageError(NO_PULL_REQUEST);
      const source = { folder: argument(args, 0), flags };
      const before = pull === undefined ? event.before : undefined;
      const earlier = before === undefined ? [] : await applyEarlierMerges(session, source, before);
      const more = { ...pull, pipeline: event.pipeline, allowDiverged: flags.allowDiverged };
      const { job } = await startJob(session, source, (request) =>
        session.api.call("POST /v1/ci/apply", { body: { ...request, ...more } }),
      );
      const result: Session["result"] = (value, text) => {
        session.result(earlier.length === 0 ? value : { ...value, earlier: earlier.map((each) => each.result) }, text);
      };
      const code = await followApply({ ...session, result }, job);
      return earlier.some((each) => each.code === ExitCode.failed) ? ExitCode.failed : code;
    },
  });

  addCommand<Pick<JobFlags, "repository"> & PullFlags>(ci, cli, {
    usage: "check",
    summary: "Try the server's rights on the forge. Writes a test status and a test comment.",
    examples: ["tenure ci check", "tenure ci check --repository network --pull-request 42"],
    options: [
      option("--repository <name>", "its name in config.yaml (default: the only one)"),
      option("--pull-request <number>", "the pull request that gets the comment (default: the newest)"),
    ],
    run: async ({ session, options: flags }) => {
      const body = { repository: flags.repository, pullRequest: pullOf(flags, {})?.pullRequest };
      const view = await session.api.call("POST /v1/ci/check", { body });
      session.result(view, () =>
        view.checks.flatMap(({ name, result, message, remedy }) => [
          `${result.padEnd(9)}${name}${message === undefined ? "" : `: ${message}`}`,
          ...(remedy === undefined ? [] : [`         try: ${remedy}`]),
        ]),
      );
      return view.checks.some(({ result }) => result === "failed") ? ExitCode.failed : ExitCode.ok;
    },
  });

  addCommand(ci, cli, {
    usage: "show <job>",
    summary: "Show the whole plan of a job whose comment was shortened.",
    examples: ["tenure ci show j-7k2m4xqa"],
    run: async ({ session, args }) => {
      await showPreview(session, argument(args, 0));
      return ExitCode.ok;
    },
  });
}
