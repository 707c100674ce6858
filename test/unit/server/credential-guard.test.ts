import { randomUUID } from "node:crypto";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { LoginAttempt } from "../../../contract/api/credentials/requests.ts";
import { CredentialGuard } from "../../../server/inventory/credentials/credential-guard.ts";

const FLEET = Array.from({ length: 200 }, (_, index) => `r${String(index)}`);
const REPLY_MS = 500;
let guard: CredentialGuard;
beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "Date", "performance"] });
  guard = new CredentialGuard();
});
afterEach(() => vi.useRealTimers());

function attemptOn(device: string, more: Partial<LoginAttempt> = {}): LoginAttempt {
  return {
    id: randomUUID(),
    reference: "env:NET",
    site: "",
    use: "login",
    fingerprint: "a",
    isNew: false,
    device,
    ...more,
  };
}

/** Logs in to all devices at once. A rejection takes longer than a success. */
async function check(
  accepts: (device: string) => boolean,
  more: (device: string) => Partial<LoginAttempt> = () => ({}),
  devices = FLEET,
) {
  const counts = { accepted: 0, rejected: 0 };
  const logins = devices.map(async (device) => {
    const attempt = attemptOn(device, more(device));
    let permission = await guard.ask(attempt);
    while (permission === "ask-again") permission = await guard.ask(attempt);
    if (permission === "suspended") return;
    const result = accepts(device) ? "accepted" : "rejected";
    if (result === "rejected") setTimeout(() => guard.report(attempt, "slow"), 2 * REPLY_MS);
    await new Promise((resolve) => setTimeout(resolve, result === "accepted" ? REPLY_MS : 4 * REPLY_MS));
    counts[result] += 1;
    guard.report(attempt, result);
  });
  await vi.runAllTimersAsync();
  await Promise.all(logins);
  return counts;
}
const all = (): boolean => true;
const none = (): boolean => false;
const rejections = async (more?: (device: string) => Partial<LoginAttempt>) => (await check(none, more)).rejected;

test("200 healthy devices log in within fifteen rounds", async () => {
  const start = Date.now();
  expect((await check(all)).accepted).toBe(200);
  expect((Date.now() - start) / REPLY_MS).toBe(15);
});

test("a rotation costs three rejections, and each trial one", async () => {
  await check(all);
  expect([await rejections(), await rejections()]).toEqual([3, 0]);
  vi.advanceTimersByTime(600_000);
  expect([await rejections(), await rejections()]).toEqual([1, 0]);
  vi.advanceTimersByTime(600_000);
  expect(await rejections()).toBe(0);
  vi.advanceTimersByTime(3_600_000);
  expect([await rejections(), await rejections()]).toEqual([1, 0]);
  guard.allowTrial(all);
  expect([await rejections(), await rejections()]).toEqual([1, 0]);
  for (const fingerprint of "bcdef") expect(await rejections(() => ({ fingerprint }))).toBe(1);
  expect((await check(all, () => ({ fingerprint: "right" }))).accepted).toBe(200);
});

test.each([1, 10, 100])("a rotation after %i logins of a burst costs at most 18 rejections", async (successes) => {
  let left = successes;
  expect((await check(() => (left -= 1) >= 0)).rejected).toBeLessThanOrEqual(17);
  expect([await rejections(), await rejections()]).toEqual([1, 0]);
});

test("three adjacent broken devices stop no other, in any order of arrival", async () => {
  const ten = FLEET.slice(5, 15);
  for (let start = 0; start < 8; start += 1) {
    const broken = ten.slice(start, start + 3);
    const healthy = ten.filter((device) => !broken.includes(device));
    for (const last of broken) {
      guard = new CredentialGuard();
      const order = [...broken.filter((device) => device !== last), ...healthy, last];
      expect((await check((device) => healthy.includes(device), undefined, order)).accepted).toBe(7);
    }
  }
});

