/** Random sequences on a CLI device, where two services share the VLANs of one trunk with lines that were there before. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { Random } from "../fuzz/random.ts";
import { commandLine, linesService } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";
import { runCount, testSeed } from "../support/seed.ts";

const SEQUENCES = Number(process.env["TENURE_MODEL_RUNS"] ?? runCount(2, 100));
const LINES = "interface Ethernet1\n switchport trunk allowed vlan add ${id}\nntp server 192.0.2.${id}";
const CONFIG = "hostname edge\ninterface Ethernet1\n switchport trunk allowed vlan 5\nntp server 192.0.2.5";
let site;

beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
});
afterAll(() => site.stop());

test.each(Array.from({ length: SEQUENCES }, (_, round) => round))("random sequence: lines %i", async (round) => {
  const [random, cli, name] = [new Random(testSeed() * 10_000 + round), commandLine(site), `r${round}`];
  const shell = await ShellSimulator.start({ platform: round % 2 === 0 ? "ios" : "eos", config: CONFIG, user: LOGIN });
  site.atEnd(() => shell.stop());
  const login = { username: LOGIN.name, password: LOGIN.password };
  await cli.add(name, shell.port, login, "--provider cli --provider-option writeUntested=true");
  /** The reference model: the numbers of each service, now and by revision. */
  let services: Record<string, number[]> = {};
  const revisions = new Map();
  const transcript: string[] = [];
  const apply = async (line, text = "") => {
    transcript.push(`${line} -> ${JSON.stringify(services)}`);
    const plan = await cli.plan(line, text);
    if (plan.state === "waiting") expect((await site.apply(plan)).state, transcript.join("\n")).toBe("applied");
  };
  for (let step = 0; step < 8; step += 1) {
    revisions.set((await site.status()).health.revision, services);
    const [choice, service] = [random.below(6), `${name}-${random.of(["a", "b"])}`];
    if (choice < 2 || !(service in services)) {
      const ids = [...new Set([0, 1].map(() => random.of([10, 20, 30, 40])))];
      services = { ...services, [service]: ids };
      await apply("service put @", linesService(service, name, [{ for: "id in params.ids", lines: LINES }], { ids }));
    } else if (choice < 4) {
      services = Object.fromEntries(Object.entries(services).filter(([each]) => each !== service));
      await apply(`service remove ${service}`);
    } else if (choice < 5) {
      const [revision, earlier] = random.of([...revisions]);
      services = earlier;
      await apply(`rollback --to ${revision}`);
    } else {
      shell.device.linesOf("ntp").at(-1).text = "ntp server 192.0.2.99";
      expect((await cli.tenure(`drift ${name}`)).out).toContain("192.0.2.99");
      await apply(`plan create --device ${name}`);
    }
    const expected = new Set([5, ...Object.values(services).flat()].map(String));
    const text = shell.device.text();
    const found = [text.match(/(?<=192\.0\.2\.)\d+/gu), /allowed vlan (\S+)/u.exec(text)[1].split(",")];
    expect(
      found.map((each) => new Set(each)),
      transcript.join("\n"),
    ).toEqual([expected, expected]);
  }
  await cli.ok(`drift ${name}`);
  expect(await site.api.get("/check")).toMatchObject({ findings: [] });
});
