import type { Command } from "commander";
import { type CliRun, addCommand, argument } from "../command.ts";
import { ExitCode } from "../exit-code.ts";

export function addPolicy(program: Command, cli: CliRun): void {
  const policy = program.command("policy").description("Reload the approval policy, or accept changed policies");

  addCommand(policy, cli, {
    usage: "reload",
    summary: "Validate the approval policy and put it into effect, without a restart. An invalid file changes nothing.",
    examples: ["tenure admin policy reload"],
    run: async ({ session }) => {
      const result = await session.api.call("POST /v1/policy/reload");
      session.result(result, () => [
        `Approval policy ${result.policy} is ${result.isChanged ? "now in effect" : "unchanged"} (digest ${result.digest}).`,
        ...result.stalePlans.map((plan) => `Plan ${plan} does not meet it. To plan again: tenure plan refresh ${plan}`),
      ]);
      return ExitCode.ok;
    },
  });

  addCommand(policy, cli, {
    usage: "accept <digest>",
    summary: "Put the leader's policies, profiles and role settings into effect. `tenure status` shows the digest.",
    examples: ["tenure policy accept 3f9c2a71b0de"],
    run: async ({ session, args }) => {
      const result = await session.api.call("POST /v1/policy/:digest/accept", {
        params: { digest: argument(args, 0) },
      });
      session.result(result, () =>
        result.changed.length === 0
          ? `Policies ${result.digest} are already in effect.`
          : `Policies ${result.digest} are in effect. Changed: ${result.changed.join(", ")}.`,
      );
      return ExitCode.ok;
    },
  });
}
