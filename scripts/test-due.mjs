// Prints which long runs are due. With --run it runs those, or the named ones, and records each that passes.
// They run in a clone of the last commit, so work in this one can go on.
//
//   npm run test:due [-- --run [NAME..]]
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { importTypeScript } from "./lib/import-typescript.mjs";
import { run } from "./lib/run.mjs";
import { SetupError, root, runCommand, setUp } from "./lib/setup.mjs";
import { altersTests } from "./lib/test-variables.mjs";

const RECORD = "test/green-runs.json";

await runCommand(async () => {
  const [option, ...names] = process.argv.slice(2);
  if (option !== undefined && option !== "--run") throw new SetupError("Usage: npm run test:due [-- --run [NAME..]]");
  await setUp(["packages"]);
  const { Repository } = await importTypeScript("test/support/selection/repository.ts");
  const repository = new Repository(root);
  const campaigns = await readCampaigns(repository);
  for (const campaign of campaigns) console.log(statusLine(campaign));
  if (option === undefined) return 0;
  if (repository.changedSince("HEAD").some((path) => path !== RECORD))
    console.log("The runs test the last commit, without your uncommitted changes.");
  const due = campaigns.filter(({ reason, mustBeNamed }) => reason !== undefined && !mustBeNamed);
  return runAndRecord(names.length === 0 ? due : names.map((name) => named(campaigns, name)), repository.head());
});

/** Each campaign, with the commit of its last green run and the reason why it is due. */
async function readCampaigns(repository) {
  const { CAMPAIGNS } = await importTypeScript("test/campaigns.ts");
  const { reasonToRun } = await importTypeScript("test/support/selection/due.ts");
  const commits = readRecord();
  return CAMPAIGNS.map((campaign) => {
    const commit = commits[campaign.name];
    return { ...campaign, commit, reason: reasonToRun(campaign, commit, repository) };
  });
}

function statusLine({ name, command, commit, reason }) {
  const status = reason === undefined ? `valid since ${commit.slice(0, 8)}` : `due: ${reason}`;
  return `${name.padEnd(10)}${command.padEnd(33)}${status}`;
}

function named(campaigns, name) {
  const campaign = campaigns.find((each) => each.name === name);
  if (campaign === undefined) throw new SetupError(`There is no campaign "${name}". The first column has the names.`);
  return campaign;
}

async function runAndRecord(campaigns, commit) {
  using clone = mkdtempDisposableSync(join(tmpdir(), "tenure-campaign-"));
  await git("clone", "--quiet", "--no-checkout", root, clone.path);
  await git("-C", clone.path, "checkout", "--quiet", commit);
  const failed = [];
  for (const { name, command } of campaigns) {
    const log = join(root, ".cache", `campaign-${name}.log`);
    console.log(`${name} runs on ${commit.slice(0, 8)}. Its output is in ${log}`);
    const options = { output: "keep", cwd: clone.path, env: wholeRunEnvironment() };
    const { code } = await run("sh", ["-c", `${command} >"$0" 2>&1`, log], options);
    if (code === 0) record(name, commit);
    else {
      console.log(`${name} FAILED. Read ${log}`);
      failed.push(name);
    }
  }
  if (failed.length > 0) throw new SetupError(`Failed: ${failed.join(", ")}.`);
  return 0;
}

async function git(...args) {
  const { code, text } = await run("git", args, { output: "keep" });
  if (code !== 0) throw new SetupError(`git ${args.join(" ")} failed:\n${text}`);
}

/** Without the variables that shorten a run or rewrite its expectations. With CI=true, a missing peer fails. */
function wholeRunEnvironment() {
  return {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !altersTests(name))),
    TENURE_PEERS_DIR: resolve(process.env.TENURE_PEERS_DIR ?? join(root, ".cache", "peers")),
    CI: "true",
  };
}

function readRecord() {
  return JSON.parse(readFileSync(join(root, RECORD), "utf8"));
}

function record(name, commit) {
  writeFileSync(join(root, RECORD), `${JSON.stringify({ ...readRecord(), [name]: commit }, null, 2)}\n`);
  console.log(`${name} passed. Add ${RECORD} to your next commit.`);
}
