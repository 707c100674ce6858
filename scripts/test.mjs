// The test commands; docs/development/testing.md describes them. Prepares the clone, runs vitest on the built code, and ends with
// `N passed, N failed, N skipped`.
//
//   node scripts/test.mjs [KIND] [FILE..] [--seed N|random] [--long] [--rest] [--since COMMIT] [VITEST OPTION..]
//
// A file is run a second time, with the same seed, only after a recognised hang of a third-party program.
import { randomInt } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { availableParallelism, homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { importTypeScript } from "./lib/import-typescript.mjs";
import { run } from "./lib/run.mjs";
import { SetupError, root, runCommand, setUp } from "./lib/setup.mjs";
import { altersTests } from "./lib/test-variables.mjs";

/** What `npm test` runs if no file is named. */
const FIRST_TIER = { projects: ["unit", "stories"], needs: ["temporal"] };

/** What `npm run test:all` adds to it. */
const SECOND_TIER = {
  projects: [
    "large-unit",
    "property",
    "safety",
    "sweeps",
    "pipeline",
    "integration",
    "workflows",
    "compat",
    "vendors",
    "faults",
    "interruptions",
    "crash",
    "postgres",
    "peers",
  ],
  needs: ["temporal", "tests", "yang", "docs"],
};

const BOTH_TIERS = { ...SECOND_TIER, projects: [...FIRST_TIER.projects, ...SECOND_TIER.projects] };

const kinds = {
  all: BOTH_TIERS,
  changed: { ...BOTH_TIERS, since: "HEAD", isQuick: true },
  quick: { projects: ["unit", "large-unit", "property"], needs: [] },
  peers: { projects: ["peers"], needs: ["temporal", "tests", "yang"] },
  site: {
    projects: ["unit", "large-unit", "property", "site"],
    files: [
      "test/golden/site.",
      "test/property/hosts/site-",
      "test/unit/hosts/site-",
      "test/unit/client/cli-site.",
      "test/site/",
    ],
    needs: ["site"],
  },
  compat: { projects: ["compat"], needs: ["temporal"] },
  vendors: { projects: ["vendors"], needs: ["temporal"] },
  faults: { projects: ["faults", "interruptions"], needs: ["temporal"], env: { TENURE_FAULTS: "all" } },
  postgres: { projects: ["postgres"], needs: [], env: { TENURE_POSTGRES_TESTS: "all" } },
  crash: { projects: ["crash", "crash-campaign"], needs: ["temporal"], env: { TENURE_CRASH_POINTS: "all" } },
};

const STATE = process.env.XDG_STATE_HOME ?? join(homedir(), ".local", "state");
const PASSED_FILES = process.env.TENURE_PASSED_FILES ?? join(STATE, "tenure-ci", "passed-files");

/** Separates our options, which reach the tests as environment variables, from vitest's arguments. */
function readArguments(args) {
  let kind = Object.hasOwn(kinds, args[0] ?? "") ? kinds[args.shift()] : undefined;
  const given = [];
  const settings = {};
  let since = kind?.since;
  for (let arg = args.shift(); arg !== undefined; arg = args.shift()) {
    if (arg === "--long") settings.TENURE_TEST_LONG = "1";
    else if (arg === "--rest") kind = SECOND_TIER;
    else if (arg === "--since") since = args.shift() ?? "";
    else if (/^--seed(=|$)/.test(arg)) settings.TENURE_SEED = seedOf(arg.split("=")[1] ?? args.shift());
    else given.push(arg);
  }
  kind ??= namesFile(given) || since !== undefined ? BOTH_TIERS : FIRST_TIER;
  // More than there are cores: tests with servers spend much of their time waiting for timers.
  const workers = availableParallelism() + (kind.projects.includes("integration") ? 2 : 1);
  if (!given.some((arg) => arg.startsWith("--maxWorkers"))) given.push(`--maxWorkers=${workers}`);
  return { kind, given, settings, since };
}

/** A word after an option is taken as that option's value, unless it is the path of a test. */
function namesFile(args) {
  const followsOption = (index) => /^-[^=]*$/.test(args[index - 1] ?? "");
  return args.some((arg, index) => !arg.startsWith("-") && (!followsOption(index) || /test\/|\.test\./.test(arg)));
}

function seedOf(text = "") {
  if (text === "random") return String(randomInt(1, 1_000_000));
  if (/^\d+$/.test(text)) return text;
  throw new SetupError(`--seed takes a whole number or "random", not "${text}".`);
}

/** The test files for the changes since a commit. Prints why they are selected. */
async function selectedFiles({ isQuick }, since, passedFiles) {
  await setUp(["packages"]);
  const { filesForCi, filesForWorkingTree } = await importTypeScript("test/support/selection/selectors.ts");
  const { Repository } = await importTypeScript("test/support/selection/repository.ts");
  const repository = new Repository(root);
  if (!repository.hasCommit(since)) throw new SetupError(`--since takes a commit of this clone, not "${since}".`);
  const select = isQuick ? filesForWorkingTree : filesForCi;
  const { files, explanation } = select(repository, since, passedFiles);
  for (const line of explanation) console.log(`selection: ${line}`);
  return files;
}

/** Only a run that tests a commit exactly as CI does may write the record of passed files, or rely on it. */
function isAsInCi(kind, given, settings) {
  return (
    process.env.CI === "true" &&
    kind.projects.includes("postgres") &&
    kind.env === undefined &&
    Object.keys(settings).length === 0 &&
    !Object.keys(process.env).some(altersTests) &&
    given.every((arg) => /^(--maxWorkers=|--reporter=|[^-][^:]*$)/.test(arg))
  );
}

async function recordingOfPasses() {
  const { Repository } = await importTypeScript("test/support/selection/repository.ts");
  return { TENURE_PASSED_FILES: PASSED_FILES, TENURE_TESTED_COMMIT: new Repository(root).cleanHead() };
}

await runCommand(async () => {
  const { kind, given, settings, since } = readArguments(process.argv.slice(2));
  const passedFiles = isAsInCi(kind, given, settings) ? PASSED_FILES : undefined;
  const files = since === undefined ? kind.files : await selectedFiles(kind, since, passedFiles);
  if (files?.length === 0) {
    console.log("0 passed, 0 failed, 0 skipped");
    return 0;
  }
  await setUp(["packages", "build", ...kind.needs]);
  const vitest = join(root, "node_modules", "vitest", "vitest.mjs");
  const projects = kind.projects.flatMap((project) => ["--project", project]);
  const folder = mkdtempSync(join(tmpdir(), "tenure-test-"));
  const results = join(folder, "results.json");
  const recording = passedFiles === undefined ? {} : await recordingOfPasses();
  const env = {
    ...kind.env,
    ...process.env,
    ...settings,
    ...recording,
    TENURE_TEST_BUILT: "1",
    TENURE_TEST_RESULTS: results,
  };
  const test = (args) => run(process.execPath, [vitest, "run", ...projects, ...args], { cwd: root, env });
  const firstOption = given.findIndex((each) => each.startsWith("-"));
  const options = given.slice(firstOption);
  try {
    const { code } = await test([...(files ?? []), ...given]);
    // Written by test/support/counts-reporter.ts, unless vitest failed earlier.
    const repeat = existsSync(results) ? JSON.parse(readFileSync(results, "utf8")).repeat : [];
    if (repeat.length === 0) return code;
    console.log(`\nA third-party program hung. Running again: ${repeat.join(" ")}\n`);
    return (await test([...repeat, ...options])).code;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
