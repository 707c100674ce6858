// `npm run bench`: how fast, beside programs that others made. Without a name it lists the benches.
import { readFileSync, readdirSync } from "node:fs";
import { totalmem } from "node:os";
import { dirname, join } from "node:path";
import { run } from "./lib/run.mjs";
import { SetupError, root, runCommand, setUp } from "./lib/setup.mjs";
import { yangSets } from "./lib/yang-sets.mjs";

await runCommand(async () => {
  const args = process.argv.slice(2);
  if (args[0] === "limits") return checkLimits();
  await setUp(["packages", "build", ...(asksFor(args, "cli", "api") ? ["temporal"] : [])]);
  const inputs = [
    ...(asksFor(args, "model", "compile") ? await fetched(publicModules) : []),
    ...(asksFor(args, "plan", "ncdiff") ? await fetched(ncdiff) : []),
    ...(asksFor(args, "protocols", "netconf") ? await fetched(ncclient) : []),
    ...(["gnmi", "restconf"].some((part) => asksFor(args, "protocols", part)) ? await installedPeer("pygnmi") : []),
    ...(asksFor(args, "protocols", "cli") ? await fetched(() => setUp(["temporal", "netmiko"]).then(() => [])) : []),
    ...(args.includes("fleet") ? await fetched(fleetPeers) : []),
    ...(asksFor(args, "fleet", "tools") ? await fetched(ansible) : []),
  ];
  // The simulated devices of a fleet live in this process.
  const heap = `--max-old-space-size=${Math.floor((0.7 * totalmem()) / 2 ** 20)}`;
  const command = [heap, "--import", "tsx", join(root, "bench", "main.ts"), ...args, ...inputs];
  return (await run(process.execPath, command, { cwd: root })).code;
});

/** Runs the test files that state growth or latency limits, one at a time and with measuring on. */
async function checkLimits() {
  const files = readdirSync(join(root, "test"), { recursive: true })
    .map((file) => join(root, "test", file))
    .filter((file) => file.endsWith(".test.ts") && readFileSync(file, "utf8").includes("/cpu-time.ts"));
  const command = [join(root, "scripts", "test.mjs"), ...files, "--maxWorkers=1"];
  return (await run(process.execPath, command, { env: { ...process.env, TENURE_BENCH_LIMITS: "1" } })).code;
}

/** Parts that are not asked for need nothing fetched. */
function asksFor(args, bench, part) {
  if (!args.includes(bench)) return false;
  const parts = args.flatMap((arg, index) =>
    arg === "--part" ? [args[index + 1]] : arg.startsWith("--part=") ? [arg.slice(7)] : [],
  );
  return parts.length === 0 || parts.includes(part);
}

/** What cannot be had makes some figures missing, and is no reason not to measure the others. */
async function fetched(fetch) {
  try {
    return await fetch();
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    process.stderr.write(`${error.message}\n`);
    // The last paragraph begins with what is wrong and goes on with ways round it.
    return ["--missing", error.message.trim().split("\n\n").at(-1).split("\n")[0]];
  }
}

async function publicModules() {
  await setUp(["yang"]);
  const [set] = await yangSets({ only: ["openconfig"] });
  return ["--openconfig", dirname(set.files[0].path), "--pyang", join(root, ".venv", "bin", "pyang")];
}

async function ncdiff() {
  await setUp(["ncdiff"]);
  return ["--ncdiff", join(root, ".venv", "bin", "python")];
}

async function ncclient() {
  await setUp(["tests"]);
  return [];
}

async function fleetPeers() {
  await setUp(["temporal", "tests", "nornir"]);
  return [];
}

/** @returns {Promise<string[]>} No arguments for the bench, which finds Ansible in .venv. */
async function ansible() {
  await setUp(["ansible"]);
  return [];
}

/** If the installation fails, the bench reports the figure as missing. */
async function installedPeer(name) {
  await run(join(root, "scripts", "install-peers"), [name]);
  return [];
}
