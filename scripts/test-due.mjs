// Prints which long runs are due. With --run it runs those, or the named ones, and records each that passes.
//
//   npm run test:due [-- --run [NAME..]]
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { importTypeScript } from "./lib/import-typescript.mjs";
import { run } from "./lib/run.mjs";
import { SetupError, root, runCommand, setUp } from "./lib/setup.mjs";

const RECORD = "test/green-runs.json";
const MACHINE_SETTINGS = ["TENURE_PEERS_DIR", "TENURE_TEMPORAL_DOWNLOAD", "TENURE_DEBIAN_MIRROR"];

await runCommand(async () => {
  const [option, ...names] = process.argv.slice(2);
  if (option !== undefined && option !== "--run") throw new SetupError("Usage: npm run test:due [-- --run [NAME..]]");
  await setUp(["packages"]);
  const { Repository } = await importTypeScript("test/support/selection/repository.ts");
  const repository = new Repository(root);
  const campaigns = await readCampaigns(repository);
  for (const campaign of campaigns) console.log(statusLine(campaign));
  if (option === undefined) return 0;
  const due = campaigns.filter(({ reason }) => reason !== undefined);
  return runAndRecord(names.length === 0 ? due : names.map((name) => named(campaigns, name)), repository);
});

/** Each campaign, with the commit of its last green run and the reason why it is due. */
async function readCampaigns(repository) {
  const { AREAS } = await importTypeScript("test/areas.ts");
  const { CAMPAIGNS } = await importTypeScript("test/campaigns.ts");
  const { reasonToRun } = await importTypeScript("test/support/selection/due.ts");
  const commits = readRecord();
  return CAMPAIGNS.map((campaign) => {
    const commit = commits[campaign.name];
    return { ...campaign, commit, reason: reasonToRun(campaign, commit, { areas: AREAS, repository }) };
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

async function runAndRecord(campaigns, repository) {
  const commit = repository.head();
  const isAsCommitted = () => repository.changedSince(commit).every((path) => path === RECORD);
  if (!isAsCommitted()) throw new SetupError("A run is recorded for a commit. Commit your changes first.");
  const failed = [];
  for (const { name, command } of campaigns) {
    const { code } = await run("sh", ["-c", command], { cwd: root, env: wholeRunEnvironment() });
    if (!isAsCommitted()) throw new SetupError(`Files changed while ${name} ran, so it is not recorded.`);
    if (code === 0) record(name, commit);
    else failed.push(name);
  }
  if (failed.length > 0) throw new SetupError(`Failed: ${failed.join(", ")}.`);
  return 0;
}

/** Without the variables that shorten a run or rewrite its expectations. With CI=true, a missing peer fails. */
function wholeRunEnvironment() {
  const altersRun = (name) => /^(TENURE_|UPDATE_)/.test(name) && !MACHINE_SETTINGS.includes(name);
  return { ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !altersRun(name))), CI: "true" };
}

function readRecord() {
  return JSON.parse(readFileSync(join(root, RECORD), "utf8"));
}

function record(name, commit) {
  writeFileSync(join(root, RECORD), `${JSON.stringify({ ...readRecord(), [name]: commit }, null, 2)}\n`);
  console.log(`${name} passed. Commit ${RECORD}.`);
}
