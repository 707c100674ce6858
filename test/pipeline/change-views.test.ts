/** Every view tells the same story of a change. Today is Tuesday, 1 January 2030. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { type CalendarSite, FREEZE, startCalendarSite, weekly } from "../support/calendar-site.ts";
import { commandLine } from "../support/cli/lab.ts";
import { ETH0 } from "../support/procedure-lab.ts";
import { rawApi } from "../support/raw-api.ts";

let site: CalendarSite;
let cli: ReturnType<typeof commandLine>;
beforeAll(async () => {
  site = await startCalendarSite();
  cli = commandLine(site);
  await site.imported(["again", "undone", "dropped", "missed", "frozen", "timed", "weekly"]);
});
afterAll(() => site.stop());

const as = (actor: string) => rawApi({ dataFolder: site.folder, actor });
const setMtu = (device: string, options = "") => cli.plan(`set ${device} ${ETH0}/mtu 9000 ${options}`.trim());
const hasStatus = ({ plan }: { plan: string }, status: string) =>
  site.planWhen(plan, ({ change }) => change?.status === status);
const unfinished = (device: string) => site.api.get("/plans", { state: "unfinished", concerns: "me", device });

test("the views of a change that a colleague planned again name both people", async () => {
  const first = await setMtu("again");
  const second = await site.planOf(await as("carl").post(`/plans/${first.plan}/refresh`, {}));
  await site.apply(second);
  const people = { requestedBy: "operator1", plannedAgainBy: "carl" };
  expect(await site.api.get("/plans", { author: "operator1", per: "change", device: "again" })).toMatchObject([people]);
  expect(await site.api.get("/revisions", { limit: 1 })).toMatchObject([people]);
  for (const command of ["history again", "changes again --since 1h", `plan show ${second.plan}`])
    expect(await cli.ok(command)).toContain("operator1, planned again by carl");
});

test("a change and its applied revert name each other", async () => {
  const { plan } = await site.apply(await setMtu("undone"));
  const revert = await cli.plan(`plan revert ${plan}`);
  expect((await site.plan(plan)).change?.revertedBy).toBeUndefined();
  await site.apply(revert);
  const links = [{ revertedBy: revert.plan }, { reverts: plan }];
  expect([(await site.plan(plan)).change, (await site.plan(revert.plan)).change]).toMatchObject(links);
  expect(await site.api.get("/change-report", { selector: "undone", since: "-1h" })).toMatchObject({ rows: links });
  expect(await cli.ok("changes undone --since 1h --as csv")).toContain(`reverted by ${revert.plan}`);
});

test("the activity of a scheduled change ends with its cancel and the reason", async () => {
  const plan = await setMtu("dropped", "--at +48h");
  await site.approve(plan);
  await as("carl").post(`/plans/${plan.plan}/cancel`, { comment: "not needed" });
  await hasStatus(plan, "cancelled");
  expect(await site.api.get(`/plans/${plan.plan}/timeline`)).toMatchObject([
    { kind: "requested" },
    { kind: "approved" },
    { kind: "ended", state: "cancelled", actor: "carl", message: "not needed" },
  ]);
});

test("a change whose window has passed needs its author, and no approver", async () => {
  const { plan } = await setMtu("missed", "--until +1h");
  expect(await as("alice").get("/inbox")).toMatchObject([{ plan }]);
  await site.moveTo("2030-01-01T02:00Z");
  expect(await as("alice").get("/inbox")).toEqual([]);
  expect(await unfinished("missed")).toMatchObject([{ plan, change: { status: "needs-attention" } }]);
});

test("a change whose window is frozen needs attention, and is offered an exception that lasts into it", async () => {
  const plan = await setMtu("frozen", "--at 2030-01-01T22:00");
  await site.approve(plan);
  await site.putCalendar("frozen", FREEZE);
  expect(await unfinished("frozen")).toMatchObject([{ change: { status: "needs-attention" } }]);
  const exceptionsBy = expect.stringContaining("on-call");
  expect(await site.plan(plan.plan)).toMatchObject({ exceptionsBy, exceptionsFrom: "2030-01-01T19:00:00.000Z" });
  await site.moveTo("2030-01-01T19:00Z");
  const due = await site.plan(plan.plan);
  expect([due.exceptionsBy, due.exceptionsFrom]).toEqual([exceptionsBy, undefined]);
  await site.except(plan);
  await hasStatus(plan, "scheduled");
  await site.moveTo("2030-01-01T22:00Z");
  await hasStatus(plan, "applied");
});

test("an applied change stays on the day that a person or a calendar chose", async () => {
  await site.putCalendar("weekly", weekly("thu"));
  const [timed, held] = [await setMtu("timed", "--at 2030-01-03T21:00"), await setMtu("weekly")];
  for (const plan of [timed, held]) await site.approve(plan);
  await site.moveTo("2030-01-03T22:00Z");
  for (const plan of [timed, held]) await hasStatus(plan, "applied");
  const changesOf = async (selector: string) =>
    (await site.api.get("/calendar", { from: "2030-01-01T00:00:00Z", until: "2030-01-08T00:00:00Z", selector }))
      .changes;
  expect(await changesOf("timed")).toMatchObject([{ status: "applied", from: "2030-01-03T21:00:00.000Z" }]);
  expect(await changesOf("weekly")).toMatchObject([
    { status: "applied", from: expect.stringMatching(/^2030-01-03T22/u) },
  ]);
  expect(await changesOf("undone")).toEqual([]);
});
