/** The listing of affected routes on a simulated IOS router: its requests, its failures, and where its warnings are shown. */
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { stringify } from "yaml";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine, linesService } from "../support/cli/lab.ts";
import { addUsers } from "../support/forge/ci-site.ts";
import { startMockForge } from "../support/forge/mock-forge.ts";
import { checkOut } from "../support/forge/workflow-job.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const CONFIG = `archive
 path flash:backup
ip routing
ip prefix-list OURS seq 10 permit 192.0.2.0/24 le 28
router bgp 64500
 neighbor 203.0.113.2 remote-as 64501
 neighbor 203.0.113.2 prefix-list OURS out
`;
const WITHDRAW = "ip prefix-list OURS seq 2 deny 192.0.2.0/28";
const UNLISTED = "could not list the ipv4 routes that are sent to 203.0.113.2, so any of them may be affected";

const isListing = (line) => /^show .*(?:neighbors|route)/u.test(line);

let forge, site, lab, shell;
beforeAll(async () => {
  forge = await startMockForge("github", { hasGit: true });
  site = await startSite({ config: { repositories: [forge.settings] } });
  shell = await ShellSimulator.start({ platform: "ios", config: CONFIG, user: LOGIN });
  lab = commandLine(site);
  const login = { username: LOGIN.name, password: LOGIN.password };
  await lab.add("e1", shell.port, login, "--provider cli --provider-option writeUntested=true");
});
afterAll(() => Promise.all([site?.stop(), shell?.stop(), forge?.close()]));
beforeEach(() => {
  shell.fault = (line, reply) => (isListing(line) ? "Command authorization failed.\n" : reply());
});

test.for(["ntp server 192.0.2.9", "access-list 5 permit 192.0.2.1", "ip prefix-list UNUSED seq 5 permit 10.0.0.0/8"])(
  "planning %s lists nothing",
  async (text) => {
    const start = shell.log.length;
    expect((await lab.plan("load e1 @", text)).cautions).toEqual([]);
    expect(shell.log.slice(start).filter(isListing)).toEqual([]);
  },
);

test("a refused listing is a warning", async () => {
  const { plan } = await lab.plan("load e1 @", WITHDRAW);
  expect(await lab.ok(`plan show ${plan}`)).toContain(`e1: ${UNLISTED} (the device refused "show`);
});

test("a session that ends during the listing does not fail the plan", async () => {
  shell.fault = (line, reply) => (isListing(line) ? undefined : reply());
  expect((await lab.plan("load e1 @", WITHDRAW)).cautions).toEqual([expect.stringContaining(UNLISTED)]);
});

// Last, because it adds users.
test("the comment of a pull request has the warning, also for a procedure", async () => {
  const { run } = await addUsers(site, { ci: ["operator"], alice: ["admin"] });
  const procedure = { kind: "procedure", name: "filter", each: "e1", steps: [{ load: { text: WITHDRAW } }] };
  const files = {
    "net/filter.yaml": linesService("filter", "e1", [{ lines: WITHDRAW }]),
    "net/procedures/filter/procedure.yaml": stringify(procedure),
  };
  for (const [index, [name, text]] of Object.entries(files).entries()) {
    const branch = `b${index}`;
    const head = await forge.push({ by: "alice", branch, files: { "net/README.md": branch, [name]: text } });
    const number = await forge.openPullRequest("alice", branch);
    const job = await run("ci", ["ci", "plan", join(checkOut(forge, head), "net"), "--pull-request", String(number)]);
    expect(job.code, job.err).toBe(0);
    expect((await forge.comments(number))[0].body.replaceAll("\\", "")).toContain(UNLISTED);
  }
});
