/** A user's profile gains patterns. Each test prepares its own device, and all of them wait for one restart. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { parseConfig } from "../../simulator/shell/config-lines.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { commandLine, linesService, summary } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";

const CONFIG = `hostname edge
logging vault password only-a-test
logging zone a rate 1
logging depth 3
logging stamp
logging serial 7
logging uptime 12
router idle
router lab
 network red
interface GigabitEthernet0/1
 logging rate 5
`;
const PATTERNS = `logging vault password {secret}
logging colour <name>
logging zone <name> %inline
  rate {number} %unset %full
logging depth {number} %unset
logging width {number} %default=80
logging stamp
logging serial {number}
logging uptime {number}
router idle %vanishes %block
router lab
  network <name>
interface <name>
  logging rate {number} %unset %full`;
/** These lines would show as drift if a read had them. */
const UNREAD = {
  reserved: ["/tenure-cli:line[text='logging serial 7']"],
  volatile: [{ path: "/tenure-cli:line", keys: { text: "logging uptime *" } }],
};
const INVENTED = /^(?:logging|router|network) /u;
const ANY_LINE = "--allow-unmatched-lines";
const RATE = "/interface[name=GigabitEthernet0/1]/line[text='logging rate 5']";

const folder = mkdtempSync(join(tmpdir(), "tenure-profiles-"));
const preparations = [];
let site, cli;

function writeProfile(name, patterns) {
  const file = join(folder, `${name}.json`);
  const profile = {
    kind: "device-profile",
    name,
    provider: "cli",
    extends: "cisco-ios-cli",
    dialect: { patterns },
    ...UNREAD,
  };
  writeFileSync(file, JSON.stringify(profile));
  return file;
}

/** `prepare` runs with the earlier profile, and returns the part that runs with the new one. */
function acrossChange(title, name, prepare, profile = "growing") {
  let check;
  preparations.push(async () => {
    const shell = await ShellSimulator.start({ platform: "ios", config: CONFIG, user: LOGIN, accepts: INVENTED });
    site.atEnd(() => shell.stop());
    const login = { username: LOGIN.name, password: LOGIN.password };
    await cli.add(name, shell.port, login, `--provider cli --profile ${profile} --provider-option writeUntested=true`);
    check = await prepare(shell);
  });
  test(title, () => check());
}

const json = (line) => cli.plan(line);
const put = (service) => cli.plan(`service put @ ${ANY_LINE}`, service);
const commands = async (plan, device) => (await site.section(plan, device)).cli.commands.map((line) => line.trim());
const revision = async () => (await site.api.get("/revisions", { limit: 1 }))[0].revision;
const blame = (device, path) => site.api.get(`/devices/${device}/blame`, { path });
const edit = ({ device }, from, to) => (device.running = parseConfig(device.text().replace(from, to)));

async function apply(plan) {
  expect(summary(await site.apply(await plan))).toMatch(/^applied/u);
  return plan;
}

beforeAll(async () => {
  const profiles = [writeProfile("growing", []), writeProfile("plain", [])];
  site = await startSite({ exactApprovals: true, skipsPauses: true, config: { profiles } });
  site.atEnd(() => rmSync(folder, { recursive: true }));
  cli = commandLine(site);
  for (const prepare of preparations) await prepare();
  writeProfile("growing", PATTERNS);
  await site.worker().shutDown();
  await site.restart();
});
afterAll(() => site.stop());

acrossChange(
  "new patterns make no version, and the next edit makes one of its own size",
  "versions",
  async (shell) => async () => {
    await site.drift(["versions"]);
    expect(await site.api.get("/devices/versions/running/versions")).toMatchObject({ total: 1 });
    edit(shell, "logging depth 3", "logging depth 4");
    await site.drift(["versions"]);
    const { latest } = await site.api.get("/devices/versions/running/versions");
    expect(latest).toMatchObject({ version: 2, added: 1, removed: 1 });
  },
);

