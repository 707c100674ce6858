/** The manual's command sets are generated from the profiles. UPDATE_GOLDEN=1 rewrites them. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { loadProfile } from "../../../client/cli/offline/profile-file.ts";
import { sessionCommands } from "../../../providers/cli/write/session-commands.ts";
import { commandsIn } from "../../support/cli/profile-commands.ts";

const PAGE = "docs/reference/tacacs-commands.md";
const PROFILES = ["cisco-ios-cli", "arista-eos-cli", "cisco-nxos-cli", "cisco-iosxr-cli"];

async function sectionOf(name) {
  const { shell, dialect } = await loadProfile(name);
  const { guards, interfaces, bgp, tables, prefixes, readOnly, ping, ...others } = shell;
  const { reads, ...syntax } = dialect;
  const { probe, exec, ...session } = shell.write === undefined ? {} : sessionCommands(shell.write, shell);
  const login = [...shell.setup, shell.enable && "enable", probe];
  const purposes = {
    Reading: [...login, shell.version, shell.show, shell.daemons, ...commandsIn([guards, reads])],
    Writing: [...Object.values(session), shell.write !== "eos-session" && exec, ...commandsIn([others, syntax])],
    "Health checks": commandsIn([interfaces, bgp]),
    "State before and after": tables ? commandsIn([interfaces, bgp, tables, prefixes]) : [],
    Ping: commandsIn(ping),
    "tenure exec": readOnly,
  };
  const blocks = Object.entries(purposes).flatMap(([purpose, all]) => {
    const commands = [...new Set(all.filter(Boolean))];
    return commands.length === 0 ? [] : [`! ${purpose}`, ...commands];
  });
  return [`## ${name}`, "", "```text", ...blocks, "```", ""].join("\n");
}

test("the manual lists each command that a profile sends", async () => {
  const [introduction] = readFileSync(PAGE, "utf8").split("\n## ");
  const expected = [introduction, ...(await Promise.all(PROFILES.map(sectionOf)))].join("\n");
  if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(PAGE, expected);
  expect(readFileSync(PAGE, "utf8")).toBe(expected);
});