test("a command for three distant broken devices stops no other", async () => {
  const broken = ["r0", "r90", "r199"];
  await check(none, undefined, broken);
  expect((await check((device) => !broken.includes(device))).accepted).toBe(197);
});

test("a broken witness delays the others by ten minutes", async () => {
  const works = (device: string): boolean => !["r0", "r1", "r199"].includes(device);
  expect(await check(works)).toEqual({ accepted: 0, rejected: 3 });
  vi.advanceTimersByTime(600_000);
  expect((await check(works)).accepted).toBe(197);
});

const WEST = FLEET.slice(50, 60);
const EAST = FLEET.filter((device) => !WEST.includes(device));
const isWest = (device: string): boolean => WEST.includes(device);
const atSite = (device: string) => ({ site: isWest(device) ? "west" : "east" });

test("an outage of one site's authentication server stops no other site", async () => {
  for (let pass = 0; pass < 3; pass += 1) {
    await check(isWest, atSite, EAST);
    const records = guard.records();
    guard = new CredentialGuard();
    guard.restore(records, () => undefined);
    expect((await check(isWest, atSite, WEST)).accepted).toBe(10);
    expect((await check(isWest, atSite)).accepted).toBe(10);
  }
  await check(all, atSite, WEST);
  expect((await check(all, atSite)).accepted).toBe(200);
});

test("a rotation costs three rejections at sites that are checked together", async () => {
  expect([await rejections(atSite), await rejections(atSite)]).toEqual([3, 0]);
});

test.each([
  ["the first three", FLEET.slice(0, 3)],
  ["the first twenty", FLEET.slice(0, 20)],
  ["the last ten", FLEET.slice(-10)],
  ["the last forty", FLEET.slice(-40)],
  ["every fifth", FLEET.filter((_, index) => index % 5 === 0)],
])("devices without the account stop no other: %s", async (_, broken) => {
  for (let pass = 0; pass < 4; pass += 1)
    expect((await check((device) => !broken.includes(device))).accepted).toBe(200 - broken.length);
  expect((await check(all)).accepted).toBe(200);
  expect(guard.records()).toEqual([]);
});

test("one device is tried three times, and stops no other", async () => {
  const counts = [];
  for (let pass = 0; pass < 5; pass += 1) counts.push((await check(none, undefined, ["r0"])).rejected);
  expect(counts).toEqual([1, 1, 1, 0, 0]);
  expect((await check(all)).accepted).toBe(200);
});

/** As with one watch for each device, or a slow link to some. */
async function checkInTurn(accepts: (device: string) => boolean, more: Partial<LoginAttempt> = {}) {
  const counts = { accepted: 0, rejected: 0 };
  for (const device of FLEET.slice(0, 10)) {
    const { accepted, rejected } = await check(accepts, () => more, [device]);
    counts.accepted += accepted;
    counts.rejected += rejected;
  }
  return counts;
}

test("a broken device that always comes first does not use up the trial", async () => {
  const works = (device: string): boolean => device !== "r0";
  await checkInTurn(works);
  await checkInTurn(none);
  for (let hour = 0; hour < 12; hour += 1) {
    vi.advanceTimersByTime(3_600_000);
    expect((await checkInTurn(none)).rejected).toBe(2);
    expect((await checkInTurn(none)).rejected).toBe(0);
  }
  expect((await checkInTurn(works, { fingerprint: "right" })).accepted).toBe(9);
});

test("new devices without the account do not stop the managed ones", async () => {
  expect(await checkInTurn((device) => device === "r0", { isNew: true })).toEqual({ accepted: 1, rejected: 4 });
  expect((await check(all, undefined, FLEET.slice(100))).accepted).toBe(100);
});

test("the permits of a dead worker lapse", async () => {
  for (const device of "ab") await guard.ask(attemptOn(device));
  expect((await check(all)).accepted).toBe(200);
});

