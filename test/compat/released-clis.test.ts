/** The commands of released CLIs against this server. The tests of one release run in order. */
import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { DOCUMENT_KINDS } from "../../plan/review/services/document-label.ts";
import { FAMILIES } from "../../resources/families.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { packageRoot } from "../../runtime/package-root.ts";
import { dataPaths } from "../../runtime/paths.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine, linesService } from "../support/cli/lab.ts";
import { startMockForge } from "../support/forge/mock-forge.ts";
import { checkOut } from "../support/forge/workflow-job.ts";
import {
  LOGIN,
  exampleModules,
  interfaceXml,
  mtuOn,
  mtuPath,
  mtuService,
  startSite,
} from "../support/pipeline-site.ts";
import { temporaryFolder } from "./fixture.ts";
import { COMMITS, buildCli, lacksHistory } from "./released-cli.ts";

/** One document of each stored kind but the vendor document, and services of the later kinds. */
const NEWER_DOCUMENTS = `{ kind: calendar, name: always, devices: [r2], zone: UTC, exceptions: { role: admin }, windows: [{ days: [mon, fri], from: "00:00", for: 7d }] }
---
{ kind: pool, name: vlans, range: { from: 100, to: 199 } }
---
{ kind: compliance, name: own-mtu, devices: [r2], path: "${mtuPath()}", unique: true, shared: "[1500, 9000]" }
---
{ kind: Native, name: native, targets: [r2], spec: { subtrees: [{ path: "/interfaces/interface[name=eth0]/enabled", value: false }] } }
`;

/** In earlier releases, a Native resource needs a model family. */
const IETF_MODULE = {
  name: "ietf-system.yang",
  text: 'module ietf-system { namespace "urn:tenure:test:system"; prefix sys; container system { leaf note { type string; } } }',
};

const PROCEDURE = {
  kind: "procedure",
  name: "drain",
  each: "r2",
  checkEach: false,
  steps: [{ name: "drain", set: { path: mtuPath("eth1"), value: 1300 } }, { revert: "drain" }],
};

const READING_COMMANDS = [
  ...["status", "device list", "device show r2", "device show edge", "show r2", "blame r2", "drift r2", "history"],
  ...["service list", "service show native", "definition list", "definition show calendar.always"],
  ...["definition show compliance.own-mtu", "pool list", "pool show vlans", "plan list", "coverage", "compliance"],
  ...["audit", "watch status", "source list", "site list", "webhook list", "user list", "whoami", "check"],
];

