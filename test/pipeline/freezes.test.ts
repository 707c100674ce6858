/** `tenure freeze` and exceptions by role, with users and without a policy file. The team is in Berlin. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { calendarText, weekly } from "../support/calendar-site.ts";
import { interfaceXml, mtuOn, mtuPath, startSite } from "../support/pipeline-site.ts";
import { setClock, shiftClock } from "../support/shifted-clock.ts";
import { addUsers } from "../support/site-users.ts";

let site;
let as;
let devices;
beforeAll(async () => {
  // A Friday.
  setClock("2060-01-09T12:00Z");
  site = await startSite({ config: { timeZone: "Europe/Berlin" }, skipsPauses: true });
  devices = await site.imported(["ams1", "ams2", "fra1", "lon1", "urgent1"]);
  await site.imported(["moved1", "moved2", "moved3", "other1"]);
  await site.api.post("/devices/ams1/metadata", { labels: { site: "ams" } });
  await site.api.post("/devices/ams2/metadata", { labels: { site: "ams" } });
  as = await addUsers(site, { admin1: ["admin"], author: ["operator"], reviewer: ["approver"] });
});
afterAll(async () => {
  shiftClock(0);
  await site.stop();
});

const text = async (line) => (await as("author", line)).text;
const json = async (line) => (await as("author", `${line} --json`)).json();
const approve = ({ plan, digest }) => as("reviewer", `plan approve ${plan} --digest ${digest}`);
const change = (device, mtu) => json(`set ${device} ${mtuPath()} ${mtu}`);

async function apply(line) {
  const plan = await json(line);
  expect((await approve(plan)).text).toContain("is applied");
}

function fileWith(directory, content) {
  mkdirSync(join(site.folder, directory), { recursive: true });
  writeFileSync(join(site.folder, directory, "calendar.json"), content);
  return join(site.folder, directory, "calendar.json");
}

const freeze = (from, to, reason) => ({ from: `2060-${from}T00:00`, to: `2060-${to}T00:00`, reason });

test("a freeze is reviewed and shown, an admin lets one change pass, and its end releases the others", async () => {
  const started = await as("author", [
    "freeze",
    "site=ams",
    "--until",
    "mon 06:00",
    "--reason",
    "stocktaking",
    "--json",
  ]);
  expect(started.json().title).toBe("freeze site=ams until Mon 12 Jan 2060 06:00 CET");
  expect(await text("freeze")).toBe("no freezes\n");
  await approve(started.json());
  const [{ calendar, ...listed }] = await json("freeze");
  expect(listed).toMatchObject({ isActive: true, until: "2060-01-12T05:00:00.000Z", exceptionsBy: "an admin" });
  const shown = `until Mon 12 Jan 2060 06:00 CET: stocktaking (calendar ${calendar})`;
  expect(await text("status")).toContain(`site=ams: frozen ${shown}`);
  expect(await text("device show ams1")).toContain(shown);
  expect([(await json("status fra1")).freezes, (await json("device show fra1")).freezes]).toEqual([
    undefined,
    undefined,
  ]);

  const weekend = await json(`set ams1 ${mtuPath()} 1450 --at 2060-01-10T22:00`);
  const review = await text(`plan show ${weekend.plan}`);
  expect(review).toContain("ams1: no window");
  expect(review).not.toContain("plan except");
  expect((await approve(weekend)).text).toContain(`tenure plan refresh ${weekend.plan} --at TIME, or change the`);
  const moved = await json(`plan refresh ${weekend.plan} --at 2060-01-12T05:00`);
  expect(moved.schedule).toMatchObject([{ from: "2060-01-12T05:00:00.000Z", until: "2060-01-12T08:00:00.000Z" }]);
  await as("author", `plan cancel ${moved.plan}`);

  const urgent = await change("ams1", 1400);
  const ordinary = await change("ams2", 1300);
  const hint = `ask an admin to run: tenure plan except ${urgent.plan} --reason TEXT`;
  expect(await text(`plan show ${urgent.plan}`)).toContain(hint);
  expect((await approve(urgent)).text).toContain(hint);
  expect((await approve(ordinary)).text).toContain("the end of the freeze on Mon 12 Jan 2060 06:00 CET: stocktaking");
  expect(await json(`plan except ${urgent.plan} --reason INC-1`)).toMatchObject({
    code: "forbidden",
    remedy: expect.stringContaining(`ask admin1 to run: tenure plan except ${urgent.plan} --reason TEXT. If nobody`),
  });
  expect((await as("admin1", `plan except ${urgent.plan} --reason INC-1`)).code).toBe(0);
  await site.waitForPlan(urgent.plan);
  expect(devices.slice(0, 2).map((each) => mtuOn(each))).toEqual(["1400", undefined]);
  expect(await json("audit --action calendar.exception")).toMatchObject([
    { actor: "admin1", subject: urgent.plan, detail: expect.stringContaining("INC-1") },
  ]);

  expect(await text("freeze ams2 --end")).toContain(`tenure freeze --end ${calendar}`);
  await apply("freeze --end");
  expect([(await site.waitForPlan(ordinary.plan)).state, await json("freeze")]).toEqual(["applied", []]);
});

test("in a freeze, a refused person learns whom to ask, and how to go on without them", async () => {
  const device = devices.at(-1);
  const before = await change("urgent1", 1450);
  const refused = (user, { plan, digest }, verb = "approve") => as(user, `${verb} ${plan} --digest ${digest} --json`);
  expect((await refused("author", before)).json().remedy).toBe(
    `ask one of admin1, reviewer to run: tenure approve ${before.plan}`,
  );
  await apply("freeze urgent1 --until +1h --reason audit");

  const accept = "plan create --device urgent1 --direction accept";
  const steps = new RegExp(
    `tenure approve ${before.plan}.*ask admin1 to run: tenure plan except.*: tenure ${accept}`,
    "u",
  );
  expect((await refused("author", before)).json().remedy).toMatch(steps);
  expect((await refused("author", before, "plan approve")).json().remedy).toMatch(steps);
  expect(await text(`approve ${before.plan}`)).toMatch(steps);
  const own = (await as("admin1", `set urgent1 ${mtuPath()} 1400 --json`)).json();
  expect((await refused("admin1", own)).json().remedy).toContain(`emergency run: tenure plan except ${own.plan}`);

  device.edit(interfaceXml("eth0", "<mtu>1450</mtu>"));
  await apply(accept);
  await apply("freeze urgent1 --end");
});

test("the start and the end of a freeze name the approved changes that they move", async () => {
  const scheduled = async (device, times) => {
    const plan = await json(`set ${device} ${mtuPath()} 1400 --title Jumbo ${times}`);
    await approve(plan);
    return plan.plan;
  };
  const delayed = await scheduled("moved1", "--at 2060-01-09T20:00 --until 2060-01-10T04:00");
  const stopped = await scheduled("moved2", "--at 2060-01-09T20:00 --until 2060-01-09T21:00");
  const afterwards = await scheduled("moved3", "--at 2060-01-10T22:00");
  const elsewhere = await scheduled("other1", "--at 2060-01-09T20:00");
  const moves = ({ cautions }) => cautions.filter((each) => each.includes("approved change"));

  const start = await json("freeze moved* --until 2060-01-10T02:00 --reason audit");
  expect(moves(start)).toEqual([
    `delays approved change ${delayed} (Jumbo) until Sat 10 Jan 2060 02:00 CET`,
    `leaves no window for approved change ${stopped} (Jumbo). To move it: tenure plan refresh ${stopped} --at TIME`,
  ]);
  await as("author", `plan cancel ${stopped}`);
  await approve(start);
  await as("author", `plan cancel ${afterwards}`);
  const waiting = await scheduled("moved3", "--until +1d");

  const end = await json("freeze moved* --end");
  expect(moves(end)).toEqual([
    `releases approved change ${delayed} (Jumbo): it can start on Fri 9 Jan 2060 20:00 CET`,
    `releases approved change ${waiting} (Jumbo): it can start at once`,
  ]);
  for (const plan of [delayed, elsewhere]) await as("author", `plan cancel ${plan}`);
  await approve(end);
  expect((await site.waitForPlan(waiting)).state).toBe("applied");
});

test("a put of a directory leaves the command's freeze alone, and a freeze in its file ends there", async () => {
  const file = fileWith("net", calendarText("fra1", { freezes: [freeze("01-01", "02-01", "audit")] }));
  const put = `service put ${join(site.folder, "net")} --prune`;
  expect(await text(`${put} --preview`)).toContain("calendar fra1 allows no exceptions");
  await apply(put);
  await apply("freeze ams1 --until +1h --reason repair");
  expect(await text(put)).not.toMatch(/freeze|Warning/u);

  const plan = await change("fra1", 1400);
  expect((await as("admin1", `plan except ${plan.plan} --reason INC-2`)).text).toMatch(
    /calendar fra1 allows none[^]*add "exceptions: \{ role: admin \}" to calendar fra1/u,
  );
  expect(await json("freeze --end fra1")).toMatchObject({
    code: "defined-in-file",
    remedy: expect.stringContaining("leave freezes: []"),
  });
  writeFileSync(file, calendarText("fra1", { freezes: [] }));
  await apply(put);
  expect(await json("freeze")).toMatchObject([{ reason: "repair" }]);
  await apply("freeze ams1 --end");
});

test("a freeze that has run out leaves no trace in plans, and protects no label", async () => {
  await apply("freeze site=ams --until +2h --reason visit");
  expect((await as("author", "device set ams2 --label site=fra")).text).toContain("needs the role admin");
  setClock("2060-01-09T18:00Z");
  expect(await json("freeze")).toEqual([]);
  expect(await text(`plan show ${(await change("ams2", 1200)).plan}`)).not.toMatch(/Windows|calendar|zone rules/u);
  expect((await as("author", "device set ams2 --label site=fra")).code).toBe(0);
});

test("ending a freeze keeps the windows and later freezes of its calendar, and status shows only near ones", async () => {
  const freezes = [freeze("01-01", "01-11", "now"), freeze("01-15", "01-16", "soon"), freeze("06-01", "06-02", "far")];
  await apply(`service put ${fileWith("single", calendarText("lon1", { ...weekly("sat"), freezes }))}`);
  await apply("freeze --end lon1");
  expect((await json("freeze")).map(({ reason }) => reason)).toEqual(["soon", "far"]);
  expect((await json("status")).freezes).toMatchObject([{ reason: "soon", isActive: false }]);
  const review = await text(`plan show ${(await change("lon1", 1400)).plan}`);
  expect(review).toMatch(/lon1: from Sat 10 Jan 2060 22:00 UTC .*\n +that is from Sat 10 Jan 2060 23:00 CET/u);
  expect(review).not.toContain("zone rules");
});

test("old zone rules are reported in status and for a calendar, and for a plan only if its zone has changed", async () => {
  const old = `time zone rules (${process.versions.tz}) are more than a year old`;
  const status = await text("status");
  expect(status).toContain(`time zone Europe/Berlin, rules ${process.versions.tz}`);
  expect(status).toContain(old);
  expect((await change("fra1", 1100)).cautions).toEqual([]);
  expect((await json(`set fra1 ${mtuPath()} 1150 --at 22:00`)).cautions).toEqual([]);
  const put = `service put ${fileWith("west", calendarText("ams1", { ...weekly("sat"), zone: "America/Vancouver" }))}`;
  expect(await text(`${put} --preview`)).toContain(`time zone rules (${process.versions.tz})`);
  await apply(put);
  const { cautions } = await change("ams1", 1100);
  expect(cautions.join().includes("lack a change in America/Vancouver")).toBe(process.versions.tz < "2026b");
});

test("a hold, the reason from a workflow, the history and the audit log are in the team's zone", async () => {
  const line = `set fra1 ${mtuPath()} 1250`;
  const first = await json(`${line} --at 2060-01-10T22:00`);
  await approve(first);
  const window = "from Sat 10 Jan 2060 22:00 CET until Sun 11 Jan 2060 02:00 CET";
  expect((await approve(await json(line))).text).toContain(`is scheduled for the maintenance window ${window}`);
  setClock("2060-01-11T12:00Z");
  await site.fireDueTimers();
  expect(await site.waitForPlan(first.plan)).toMatchObject({
    state: "expired",
    reason: expect.stringContaining(window),
  });
  expect(await text("history")).toMatch(/2060-01-09 13:00:\d\d\.\d{3} CET/u);
  const exceptions = (since) => json(`audit --action calendar.exception --since 2060-01-09T${since}`);
  expect([(await exceptions("12:30")).length > 0, await exceptions("13:30")]).toEqual([true, []]);
});

test.for([
  ["freeze site=ams", "needs --until and --reason"],
  ["freeze --until +1h --reason r", "name the devices"],
  ["freeze site=none --until +1h --reason r", "site=none"],
  ["freeze sw9 --until +1h --reason r", "there is no device sw9"],
  ["freeze ams1 --until 2060-01-01T06:00 --reason r", "is in the past"],
  ["freeze ams1 --until 2060-02-01 --reason r", "add a time, such as '2060-02-01 06:00'"],
  ["freeze ams1 --from +2d --until +1d --reason r", "is not later than the start"],
  ["freeze ams1 --from 2059-01-10 --until +1d --reason r", "is long past"],
  ["freeze ams1 --until soon --reason r", "is not a time"],
])("%s is refused", async ([line, message]) => {
  const { code, text: output } = await as("author", line);
  expect([code === 0, output]).toEqual([false, expect.stringContaining(message)]);
});
