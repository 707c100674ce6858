/** Runs each command of the guides in a shell. The comments `# shows TEXT` and `# exits with N` are assertions. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { packageRoot } from "../../../runtime/package-root.ts";
import { type Running, keepRunning } from "../../support/examples/lab.ts";
import { plantInExampleNetwork, watchSecrets } from "../../support/examples/planted.ts";
import { withDigest } from "../../support/examples/steps.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { expectQuiet } from "../../support/plan-text.ts";

function spawnShell(script: string) {
  return spawn("sh", ["-c", `exec 2>&1\n${script}`], { stdio: ["ignore", "pipe", "inherit"] });
}

/** Runs until the test ends. Resolves at the text `ready`. */
function start(script: string, ready: string): Promise<Running> {
  return keepRunning(spawnShell(script), ready);
}

async function shell(script: string): Promise<{ readonly code: number | null; readonly output: string }> {
  const child = spawnShell(script);
  const [output] = await Promise.all([text(child.stdout), once(child, "close")]);
  return { code: child.exitCode, output };
}

/** A `diff` block edits the file that the text before it names. */
async function follow(
  guide: string,
  setup: string,
  folder = "",
  onStart = async (_program: Running): Promise<void> => {},
): Promise<readonly string[]> {
  const blocks = [...guide.matchAll(/(?:`(\S+)`:\n\n```diff|```sh)\n(.*?)\n```/gsu)];
  expect(blocks.flatMap(([, , block]) => block.split("\n")).length).toBeGreaterThan(10);
  const outputs: string[] = [];
  for (const [, file, block] of blocks) {
    if (file !== undefined) {
      const [before, after] = block.split("\n").map((line) => line.slice(1));
      writeFileSync(join(folder, file), readFileSync(join(folder, file), "utf8").replace(before, after));
      continue;
    }
    for (const command of block.split("\n")) {
      const shown = /[#;] shows (.*)/u.exec(command)?.[1] ?? "";
      if (command.includes("# keeps running")) {
        await onStart(await start(`${setup}exec ${command}`, shown));
        continue;
      }
      const [, plan = "", digest = ""] = /tenure approve (\S+) --digest (\w+)/u.exec(outputs.at(-1) ?? "") ?? [];
      const piped = withDigest(command);
      const { code, output } = await shell(setup + piped.replace("PLAN", plan).replace("DIGEST", digest));
      expect(code, `${command}\n${output}`).toBe(Number(/# exits with (\d)/u.exec(command)?.[1] ?? 0));
      expect(output, command).toContain(shown);
      outputs.push(output);
    }
  }
  return outputs;
}

const WITH_TENURE = `export PATH='${join(packageRoot, "bin")}:${dirname(process.execPath)}':"$PATH"\n`;

test("the tutorial reaches an applied commit within 15 commands, undoes a good and a bad change, and leaks no secret", async () => {
  const page = readFileSync(join(packageRoot, "docs/tutorial.md"), "utf8");
  expect(page.split("## Check it")[0].match(/^ *(npm|tenure|git) /gmu).length).toBeLessThanOrEqual(15);
  const [folder, home] = [testFolder(), testFolder()];
  writeFileSync(join(home, "gitconfig"), "[user]\nname = engineer\nemail = engineer@example.net\n");
  const setup = `cd '${folder}'\nunset TEMPORAL_ADDRESS\nexport TENURE_HOME='${home}/data' GIT_CONFIG_GLOBAL='${home}/gitconfig'\n`;
  const secrets = await watchSecrets(join(home, "data"));
  secrets.addWebhook();
  const programs: Running[] = [];
  const controlled = page.replace(/^tenure simulate /mu, "$&--control ");
  const outputs = await follow(controlled, WITH_TENURE + setup, folder, async (program) => {
    programs.push(program);
    await plantInExampleNetwork(program.output);
  });
  const rename = outputs.find((output) => output.includes("8 changes on 8 devices"))!;
  expectQuiet(rename.slice(rename.indexOf("Change p-")), '"printers" -> "print-room"');
  expect(outputs.join()).not.toMatch(/not identified|cannot identify/u);
  await secrets.expectNoLeak(folder, () => programs.map((each) => each.log()).join(""));
});

/** Starts a lab of the demo, which must name this page. Returns the lines that it prints for a second terminal. */
async function startDemo(flag: string, page: string): Promise<string> {
  const { output } = await start(
    `${WITH_TENURE}exec node '${join(packageRoot, "dist/client/demo/main.js")}' ${flag}`,
    page,
  );
  return output.match(/^ {2}(cd|export) .*\n/gmu).join("");
}

test("every command of examples/demo/README.md works in the lab", async () => {
  const name = "examples/demo/README.md";
  await follow(readFileSync(join(packageRoot, name), "utf8"), await startDemo("--by-hand", name));
});

// guides.test.ts compares their output, on the same devices.
test("the first commands of docs/guides/adopt.md work in the demo's lab", async () => {
  const name = "docs/guides/adopt.md";
  const [opening] = readFileSync(join(packageRoot, name), "utf8").split("## Paste a change");
  const onlyCommands = opening
    .replace(/^<!-- .* -->\n\n?/gmu, "")
    .replace(/```console\n(.*?)```/gsu, (_, block) => ["```sh", ...block.match(/(?<=^\$ ).*/gmu), "```"].join("\n"));
  const setup = `${await startDemo("--brownfield", name)}cd "$LAB"\n`;
  await follow(onlyCommands, setup, (await shell(`${setup}pwd`)).output.trim());
});
