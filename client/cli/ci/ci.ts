import type { Command, Option } from "commander";
import { usageError } from "../../cli-error.ts";
import { changeFlags, repairFlags } from "../changes/change.ts";
import { type CliRun, addCommand, argument, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { followApply, followPreview, showPreview } from "./follow-job.ts";
import { pullRequestEvent } from "./job-environment.ts";
import { type JobFlags, startJob } from "./start-job.ts";

const NOT_IN_CI = ["--preview", "--record", "--apply", "--title", "--comment", "--as", "--no-wait"];

const jobFlags = (): readonly Option[] => [
  option("--repository <name>", "its name in config.yaml (default: the one of the Git remote, or the only one)"),
  ...repairFlags(),
  ...changeFlags().filter(({ long = "" }) => !NOT_IN_CI.includes(long)),
];

export function addCi(program: Command, cli: CliRun): void {
  const ci = program.command("ci").description("Plan pull requests, and apply them after the merge");

  addCommand<JobFlags & { readonly pullRequest?: string; readonly head?: string }>(ci, cli, {
    usage: "plan <directory>",
    summary: "Show the plan of a pull request in a comment and a commit status. No plan is opened.",
    examples: ["tenure ci plan network", "tenure ci plan network --pull-request 42"],
    options: [
      option("--pull-request <number>", "the pull request (default: from the CI job's environment)"),
      option("--head <hash>", "the head commit that the job runs for (default: from the CI job's environment)"),
      ...jobFlags(),
    ],
    run: async ({ session, args, options: flags }) => {
      const event = flags.pullRequest === undefined ? await pullRequestEvent(session.terminal.environment) : {};
      const number = flags.pullRequest ?? event.number;
      if (number === undefined) throw usageError("this job does not run for a pull request; give --pull-request");
      if (!/^[1-9]\d{0,14}$/u.test(number)) throw usageError(`${number} is not the number of a pull request`);
      const pull = { pullRequest: Number(number), head: flags.head ?? event.head };
      const { job } = await startJob(session, { folder: argument(args, 0), flags }, (request) =>
        session.api.call("POST /v1/ci/plan", { body: { ...request, ...pull } }),
      );
      return followPreview(session, job);
    },
  });

  addCommand<JobFlags & { readonly allowDiverged?: true }>(ci, cli, {
    usage: "apply <directory>",
    summary: "Plan a merged commit, and apply it if its reviews approved the same change. Exit code 5 if it waits.",
    examples: ["tenure ci apply network"],
    options: [
      option("--allow-diverged", "accept a commit that does not descend from the last applied one; no review counts"),
      ...jobFlags(),
    ],
    run: async ({ session, args, options: flags }) => {
      const { job } = await startJob(session, { folder: argument(args, 0), flags }, (request) =>
        session.api.call("POST /v1/ci/apply", { body: { ...request, allowDiverged: flags.allowDiverged } }),
      );
      return followApply(session, job);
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
