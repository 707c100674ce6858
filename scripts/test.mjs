// The test commands. Prepares the clone, runs vitest, and ends with `N passed, N failed, N skipped`.
//
//   npm test              all that this machine can run      npm test -- FILE..   only these files
//   npm run test:quick    pure code and small units           npm run test:peers   against real servers
//   npm run test:site     the site compiler; with TENDCF_DIR against the programs and schemas of the tendcf contract
//   npm run test:crash    kill -9 at every point, power cuts, full disks; `npm test` takes a few of them
//
// Where only files with native programs in them failed, and few, these are run once more, alone: the end says so.
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "./lib/run.mjs";
import { root, runCommand, setUp } from "./lib/setup.mjs";

const kinds = {
  all: { projects: ["unit", "integration", "crash", "peers"], needs: ["temporal", "tests", "yang"] },
  quick: { projects: ["unit"], needs: [] },
  peers: { projects: ["peers"], needs: ["temporal", "tests", "yang"] },
  site: {
    projects: ["unit", "site"],
    files: [
      "test/golden/site.",
      "test/property/goal/site-",
      "test/unit/goal/site-",
      "test/unit/client/cli-site.",
      "test/site/",
    ],
    needs: ["site"],
  },
  crash: { projects: ["crash"], needs: ["temporal"], env: { TENURE_CRASH_POINTS: "all" } },
};

const [first, ...others] = process.argv.slice(2);
const named = Object.hasOwn(kinds, first ?? "");
const kind = kinds[named ? first : "all"];
const given = named || first === undefined ? others : [first, ...others];
const vitestArgs = [...(kind.files ?? []), ...given];

await runCommand(async () => {
  await setUp(["packages", "build", ...kind.needs]);
  const vitest = join(root, "node_modules", "vitest", "vitest.mjs");
  const projects = kind.projects.flatMap((project) => ["--project", project]);
  const folder = mkdtempSync(join(tmpdir(), "tenure-test-"));
  const results = join(folder, "results.json");
  const env = { ...kind.env, ...process.env, TENURE_TEST_RESULTS: results };
  const test = (args) => run(process.execPath, [vitest, "run", ...projects, ...args], { cwd: root, env });
  // What test/support/counts-reporter.ts keeps there; nothing where vitest did not get that far.
  const kept = () => (existsSync(results) ? JSON.parse(readFileSync(results, "utf8")) : { tries: 0, repeat: [] });
  const firstOption = given.findIndex((each) => each.startsWith("-"));
  const options = firstOption === -1 ? [] : given.slice(firstOption);
  try {
    let { code } = await test(vitestArgs);
    for (let last = 0, now = kept(); now.tries > last && now.repeat.length > 0; last = now.tries, now = kept()) {
      console.log(`\nonce more, alone: ${now.repeat.join(" ")}\n`);
      ({ code } = await test([...now.repeat, ...options, "--maxWorkers=1"]));
    }
    return code;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
