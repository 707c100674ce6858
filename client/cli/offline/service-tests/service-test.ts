import type { Command } from "commander";
import { type CliRun, addCommand, option } from "../../command.ts";
import type { ServiceTestOptions } from "./run-tests.ts";

export function addServiceTest(service: Command, cli: CliRun): void {
  addCommand<ServiceTestOptions>(service, cli, {
    usage: "test <paths...>",
    summary:
      "Run the service tests in directories or files, without a server. " +
      "Exit code 1: a case failed or could not run, or there is no case.",
    examples: [
      "tenure service test examples/customer",
      "tenure service test network/ --junit report.xml",
      "tenure service test network/ --filter vlan --update",
    ],
    options: [
      option("--update", "write the expected output of cases that have no other problem"),
      option("--junit <file>", "also write the results as JUnit XML"),
      option("--filter <text>", "run only the cases with this text in their name"),
    ],
    run: async ({ session, args, options }) => {
      const { runTests } = await import("./run-tests.ts");
      return runTests(session, args, options);
    },
  });
}
