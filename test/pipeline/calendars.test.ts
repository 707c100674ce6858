/** Calendars on a virtual clock. Each test has its own devices and calendars. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { ChangeOptions } from "../../contract/api/changes/requests.ts";
import type { AuditEntry } from "../../contract/api/identity/views.ts";
import type { PlanActions, PlanSummary } from "../../contract/api/plans/views.ts";
import { webhookEvent } from "../../server/integrations/webhooks/webhook-event.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { type CalendarSite, calendarText, startCalendarSite, weekly } from "../support/calendar-site.ts";
import { eventually } from "../support/eventually.ts";
import { underExactPolicy } from "../support/exact-approvals.ts";
import { failureOf, interfaceXml, mtuOn, mtuService, writesTo } from "../support/pipeline-site.ts";
import { rawApi } from "../support/raw-api.ts";
import { runInProcess } from "../support/run-cli.ts";
import { setClock } from "../support/shifted-clock.ts";

let site: CalendarSite;
beforeAll(async () => {
  site = await startCalendarSite();
});
afterAll(() => site.stop());

async function deviceWith(name: string, fields: object): Promise<Simulator> {
  const [device] = await site.imported([name]);
  await site.putCalendar(name, fields);
  return device;
}

const change = (targets: string[], options: Partial<ChangeOptions> = {}): Promise<PlanSummary> =>
  site.put(mtuService({ name: targets[0]!, definition: "mtu", mtu: 9000, targets }), options);
const approve = ({ plan, digest }: PlanSummary, terms: object) =>
  site.api.post(`/plans/${plan}/approve`, { digest, ...terms });
const endOf = async ({ plan }: PlanSummary): Promise<string> => (await site.waitForPlan(plan)).state;
const stateOf = async ({ plan }: PlanSummary): Promise<string> => (await site.plan(plan)).state;
const auditOf = (subject: string): Promise<AuditEntry[]> => site.api.get("/audit", { subject });

async function waitsFor({ plan }: PlanSummary, text: string): Promise<void> {
  await eventually(`${plan} to wait for ${text}`, async () => {
    const { waitingFor } = await site.api.get<{ waitingFor?: string }>(`/plans/${plan}/progress`);
    return waitingFor?.includes(text) || undefined;
  });
}

test.for([
  {
    name: "spring",
    monday: "2030-03-25",
    before: "2030-03-31T01:29Z",
    opens: "2030-03-31T01:30Z",
    local: "Sun 31 Mar 2030 03:30 CEST",
  },
  {
    name: "autumn",
    monday: "2030-10-21",
    before: "2030-10-27T00:29Z",
    opens: "2030-10-27T00:30Z",
    local: "Sun 27 Oct 2030 02:30 CEST",
  },
])("a plan waits for 02:30 in $name, without reads or locks", async ({ name, monday, before, opens, local }) => {
  await site.moveTo(monday);
  const device = await deviceWith(name, { zone: "Europe/Berlin", ...weekly("sun", "02:30", "1h") });
  const plan = await change([name]);
  const { out } = await runInProcess(["plan", "show", plan.plan], { TENURE_HOME: site.folder });
  expect(out).toContain(`${name}: from ${local} until`);
  expect(out).toMatch(new RegExp(`that is from Sun .{11} ${opens.slice(11, 16)} UTC until`, "u"));
  expect((await site.api.get<PlanActions>(`/plans/${plan.plan}/actions`)).approve.leadsTo).toBe("held");
  device.clearRpcs();
  expect(await site.approve(plan)).toMatchObject({ state: "held", waitsFor: expect.stringContaining(local) });
  await site.moveTo(before);
  expect(await site.refusal(site.api.post(`/plans/${plan.plan}/apply`, {}))).toMatchObject({ code: "outside-window" });
  expect(await site.status()).toMatchObject({ holders: [], openPlans: [{ state: "held" }] });
  expect(device.rpcs()).toEqual([]);
  await site.moveTo(opens);
  expect([await endOf(plan), mtuOn(device)]).toEqual(["applied", "9000"]);
});

test("an all-or-nothing plan needs a common window within its approval", async () => {
  await site.moveTo("2031-01-07");
  await deviceWith("sat", weekly("sat"));
  await deviceWith("sun", weekly("sun"));
  const both = await change(["sat", "sun"]);
  expect(await site.refusal(site.approve(both))).toMatchObject({
    code: "no-window",
    message: expect.stringContaining("calendars sat, sun have no common window"),
  });
  const one = await change(["sun"]);
  expect(await site.refusal(approve(one, { until: "+2d" }))).toMatchObject({ code: "no-window" });
  await approve(one, { at: "2031-01-13T12:00Z", until: "2031-01-21T00:00Z" });
  await site.moveTo("2031-01-12T23:00Z");
  await site.moveTo("2031-01-13T12:00Z");
  await waitsFor(one, "from Sun 19 Jan 2031 22:00 UTC");
  await site.api.post(`/plans/${one.plan}/cancel`, {});
  expect(await endOf(one)).toBe("cancelled");
});

test("a per-device plan writes each device in its own window, and its canary first", async () => {
  await site.moveTo("2031-02-03");
  const devices = [
    await deviceWith("canary", weekly("wed")),
    await deviceWith("a-late", weekly("tue")),
    await deviceWith("b-early", weekly("fri")),
    ...(await site.imported(["free"])),
  ];
  const written = () => devices.filter((each) => writesTo(each).length > 0).map(({ name }) => name);
  const plan = await change(["canary", "a-late", "b-early", "free"], { rollout: { canary: ["canary"] } });
  expect((await site.plan(plan.plan)).schedule?.map(({ devices: names, from }) => [names.join(), from])).toEqual([
    ["canary", "2031-02-05T22:00:00.000Z"],
    ["free", "2031-02-05T22:00:00.000Z"],
    ["b-early", "2031-02-07T22:00:00.000Z"],
    ["a-late", "2031-02-11T22:00:00.000Z"],
  ]);
  await approve(plan, { until: "2031-02-28T00:00Z" });
  await site.moveTo("2031-02-04T23:00Z");
  expect([await stateOf(plan), written()]).toEqual(["held", []]);
  await site.moveTo("2031-02-05T22:00Z");
  await waitsFor(plan, "calendar b-early");
  expect([written(), (await site.status()).holders]).toEqual([["canary", "free"], []]);
  await site.moveTo("2031-02-07T22:00Z");
  await waitsFor(plan, "calendar a-late");
  expect(written()).toEqual(["canary", "b-early", "free"]);

  await site.moveTo("2031-02-12T02:00Z");
  expect(await site.waitForPlan(plan.plan)).toMatchObject({ state: "partial", reasons: [{ code: "window-missed" }] });
  await site.api.post(`/plans/${plan.plan}/retry`, {});
  await waitsFor(plan, "from Tue 18 Feb 2031 22:00 UTC");
  await site.putCalendar("a-late", weekly("thu"));
  await waitsFor(plan, "from Thu 13 Feb 2031 22:00 UTC");
  expect(written()).not.toContain("a-late");
  await site.moveTo("2031-02-13T22:00Z");
  expect(await endOf(plan)).toBe("applied");
});

test.for([
  { name: "missed", monday: "2031-03-03", terms: {}, late: "2031-03-15T23:00Z" },
  {
    name: "missed-at",
    monday: "2031-03-17",
    terms: { at: "2031-03-22T12:00Z", until: "2031-03-31T00:00Z" },
    late: "2031-03-29T23:00Z",
  },
])("$name: a missed window ends in an alert, even in the next one", async ({ name, monday, terms, late }) => {
  await site.moveTo(monday);
  const device = await deviceWith(name, weekly("sat"));
  const plan = await change([name]);
  await approve(plan, terms);
  await site.moveTo(late);
  expect([await endOf(plan), writesTo(device)]).toEqual(["expired", []]);
  const alert = async () =>
    (await site.status()).alerts
      ?.find(({ code }) => code === "window-missed")
      ?.details?.find((line) => line.startsWith(plan.plan));
  expect(await alert()).toContain(`tenure plan refresh ${plan.plan}`);
  const events = (await auditOf(plan.plan)).flatMap((entry) => webhookEvent(entry, undefined) ?? []);
  expect(events.find(({ type }) => type === "plan.failed")?.data.reason).toBe("window-missed");
  await site.planOf(await site.api.post(`/plans/${plan.plan}/refresh`, {}));
  expect(await alert()).toBeUndefined();
});

test("an approval with only a start ends four hours later", async () => {
  await site.moveTo("2031-04-01");
  const [device] = await site.imported(["open-ended"]);
  const plan = await change(["open-ended"]);
  await approve(plan, { at: "2031-04-01T22:00Z" });
  await site.moveTo("2031-04-02T02:01Z");
  expect([await endOf(plan), writesTo(device)]).toEqual(["expired", []]);
});

test("a calendar or label that changes while a plan waits takes effect", async () => {
  await site.moveTo("2031-04-07");
  const [device] = await site.imported(["moved"]);
  const plan = await change(["moved"]);
  await approve(plan, { at: "2031-04-08T00:00Z", until: "2031-05-02T00:00Z" });
  const label = (zone: string) => site.api.post("/devices/moved/metadata", { labels: { zone } });
  await label("frozen");
  const freezes = [{ from: "2031-04-01T00:00", to: "2031-05-01T00:00", reason: "audit" }];
  await site.putCalendar("moved", { devices: ["zone=frozen"], freezes });
  await site.moveTo("2031-04-08T00:00Z");
  await waitsFor(plan, "the end of the freeze on Thu 1 May 2031 00:00 UTC: audit");
  expect(writesTo(device)).toEqual([]);
  await label("thawed");
  expect(await endOf(plan)).toBe("applied");
});

test("an exception needs its group and a reason, is audited, and covers one plan for four hours", async () => {
  await site.moveTo("2031-05-05");
  const device = await deviceWith("urgent", { ...weekly("sat"), exceptions: { group: "on-call" } });
  const plan = await change(["urgent"]);
  const except = (actor: string, { plan: id }: PlanSummary, reason: string) =>
    rawApi({ dataFolder: site.folder, actor }).post(`/plans/${id}/except`, { reason });
  await except("olga", plan, "too early");
  await site.moveTo("2031-05-05T04:01Z");
  expect((await site.approve(plan)).state).toBe("held");
  expect((await site.refusal(except("alice", plan, "outage"))).message).toContain("group on-call");
  expect((await site.refusal(except("olga", plan, " "))).message).toContain("requires a reason");
  await except("olga", plan, "outage");
  expect([await endOf(plan), mtuOn(device)]).toEqual(["applied", "9000"]);
  expect(await auditOf(plan.plan)).toContainEqual(
    expect.objectContaining({ action: "calendar.exception", actor: "olga", detail: expect.stringContaining("outage") }),
  );
  const revert = await site.planOf(await site.api.post(`/plans/${plan.plan}/revert`, {}));
  expect((await site.approve(revert)).state).toBe("held");
  await site.api.post(`/plans/${revert.plan}/cancel`, {});
  expect(await endOf(revert)).toBe("cancelled");
});

test("a drift plan waits, other plans warn of spoiling it, and accepting drift does not wait", async () => {
  await site.moveTo("2031-06-02");
  const device = await deviceWith("drifted", weekly("sat"));
  device.edit(interfaceXml("eth1", "<mtu>1400</mtu>"));
  const enforce = await site.createPlan({ devices: ["drifted"], direction: "enforce" });
  expect((await underExactPolicy(site, () => site.approve(enforce))).state).toBe("held");
  const other = await site.plan((await change(["drifted"])).plan);
  expect(other.cautions?.join()).toContain(`plan ${enforce.plan} is scheduled for the window of calendar drifted`);
  await site.api.post(`/plans/${enforce.plan}/cancel`, {});
  expect((await site.apply(await site.createPlan({ devices: ["drifted"], direction: "accept" }))).state).toBe(
    "applied",
  );
});

test("a calendar holds a change against other plans, until its plan ends or is lifted", async () => {
  await site.moveTo("2031-06-09");
  await deviceWith("kept", weekly("sat"));
  const first = await change(["kept"]);
  await site.approve(first);
  const second = await change(["kept"]);
  expect(await site.refusal(site.approve(second))).toMatchObject({
    code: "held-change",
    message: expect.stringContaining(
      `plan ${first.plan} is scheduled for the window of calendar kept from Sat 14 Jun 2031`,
    ),
  });
  const refresh = await site.planOf(await site.api.post(`/plans/${first.plan}/refresh`, {}));
  expect((await site.approve(refresh)).state).toBe("held");
  expect(await endOf(first)).toBe("withdrawn");
  expect((await site.refusal(site.approve(second))).message).toContain(`plan ${refresh.plan} is scheduled`);
  await site.api.post(`/plans/${refresh.plan}/lift`, {});
  expect((await site.approve(second)).state).toBe("held");
  await site.api.post(`/plans/${second.plan}/cancel`, {});
  await site.moveTo("2031-06-14T22:00Z");
  expect(await endOf(refresh)).toBe("applied");
});

test.for([
  { name: "fenced", operation: "edit-config", day: "2031-07-05", end: "aborted", mtu: undefined },
  { name: "confirmed", operation: "commit", day: "2031-07-12", end: "applied", mtu: "9000" },
])("the window closes during $operation: $end", async ({ name, operation, day, end, mtu }) => {
  await site.moveTo(`${day}T12:00Z`);
  const device = await deviceWith(name, weekly("sat", "12:00", "1h"));
  const plan = await change([name]);
  device.setFaults([{ id: "hold", operation, occurrence: 1, action: { kind: "hold", when: "after" } }]);
  setClock(`${day}T12:59:50Z`);
  await approve(plan, { until: "2031-08-01T00:00Z" });
  await eventually("the write", () => device.heldBy("hold") || undefined);
  setClock(`${day}T13:00:01Z`);
  device.setFaults([]);
  expect([await endOf(plan), mtuOn(device)]).toEqual([end, mtu]);
  if (end === "applied") return;
  expect(writesTo(device)).not.toContain("commit");
  expect(await site.refusal(site.api.post(`/plans/${plan.plan}/retry`, {}))).toMatchObject({ code: "outside-window" });
});

test("a put warns of a label value, a freeze and a group that have no effect", async () => {
  await site.imported(["typos"]);
  const cli = async (...argv: string[]) => (await runInProcess(argv, { TENURE_HOME: site.folder })).out;
  await cli("device", "set", "typos", "--label", "tier=core");
  const review = async (tier: string, year: string, group: string) => {
    const freezes = [{ from: `${year}-12-20T00:00`, to: `${year}-12-27T00:00`, reason: "holidays" }];
    const fields = { devices: [`tier in (${tier})`], freezes, exceptions: { group } };
    return cli("plan", "show", (await site.put(calendarText("typos", fields))).plan);
  };
  const warnings = [
    /:1:\d+: no device has the label tier=egde/u,
    /:1:\d+: this freeze has ended/u,
    /:1:\d+: the approval policy has no group oncall, .* its groups are on-call/u,
  ];
  const mistyped = await review("core,egde", "2029", "oncall");
  const correct = await review("core", "2049", "on-call");
  expect(warnings.filter((each) => !each.test(mistyped))).toEqual([]);
  expect(warnings.filter((each) => each.test(correct))).toEqual([]);
});

test("a start in the wrong year is refused, although the window would still be open", async () => {
  const [device] = await site.imported(["last-year"]);
  const at = new Date(Date.now() - 363 * 86_400_000).toISOString();
  const refusal = await site.refusal(approve(await change(["last-year"]), { at, until: "+52h" }));
  expect(refusal.message).toContain("in the past by more than 14 days");
  expect(writesTo(device)).not.toContain("commit");
});

test("a put checks the devices of a calendar, and its review shows a weakening", async () => {
  await deviceWith("reviewed", weekly("sat"));
  const unknown = await site.submit(calendarText("reviewed", { ...weekly("sat"), devices: ["role=none"] }));
  expect(failureOf(unknown).diagnostics).toMatchObject([{ code: "selector-empty", places: [{ kind: "source" }] }]);
  const cli = async (...argv: string[]) => (await runInProcess(argv, { TENURE_HOME: site.folder })).out;
  const { plan } = await site.put(calendarText("reviewed", weekly("sun")));
  expect(await cli("plan", "show", plan)).toContain(
    "may weaken calendar reviewed: it has new or longer windows on sun",
  );
  expect(await cli("definition", "remove", "calendar.reviewed")).toContain("removes calendar reviewed");
});