test.each([2000, 5000])("a rotation costs three rejections if each takes a read of %i ms", async (replyMs) => {
  let rejected = 0;
  const logins = FLEET.map(async (device) => {
    const attempt = attemptOn(device);
    if ((await guard.ask(attempt)) !== "granted") return;
    rejected += 1;
    setTimeout(() => guard.report(attempt, "slow"), 1000);
    setTimeout(() => guard.report(attempt, "rejected"), replyMs);
  });
  await vi.runAllTimersAsync();
  await Promise.all(logins);
  expect(rejected).toBe(3);
});

test("reads that outlast any rejection make room for twice as many logins", async () => {
  const attempts = FLEET.map((device) => attemptOn(device));
  const granted = vi.fn();
  for (const attempt of attempts) void guard.ask(attempt).then(granted);
  for (const attempt of attempts.slice(0, 2)) guard.report(attempt, "slow");
  await vi.advanceTimersByTimeAsync(7000);
  expect(granted).toHaveBeenCalledTimes(2 + 4);
});

test("the state follows the content, not the reference", async () => {
  expect(await rejections((device) => ({ reference: `command:/${device}` }))).toBe(3);
  expect(await rejections(() => ({ site: "east" }))).toBe(1);
  expect(await rejections(() => ({ site: "north" }))).toBe(0);
  expect((await check(all, () => ({ site: "west", fingerprint: "b" }))).accepted).toBe(200);
  expect(await rejections(() => ({ site: "east" }))).toBe(0);
});

test("a command that prints another password at each call gets three trials", async () => {
  const oneTime = () => ({ reference: "command:/otp", fingerprint: randomUUID() });
  expect((await check(all, oneTime)).accepted).toBe(200);
  const counts = [];
  for (let pass = 0; pass < 6; pass += 1) counts.push(await rejections(oneTime));
  expect(counts).toEqual([3, 1, 1, 1, 0, 0]);
});

const ownPassword = (device: string) => ({ reference: "command:/vault", fingerprint: `of ${device}` });

test("devices that get their own passwords from one command do not suspend each other", async () => {
  const wrong = FLEET.slice(0, 10);
  const accepts = (device: string) => !wrong.includes(device);
  await check(all, ownPassword);
  const rejected = [];
  for (let pass = 0; pass < 4; pass += 1) rejected.push((await check(accepts, ownPassword, wrong)).rejected);
  expect(rejected).toEqual([10, 10, 10, 0]);

  const saved = guard.records();
  guard = new CredentialGuard();
  guard.restore(saved, () => undefined);
  // The success of another device does not end a suspension.
  for (let pass = 0; pass < 2; pass += 1)
    expect(await check(accepts, ownPassword)).toEqual({ accepted: 190, rejected: 0 });
  const stateOf = (device: string) => guard.stateOf({ reference: "command:/vault", site: "", use: "login", device });
  expect([stateOf("r0").rejectedBy, stateOf("r10").rejectedBy]).toEqual([["r0"], []]);
  const corrected = (device: string) => ({ ...ownPassword(device), fingerprint: `new of ${device}` });
  expect((await check(all, corrected, wrong)).accepted).toBe(10);
});

test("a device's rejections are kept when its command turns out to give each device its own password", async () => {
  const accepts = (device: string) => device !== "r0";
  await check(accepts, ownPassword, ["r1"]);
  const rejected = [];
  for (const device of ["r0", "r0", "r0", "r1", "r0"])
    rejected.push((await check(accepts, ownPassword, [device])).rejected);
  expect(rejected).toEqual([1, 1, 1, 0, 0]);
  expect((await check(accepts, ownPassword, ["r1"])).accepted).toBe(1);
});

test("one password from a command is still suspended for all devices", async () => {
  const shared = (fingerprint: string) => () => ({ reference: "command:/vault", fingerprint });
  await check(all, shared("a"));
  await check(all, shared("a"));
  expect([await rejections(shared("b")), await rejections(shared("b"))]).toEqual([3, 0]);
});