describe.skipIf(lacksHistory).each(Object.keys(COMMITS))("the CLI of %s", (release) => {
  const isEarly = release === "0.4.0";
  let folder, site, forge, device, released, current;

  beforeAll(async () => {
    folder = temporaryFolder();
    released = await buildCli(release, join(folder, "checkout"));
    forge = await startMockForge("github", { hasGit: true });
    site = await startSite({ config: { repositories: [forge.settings] } });
    site.atEnd(() => forge.close());
    device = await site.start("r1");
    current = commandLine(site);
  });
  afterAll(async () => {
    await site.stop();
    rmSync(folder, { recursive: true });
  });

  function write(name: string, text: string): void {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }

  /** `./` stands for the test's directory. */
  function run(line: string) {
    const argv = line.split(" ").map((word) => (word.startsWith("./") ? join(folder, word) : word));
    return released(argv, { PATH: process.env["PATH"], TENURE_HOME: site.folder, TENURE_ACTOR: "ann" });
  }

  async function ok(line: string): Promise<string> {
    const { code, out, err } = await run(line);
    expect(code, `${line}\n${out}${err}`).toBe(0);
    return out;
  }

  /** Makes a plan, and reads it both as JSON and as text. */
  async function planned(line: string) {
    const plan = JSON.parse(await ok(`${line} --json`));
    return { ...plan, text: await ok(`plan show ${plan.plan}`) };
  }

  async function applied(line: string) {
    const plan = await planned(line);
    await ok(`plan approve ${plan.plan} --digest ${plan.digest}`);
    expect(await site.plan(plan.plan)).toMatchObject({ state: "applied" });
    return plan;
  }

  async function expectRefusal(line: string): Promise<void> {
    const plans = await site.api.get("/plans");
    expect(await run(line)).toMatchObject({ code: 1, err: expect.stringMatching(/edge.*Upgrade the CLI/u) });
    expect(await site.api.get("/plans")).toEqual(plans);
  }

  const jumbo = (name = "jumbo") => mtuService({ name, definition: "mtu", mtu: 9000, targets: ["r1"] });

  test("adds a device and puts a directory", async () => {
    await ok(
      `device add r1 --address 127.0.0.1:${device.port} --credentials ${site.credentials} --accept-new-host-key`,
    );
    await ok("import r1");
    await ok(`plan cancel ${(await planned("device test r1")).plan} --comment later`);
    write("net/jumbo.yaml", jumbo());
    expect(await ok("service put ./net --preview")).toContain("9000");
    await applied("service put ./net --prune");
    expect(mtuOn(device)).toBe("9000");
    expect(await ok("service put ./net --prune")).toContain("No changes");
  });

  test("overrides a service's leaf, and is told the file to edit", async () => {
    const { text, headerNotes } = await applied(`set r1 ${mtuPath()} 1400`);
    expect(text).toContain("jumbo.yaml: set parameters.mtu: 1400");
    expect(headerNotes.affected).toMatchObject([{ file: expect.stringContaining("jumbo.yaml") }]);
    expect(mtuOn(device)).toBe("1400");
  });

  test("shows every reviewer that a put undoes an override", async () => {
    const first = await planned("service put ./net/jumbo.yaml");
    expect(first.text).toContain("undoes an earlier decision");
    expect(await current.ok(`plan show ${first.plan}`)).toContain("undoes an earlier decision");
    const second = await current.plan(`plan refresh ${first.plan}`);
    expect(second.header.undone).toHaveLength(1);
    const third = await planned(`plan refresh ${second.plan}`);
    await ok(`plan withdraw ${third.plan} --comment later`);
  });

  test("leaves complete plans to other programs that send the same request", async () => {
    const { address, token } = await readApiAccess(site.folder);
    const headers = { authorization: `Bearer ${token}`, "x-tenure-actor": "ann", "content-type": "application/json" };
    const files = [{ name: "jumbo.yaml", text: jumbo(), directory: "net" }];
    const body = JSON.stringify({ mode: "plan", files, directories: ["net"] });
    const reply = await fetch(`${address}/v1/services`, { method: "POST", headers, body });
    const { plan } = await site.submitted(await reply.json());
    expect(await site.api.get(`/documents/${plan.digest}`)).toHaveProperty("undone");
    await ok(`plan reject ${plan.plan} --comment no`);
  });

  test("repairs with a put of a directory, as in its own release", async () => {
    if (!isEarly) expect(await ok("service put ./net --prune")).toContain("Not corrected");
    await applied(`service put ./net --prune${isEarly ? "" : " --repair"}`);
    expect(mtuOn(device)).toBe("9000");
  });

  test("deletes, loads, reverts, rolls back and settles drift", async () => {
    const { revision } = (await site.status()).health;
    const { plan } = await applied(`delete r1 ${mtuPath()}`);
    await applied(`plan revert ${plan}`);
    write("port.xml", interfaceXml("eth0", "<mtu>1300</mtu>"));
    await applied("load r1 ./port.xml");
    await applied(`rollback --to ${revision}`);
    device.edit(interfaceXml("eth0", "<mtu>1700</mtu>"));
    expect((await run("drift r1")).code).toBe(3);
    await applied("plan create --device r1 --direction accept");
    await applied("service refresh jumbo");
    device.edit(interfaceXml("eth0", "<mtu>1800</mtu>"));
    await applied("service put ./net --all-targets");
    await ok(`set r1 ${mtuPath()} 1900 --record`);
    await applied("plan create --device r1");
    expect(mtuOn(device)).toBe("1900");
  });

  test("upgrades, renames and removes a service", async () => {
    write("v2.yaml", jumbo().split("---")[0].replace('"1"', '"2"'));
    await applied("service put ./v2.yaml");
    await applied("service upgrade mtu --to 2");
    await ok("service refresh --all");
    write("net/jumbo.yaml", `${jumbo("large").split("---")[1]}renamedFrom: jumbo\n`);
    const rename = await planned("service put ./net/jumbo.yaml");
    expect(rename.title).toMatch(/^rename service large/u);
    expect(rename.headerNotes.instances).toMatchObject([{ service: "large", renamedFrom: "jumbo" }]);
    await ok(`plan withdraw ${rename.plan} --comment later`);
    expect((await applied("service put ./net --prune")).text).toMatch(/name.*jumbo.*large/u);
    await applied("service remove large");
    await ok("definition remove mtu");
    expect(JSON.parse(await ok("service list --json"))).toEqual([]);
  });

  test("plans and applies pull requests beside an override", async () => {
    const merge = async (name: string, port: string) => {
      const files = {
        [`network/${name}.yaml`]: mtuService({ name, definition: `${name}-mtu`, port, mtu: 4000, targets: ["r1"] }),
      };
      const head = await forge.push({ by: "alice", branch: name, files });
      const number = await forge.openPullRequest("alice", name);
      await ok(`ci plan ${checkOut(forge, head)}/network --pull-request ${number}`);
      const [comment] = await forge.comments(number);
      const preview = comment.body;
      await forge.review("bob", number, "approve");
      await forge.merge("alice", number, "merge");
      await ok(`ci apply ${checkOut(forge, "main")}/network`);
      return preview;
    };
    await merge("first", "eth0");
    await applied(`set r1 ${mtuPath()} 1400`);
    expect(await merge("second", "eth1")).toContain("Not corrected");
    expect([mtuOn(device), mtuOn(device, "eth1")]).toEqual(["1400", "4000"]);
  });

  test("finds no change in resources that an earlier model family adopted", async () => {
    const example = join(packageRoot, "examples", "brownfield");
    const read = (...path: string[]) => readFileSync(join(example, ...path), "utf8");
    const modules = readdirSync(join(example, "yang")).map((name) => ({ name, text: read("yang", name) }));
    await site.imported(["sw1"], { modules, initialConfigXml: read("sw1.xml") });
    await ok("discover sw1 --out ./found");
    await applied("service put ./found --adopt");
    const family = FAMILIES.find(({ name }) => name === "openconfig");
    family.version += 1;
    onTestFinished(() => void (family.version -= 1));
    expect(await planned("service put ./found --prune")).toMatchObject({ state: "applied", operations: 0 });
    await applied("device decommission sw1");
  });

  test(isEarly ? "is refused before a plan for a CLI device exists" : "changes a CLI device", async () => {
    const shell = await ShellSimulator.start({
      platform: "ios",
      config: "hostname edge\n",
      user: LOGIN,
      enable: "second",
    });
    site.atEnd(() => shell.stop());
    const login = { username: LOGIN.name, password: LOGIN.password, enable: "second" };
    await current.add("edge", shell.port, login, "--provider cli --provider-option writeUntested=true");
    write("lines/ntp.yaml", linesService("ntp", ["edge"], [{ lines: "ntp server 192.0.2.9" }]));
    if (isEarly) {
      await expectRefusal("service put ./lines");
      await expectRefusal("service put ./lines/ntp.yaml --all-targets");
    } else {
      expect((await applied("service put ./lines/ntp.yaml")).text).toContain("ntp server 192.0.2.9");
    }
  });

  describe("on data with every newer kind", () => {
    const refusalOf = (plan: string) => ({
      code: 1,
      out: "",
      err: expect.stringContaining(`plan ${plan} is a procedure, and this release of the CLI cannot show its steps`),
    });
    const newProcedure = () => current.plan(`plan create --procedure ${join(folder, "drain.yaml")}`);
    let documents, finished;

    beforeAll(async () => {
      await site.imported(["r2"], { modules: [...exampleModules(), IETF_MODULE] });
      write("newer.yaml", NEWER_DOCUMENTS);
      write("drain.yaml", JSON.stringify(PROCEDURE));
      documents = await current.plan(`service put ${join(folder, "newer.yaml")}`);
      await current.ok(`plan approve ${documents.plan} --digest ${documents.digest}`);
      finished = await newProcedure();
      await current.ok(`plan approve ${finished.plan} --digest ${finished.digest}`);
    });

    test("lists every stored document", async () => {
      const stored = await site.api.get("/definitions");
      const kinds = new Set([...stored.map(({ kind }) => kind), "providerConfig"]);
      expect(kinds).toEqual(new Set(DOCUMENT_KINDS));
      const listed = await ok("definition list");
      for (const { name } of stored) expect(listed).toContain(name);
    });

    test.each(READING_COMMANDS)("runs %s", async (line) => {
      const { code, out, err } = await run(line);
      expect(out + err).not.toMatch(/undefined|NaN|\[object |cannot use the server's reply/u);
      expect([0, 3], out + err).toContain(code);
    });

    test("shows the plans that put a calendar and that ran a step", async () => {
      expect(await ok(`plan show ${documents.plan}`)).toContain("kind: calendar");
      const { procedure } = await site.plan(finished.plan);
      expect(await ok(`plan show ${procedure.steps[0].plan}`)).toContain("1300");
    });

    test("is refused a procedure in every form, and makes no plan from one", async () => {
      const { plan, digest } = await newProcedure();
      const plans = await site.api.get("/plan-count");
      for (const flags of ["", " --as markdown", " --as json", " --out ./saved.plan"])
        expect(await run(`plan show ${plan}${flags}`)).toMatchObject(refusalOf(plan));
      expect(await run(`plan approve ${plan} --digest ${digest}`)).toMatchObject(refusalOf(plan));
      expect(await run(`plan refresh ${plan}`)).toMatchObject(refusalOf(plan));
      expect(await run(`plan revert ${finished.plan}`)).toMatchObject(refusalOf(finished.plan));
      expect(await site.api.get("/plan-count")).toEqual(plans);
      await ok(`plan withdraw ${plan} --comment later`);
    });
  });

  test(`with api.earlierCli, ${isEarly ? "an edit of a CLI device is refused too" : "its plans are complete"}`, async () => {
    const { configFile } = dataPaths(site.folder);
    const config = JSON.parse(readFileSync(configFile, "utf8"));
    writeFileSync(configFile, JSON.stringify({ ...config, api: { earlierCli: release } }));
    await site.worker().shutDown();
    await site.restart();
    const { header, headerNotes } = await planned(`set r1 ${mtuPath("eth1")} 1400`);
    const notes = isEarly ? headerNotes : header;
    expect(notes.affected).toMatchObject([{ file: expect.stringContaining("second.yaml") }]);
    write("ntp.cfg", "ntp server 192.0.2.10\n");
    if (isEarly) await expectRefusal("load edge ./ntp.cfg");
    else expect(await ok("load edge ./ntp.cfg")).toContain("ntp server 192.0.2.10");
  });
});
