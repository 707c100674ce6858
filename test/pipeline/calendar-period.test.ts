/** GET /v1/calendar. Today is Tuesday, 1 January 2030. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { type CalendarSite, startCalendarSite, weekly } from "../support/calendar-site.ts";
import { mtuPath } from "../support/pipeline-site.ts";

let site: CalendarSite;
beforeAll(async () => {
  site = await startCalendarSite();
  await site.imported(["edge1", "edge2", "free1"]);
  await site.putCalendar("edge", { devices: ["edge*"], ...weekly("sat") });
});
afterAll(() => site.stop());

const JANUARY = { from: "2030-01-01T00:00:00Z", until: "2030-01-15T00:00:00Z" };
const period = (query: object = {}) => site.api.get("/calendar", { ...JANUARY, ...query });

async function change(device: string, value: string, options: object = {}) {
  const edit = { kind: "set", path: mtuPath(), value };
  return site.planOf(await site.api.post("/edits", { devices: [device], edit, mode: "plan", ...options }));
}

test("a freeze takes its devices out of a window, and links to its change", async () => {
  const body = { devices: ["edge2"], from: "2030-01-11 00:00", until: "2030-01-14 00:00", reason: "audit" };
  const { plan } = await site.apply(await site.planOf(await site.api.post("/freezes", body)));
  expect(await period()).toMatchObject({
    windows: [
      {
        calendars: ["edge"],
        devices: ["edge1", "edge2"],
        from: "2030-01-05T22:00:00.000Z",
        until: "2030-01-06T02:00:00.000Z",
      },
      { devices: ["edge1"], from: "2030-01-12T22:00:00.000Z" },
    ],
    freezes: [{ reason: "audit", devices: ["edge2"], plan, isEndable: true }],
  });
  expect(await period({ selector: "free1" })).toEqual({ windows: [], freezes: [], changes: [], held: [] });
});

test("a change is at its own time or in its next window, and one that a calendar holds is listed", async () => {
  await change("free1", "1300");
  const requested = await change("free1", "1400", { at: "2030-01-03 10:00" });
  const waiting = await change("edge1", "1400");
  await site.approve(waiting);
  await site.planWhen(waiting.plan, ({ state }) => state === "held");
  const frozen = await change("edge2", "1400", { at: "2030-01-12 22:00" });
  const { changes, held } = await period();
  expect(changes).toMatchObject([
    {
      plan: requested.plan,
      status: "needs-approval",
      from: "2030-01-03T10:00:00.000Z",
      until: "2030-01-03T14:00:00.000Z",
    },
    { plan: waiting.plan, status: "scheduled", devices: ["edge1"], from: "2030-01-05T22:00:00.000Z", isClosed: false },
    { plan: frozen.plan, from: "2030-01-12T22:00:00.000Z", isClosed: true },
  ]);
  expect(held).toMatchObject([
    { plan: waiting.plan, calendars: ["edge"], opens: "2030-01-05T22:00:00.000Z", needsException: true },
    { plan: frozen.plan, freeze: "audit", needsException: false },
  ]);
  expect([held[0].exceptionsBy, held[1].opens]).toEqual([undefined, undefined]);
  expect((await period({ selector: "free1" })).changes).toMatchObject([{ plan: requested.plan }]);
  expect((await period({ from: "2030-01-14T00:00:00Z" })).changes).toEqual([]);
});

test.for([
  [{ until: "2031-01-01T00:00:00Z" }, "at most 100 days"],
  [{ until: JANUARY.from }, "later than from"],
  [{ from: "tomorrow" }, "expected a time"],
  [{ selector: "sw9" }, "there is no device sw9"],
] as const)("%j is refused", async ([query, message]) => {
  expect((await site.refusal(period(query))).message).toContain(message);
});
