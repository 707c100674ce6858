import type { Command } from "commander";
import type { SitePlatform } from "../../../hosts/compile-site.ts";
import { ExitCode } from "../exit-code.ts";
import { type CliRun, addCommand, choice, option } from "../command.ts";
import { orUnreadable } from "./unreadable.ts";
import type { CompileOptions } from "./write-goal.ts";

const PLATFORMS: readonly SitePlatform[] = ["macos", "linux", "android"];

const INPUTS = "--services services.yaml --roles roles.yaml --writers launchd-writers.yaml";
const HOST = "--host studio --platform macos --host-key ed25519:HEX --device-trust trust.json";

/** The compiler is loaded only when the command runs, to keep start-up fast. */
export function addCompile(site: Command, cli: CliRun, name: "compile" | "buildfile"): void {
  addCommand<CompileOptions>(site, cli, {
    usage: name,
    summary:
      `${name === "compile" ? "" : "The same as compile. "}Compile the goal file of one host from a site model, YAML or JSON. ` +
      "It goes to standard output as canonical bytes, notes go to standard error. Exit code 1: refused, 2: unreadable.",
    examples: [
      `tenure site ${name} ${INPUTS} ${HOST}`,
      `tenure site ${name} ${INPUTS} ${HOST} --tendcf ./tendcf --out studio.json`,
      `tenure site ${name} ${INPUTS} ${HOST} --tendcf ./tendcf --project`,
    ],
    options: [
      option("--services <file>", "domains, bundles and services").makeOptionMandatory(),
      option("--roles <file>", "roles and the hosts that hold them").makeOptionMandatory(),
      option("--writers <file>", "owners of launchd labels").makeOptionMandatory(),
      option("--host <name>", "host name in the site model").makeOptionMandatory(),
      choice(
        "--platform <platform>",
        "the host's operating system; only macos is supported",
        PLATFORMS,
      ).makeOptionMandatory(),
      option("--host-key <key>", "the host's public key, ed25519: and 64 hexadecimal digits").makeOptionMandatory(),
      option("--device-trust <file>", "the device-trust domain, copied unchanged").makeOptionMandatory(),
      option("--tendcf <dir>", "checkout of the tendcf contract to validate against (default: TENDCF_DIR)"),
      option("--project", "print the host's view of the goal, using the contract's projector"),
      option("--out <file>", "write the goal to this file"),
    ],
    run: ({ session, options }) =>
      orUnreadable(session, async () => {
        const { writeGoal } = await import("./write-goal.ts");
        await writeGoal(session, options);
        return ExitCode.ok;
      }),
  });
}
