import type { Command } from "commander";
import type { SuspendedCredential } from "../../../contract/api/credentials/views.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { type CliRun, addCommand, argument } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { timeText } from "../output/value-text.ts";

export function addCredentials(program: Command, cli: CliRun): void {
  const credentials = program.command("credentials").description("List and retry suspended credentials");

  addCommand(credentials, cli, {
    usage: "list",
    summary: "List the device credentials that are suspended after rejected logins.",
    examples: ["tenure credentials list"],
    run: async ({ session }) => {
      const suspended = await session.api.call("GET /v1/credentials");
      session.result(suspended, () => credentialTable(suspended));
      return ExitCode.ok;
    },
  });

  addCommand(credentials, cli, {
    usage: "retry [reference]",
    summary: "Allow one trial login with a suspended credential, or with each of them.",
    examples: ["tenure credentials retry", "tenure credentials retry env:NET"],
    run: async ({ session, args }) => {
      const body = args[0] === undefined ? {} : { reference: argument(args, 0) };
      const retried = await session.api.call("POST /v1/credentials/retry", { body });
      const advice = retried.length === 0 ? "" : "\nTo try it now: tenure drift DEVICE\n";
      session.result(retried, () => credentialTable(retried) + advice);
      return ExitCode.ok;
    },
  });
}

function credentialTable(credentials: readonly SuspendedCredential[]): string {
  const rows = credentials.map(({ references, use, sites, rejectedBy, nextTrial }) => [
    references.join(", "),
    use,
    sites.join(", "),
    namesText(rejectedBy),
    nextTrial === undefined ? "at the next login" : timeText(nextTrial),
  ]);
  return table(["credential", "use", "sites", "rejected by", "next trial"], rows, "No credential is suspended.");
}