acrossChange("owners and blame hold, and the same files plan nothing", "owned", async (shell) => {
  const lines = "logging zone b rate 2\nlogging width 80\nrouter lab\n network blue";
  const rules = [{ lines }, { path: RATE }, { lines: "logging stamp", relation: "depends" }];
  const service = `${linesService("owner", "owned", rules)}onRemove: delete-object\n`;
  await apply(put(service));
  const since = await revision();
  const { sync } = await site.show("owned");
  const received = shell.log.length;
  return async () => {
    expect(shell.log).toHaveLength(received);
    expect(await site.show("owned")).toMatchObject({
      needsImport: false,
      sync: { ...sync, revision: expect.any(Number) },
    });
    expect(await blame("owned", "/logging-zone[name=b]/rate")).toMatchObject([
      { owners: ["owner"], since, actor: "operator1" },
    ]);
    expect(await blame("owned", RATE)).toMatchObject([
      { path: expect.stringMatching(/logging-rate$/u), owners: ["owner"] },
    ]);
    expect(await site.goal("owned")).not.toMatch(/only-a-test|"(?:tenure-cli:)?line"/u);
    await cli.ok("drift owned");
    expect(await cli.ok("service put @", service)).toMatch(/^No changes/mu);
    await apply(json("service remove owner"));
    expect(shell.device.text()).not.toMatch(/zone b|blue|rate 5/u);
    expect(shell.device.text()).toMatch(/zone a.*stamp.*red/su);
    await cli.ok("drift owned");
  };
});

acrossChange("drift stays drift, and an override stays in effect", "drifted", async (shell) => {
  const service = linesService("overridden", "drifted", [{ lines: "logging depth 3" }]);
  await apply(put(service));
  edit(shell, "depth 3", "depth 4");
  await cli.ok("import drifted --overwrite-desired");
  edit(shell, "rate 5", "rate 6");
  await cli.tenure("drift drifted");
  const { sync } = await site.show("drifted");
  const [cause] = (await site.service("overridden")).status.because;
  return async () => {
    expect((await site.show("drifted")).sync.kind).toBe(sync.kind);
    expect((await site.service("overridden")).status.because).toMatchObject([
      { path: "/tenure-cli:logging-depth", required: { text: "3" }, found: { text: "4" }, revision: cause.revision },
    ]);
    await apply(JSON.parse(await cli.ok(["plan", "create", "--device", "drifted", "--path", RATE, "--json"])));
    expect(shell.device.text()).toMatch(/depth 4.*rate 5/su);
  };
});

acrossChange("history, diff, revert and rollback reach across the change", "past", async (shell) => {
  const imported = await revision();
  const service = (rate) => linesService("zone", "past", [{ lines: "logging zone b rate ${params.rate}" }], { rate });
  await apply(put(service(2)));
  const second = await apply(put(service(3)));
  return async () => {
    const history = await site.api.get("/devices/past/history", { path: "/line[text='logging zone b rate 3']" });
    expect(history.map(({ from, item }) => [from, item.value.text])).toEqual([
      [imported + 2, "3"],
      [imported + 1, "2"],
    ]);
    const { items } = await site.api.get("/diff", { from: imported + 1, to: await revision() });
    expect(items.filter(({ device }) => device === "past")).toMatchObject([
      { lines: { before: ["logging zone b rate 2"], after: ["logging zone b rate 3"] } },
    ]);
    await apply(json(`plan revert ${second.plan}`));
    expect(shell.device.text()).toContain("zone b rate 2");
    const rollback = await json(`rollback --to ${imported} --device past`);
    expect(await commands(rollback, "past")).toEqual(["no logging zone b rate 2"]);
  };
});

acrossChange("an open plan applies unless its commands or its basis changed", "open", async (shell) => {
  const same = await put(linesService("colour", "open", [{ lines: "logging colour green\nlogging zone c rate 9" }]));
  const corrected = await cli.plan(`load open @ ${ANY_LINE}`, "no logging depth 3");
  const overtaken = await put(linesService("late", "open", [{ lines: "logging stamp" }]));
  await apply(put(linesService("early", "open", [{ lines: "logging stamp" }])));
  return async () => {
    expect((await site.plan(corrected.plan)).staleReasons).toMatchObject([
      {
        code: "commands-changed",
        message: expect.stringContaining('is now "no logging depth", and was "no logging depth 3"'),
      },
    ]);
    expect((await site.plan(overtaken.plan)).staleReasons).toBeDefined();
    expect((await site.plan(same.plan)).staleReasons).toBeUndefined();
    expect(summary(await site.apply(corrected))).toMatch(/^stale/u);
    await apply(same);
    expect(shell.log.filter((line) => line.includes("logging"))).toEqual(await commands(same, "open"));
    expect(await blame("open", "/logging-colour")).toMatchObject([{ owners: ["colour"] }]);
    expect((await site.show("open")).sync.kind).toBe("in-sync");
    await cli.ok("drift open");
  };
});

