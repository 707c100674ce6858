/** The script steps of the workflows that `tenure init` writes, on a runner without Tenure. */
import { once } from "node:events";
import { cpSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { WORKFLOW_PATHS } from "../../client/cli/init/starter-files.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { packageRoot } from "../../runtime/package-root.ts";
import { packageVersion } from "../../runtime/package-version.ts";
import { cliInstaller } from "../../server/operations/system/cli-installer.ts";
import { generateTlsIdentity } from "../../simulator/protocols/certificates.ts";
import { startMockForge } from "../support/forge/mock-forge.ts";
import { runOnStockRunner } from "../support/forge/stock-runner.ts";
import { checkOut } from "../support/forge/workflow-job.ts";
import { testFolder } from "../support/graph-bodies.ts";
import { mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

const EXAMPLES = join(packageRoot, "examples", "ci");
const readYaml = (...path: string[]) => parse(readFileSync(join(...path), "utf8"));
const [setUpNode, install] = readYaml(EXAMPLES, "github.yml").jobs.plan.steps;

function runActionsJob(workflow, name, { cwd, secrets, pull }) {
  const event = join(testFolder(), "event.json");
  writeFileSync(event, JSON.stringify({ pull_request: pull && { number: pull.number, head: { sha: pull.head } } }));
  return runOnStockRunner(workflow.jobs[name].steps, { cwd, secrets, variables: { GITHUB_EVENT_PATH: event } });
}

function runGitlabJob(workflow, name, { cwd, secrets, pull }) {
  const job = workflow[`tenure-${name}`];
  const base = workflow[job.extends];
  expect(base.image).toMatch(/^node:/u);
  const request = pull && {
    CI_MERGE_REQUEST_PROJECT_ID: "1",
    CI_MERGE_REQUEST_IID: String(pull.number),
    CI_COMMIT_SHA: pull.head,
  };
  const run = [...base.before_script, ...job.script].join("\n");
  return runOnStockRunner([{ run }], { cwd, variables: { CI_PROJECT_ID: "1", ...secrets, ...request } });
}

test.each([
  ["github", "github", runActionsJob],
  ["gitea", "github", runActionsJob],
  ["gitlab", "gitlab", runGitlabJob],
])("the jobs for %s get the CLI, plan a pull request and apply its merge", async (kind, mock, runJob) => {
  const repository = testFolder();
  await runInProcess(["init", repository, "--forge", kind], {});
  const workflow = readYaml(repository, WORKFLOW_PATHS[kind]);
  const forge = await startMockForge(mock, { hasGit: true });
  const site = await startSite({ config: { repositories: [forge.settings] } });
  site.atEnd(() => forge.close());
  onTestFinished(() => site.stop());
  const [device] = await site.imported(["r1"]);
  const { address, token } = await readApiAccess(site.folder);
  const secrets = { TENURE_URL: address, TENURE_TOKEN: token };

  const files = { "network/a.yaml": mtuService({ name: "a", definition: "mtu", mtu: 9000, targets: ["r1"] }) };
  const head = await forge.push({ by: "alice", branch: "jumbo", files });
  const number = await forge.openPullRequest("alice", "jumbo");
  const planned = await runJob(workflow, "plan", { cwd: checkOut(forge, head), secrets, pull: { number, head } });
  expect(planned).toContain(`Installed Tenure ${packageVersion()}`);
  expect(planned).toContain("mtu 9000");

  await forge.review("bob", number, "approve");
  await forge.merge("alice", number, "merge");
  await runJob(workflow, "apply", { cwd: checkOut(forge, "main"), secrets });
  expect(mtuOn(device)).toBe("9000");
});

test("every example job installs the CLI in the same way, before it has a checkout", () => {
  for (const file of readdirSync(EXAMPLES).filter((name) => !name.startsWith("gitlab")))
    for (const { steps } of Object.values(readYaml(EXAMPLES, file).jobs))
      expect(steps.slice(0, 2), file).toEqual([setUpNode, install]);
  const download = install.run.slice(0, install.run.lastIndexOf("echo"));
  expect(readYaml(EXAMPLES, "gitlab.yml")[".tenure"].before_script.at(-1)).toContain(download);
});

test("the installation verifies TLS, passes over a standby, and gives a CLI whose offline commands work", async () => {
  const { ca, cert, key } = generateTlsIdentity("unused");
  const serve = async (status: number, body: string | Buffer) => {
    const server = createServer({ cert, key }, (_request, response) => response.writeHead(status).end(body));
    await once(server.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
    return `https://127.0.0.1:${server.address().port}`;
  };
  const secrets = { TENURE_URL: `${await serve(503, "")}, ${await serve(200, await cliInstaller("1.2.3"))}/v1` };
  await expect(runOnStockRunner([install], { secrets })).rejects.toMatchObject({
    stderr: expect.stringMatching(/certificate[^]*NODE_EXTRA_CA_CERTS/u),
  });

  const cwd = testFolder();
  writeFileSync(join(cwd, "ca.pem"), ca);
  cpSync(join(packageRoot, "examples", "brownfield"), cwd, { recursive: true });
  const run = "tenure --version; tenure validate --yang yang sw1.xml; tenure init new; tenure service test new/network";
  const output = await runOnStockRunner([install, { run }], {
    cwd,
    secrets,
    variables: { NODE_EXTRA_CA_CERTS: "ca.pem" },
  });
  expect(output).toMatch(/^1\.2\.3$[^]*passed/mu);
});

test("a job without secrets says which one it lacks", async () => {
  await expect(runOnStockRunner([install], {})).rejects.toMatchObject({
    stderr: expect.stringContaining("TENURE_URL: is not set"),
  });
});

test("the CLI is not fetched from another host without TLS", async () => {
  // Without `fetch`, the step cannot send anything.
  const variables = { NODE_OPTIONS: "--import=data:text/javascript,globalThis.fetch=undefined" };
  const secrets = { TENURE_URL: "http://tenure.invalid" };
  await expect(runOnStockRunner([install], { variables, secrets })).rejects.toMatchObject({
    stderr: expect.stringContaining("use https"),
  });
});