acrossChange("a held change stays held, and is sent on its release", "held", async (shell) => {
  await cli.ok("load held @ --record", "logging colour grey");
  const held = await json(`plan create --device held --direction enforce ${ANY_LINE}`);
  await cli.ok(`plan approve ${held.plan} --digest ${held.digest} --hold`);
  return async () => {
    const rival = await json("plan create --device held --direction enforce");
    expect((await cli.tenure(`plan approve ${rival.plan} --digest ${rival.digest}`)).text).toContain(
      `plan lift ${held.plan}`,
    );
    await cli.ok(`plan apply ${held.plan}`);
    await site.planWhen(held.plan, ({ state }) => state === "applied");
    expect(shell.device.text()).toContain("colour grey");
  };
});

acrossChange("a path names a line by its text, and only with that value", "paths", async (shell) => {
  const rules = [
    { path: "/line[text='logging depth 7']", absent: true },
    { lines: "logging depth 8", absent: true },
  ];
  const service = linesService("shallow", "paths", rules);
  await apply(put(service));
  const waivers = [{ devices: ["paths"], path: RATE, reason: "lab", expires: "2999-01-01" }];
  const rule = {
    name: "no-rate",
    devices: ["paths"],
    path: "/interface/line",
    condition: "!value.text.contains('rate')",
    waivers,
  };
  const ofPorts = {
    name: "no-lines",
    devices: ["paths"],
    path: "/interface",
    condition: "!has(value.line)",
    severity: "warning",
  };
  await apply(put([rule, ofPorts].map((each) => stringify({ kind: "compliance", ...each })).join("---\n")));
  const report = async () =>
    JSON.stringify(await site.api.get("/compliance", { selector: "paths" }), [
      "rules",
      "devices",
      "results",
      "result",
      "violations",
      "path",
      "waiver",
      "reason",
    ]);
  const earlier = await report();
  return async () => {
    expect(earlier).toContain("logging rate 5");
    expect(JSON.parse(await report())).toEqual(JSON.parse(earlier));
    expect(await cli.ok("service put @", service)).toMatch(/^No changes/mu);
    expect((await cli.tenure(["delete", "paths", RATE.replace("5", "6")])).text).not.toContain("no logging rate");
    expect(await cli.ok(["delete", "paths", RATE, "--full"])).toContain("no logging rate 5");
    await apply(JSON.parse(await cli.ok(["set", "paths", "/line[text='logging depth 7']", "--json"])));
    expect((await site.service("shallow")).status.kind).toBe("inconsistent");
    await apply(cli.plan(`service put @ ${ANY_LINE} --repair`, service));
    expect(shell.device.text()).not.toContain("depth");
  };
});

acrossChange(
  "device set moves a device to another profile and back, without an import",
  "switched",
  async () => {
    await apply(put(linesService("depth", "switched", [{ lines: "logging depth 3" }])));
    const earlier = await blame("switched", "/");
    const { moduleSet } = await site.show("switched");
    return async () => {
      expect(await site.show("switched")).toMatchObject({ moduleSet });
      await cli.ok("device set switched --profile growing");
      expect(await blame("switched", "/logging-depth")).toMatchObject([{ owners: ["depth"] }]);
      await cli.ok("drift switched");
      await cli.ok("device set switched --profile plain");
      expect(await blame("switched", "/")).toEqual(earlier);
    };
  },
  "plain",
);

acrossChange("open plans that accept drift or decommission the device apply", "leaving", async (shell) => {
  await cli.ok("service put @ --record", linesService("stamp", "leaving", [{ lines: "logging stamp" }]));
  edit(shell, "depth 3", "depth 4");
  const accept = await json("plan create --device leaving --direction accept");
  const decommission = await json("device decommission leaving");
  return async () => {
    await apply(accept);
    expect(await blame("leaving", "/logging-depth")).toMatchObject([{ item: { value: { text: "4" } } }]);
    await apply(decommission);
  };
});

// The last one, so that the restart interrupts it.
acrossChange("a transaction in flight ends first, and its device then moves", "busy", async (shell) => {
  const plan = await put(linesService("pink", "busy", [{ lines: "logging colour pink" }]));
  const sent = new Promise((resolve) => {
    shell.fault = (line, run) => {
      if (line === "logging colour pink") resolve();
      return run();
    };
  });
  await site.approve(plan);
  await sent;
  return async () => {
    const { state } = await site.planWhen(plan.plan, (each) => each.state !== "applying");
    await cli.ok("drift busy");
    expect(["applied", "aborted"]).toContain(state);
    expect(await blame("busy", "/logging-colour")).toMatchObject(state === "applied" ? [{ owners: ["pink"] }] : []);
  };
});

test("the journal rebuilds the same graph", async () => {
  expect(site.worker().errors()).not.toContain("dialects");
  await cli.ok("admin check");
});
