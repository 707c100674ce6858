import { EventEmitter } from "node:events";
import { expect, test } from "vitest";
import { retryAfter } from "../../../activities/device/watch/device-subscription.ts";
import {
  LEASE_MS,
  MAX_NEW_PER_REPORT,
  SubscriptionLeases,
} from "../../../server/operations/devices/watch/subscription-leases.ts";
import { parseXml } from "../../../codec/xml/read-xml.ts";
import { ProviderError } from "../../../providers/error.ts";
import { configChange, watchConfig } from "../../../providers/netconf/watch-config.ts";

test("workers share a site's devices evenly, never hold one twice, and take over from a dead worker", () => {
  const leases = new SubscriptionLeases();
  const wanted = new Map(Array.from({ length: 2000 }, (_, index) => [`d${index}`, index < 200 ? "ams" : ""]));
  const held: Record<string, readonly string[]> = { a: [], b: [], ams: [] };
  const settle = (workers: string[], now: number) => {
    for (let round = 0; round < 40; round++) {
      for (const worker of workers) {
        const subscriptions = held[worker]!.map((device) => ({ device, state: "subscribed" as const }));
        held[worker] = leases.renew({ worker, sites: [worker === "ams" ? "ams" : ""], subscriptions }, wanted, now);
        expect(held[worker].length - subscriptions.length).toBeLessThanOrEqual(MAX_NEW_PER_REPORT);
        const all = workers.flatMap((each) => held[each]!);
        expect(new Set(all).size).toBe(all.length);
      }
    }
    return workers.map((worker) => held[worker]!.length);
  };
  expect(settle(["a"], 0)).toEqual([1800]);
  expect(settle(["a", "b", "ams"], 0)).toEqual([900, 900, 200]);
  expect(held.ams!.every((device) => wanted.get(device) === "ams")).toBe(true);
  expect(settle(["b"], LEASE_MS - 1)).toEqual([900]);
  expect(settle(["b"], LEASE_MS)).toEqual([1800]);
  expect(leases.reports(LEASE_MS).has("d0")).toBe(false);
});

test.each([
  ["Unreachable", 0, false, "retrying", 1000],
  ["Unreachable", 5000, false, "retrying", 300_000],
  ["AuthenticationFailed", 0, false, "retrying", 3_600_000],
  ["DeviceRejected", 0, false, "unsupported", 3_600_000],
  ["DeviceRejected", 0, true, "retrying", 1000],
] as const)("%s after %i failures, subscribed before: %s", (code, failures, wasSubscribed, state, delayMs) => {
  expect(retryAfter(new ProviderError({ code, message: "" }), { failures, wasSubscribed })).toEqual({ state, delayMs });
});

test.each([
  ["netconf-config-change", "", true],
  ["netconf-config-change", "<n:datastore>\n running\n</n:datastore>", true],
  ["netconf-config-change", "<n:datastore>startup</n:datastore>", false],
  ["netconf-confirmed-commit", "<n:confirm-event>timeout</n:confirm-event>", true],
  ["netconf-confirmed-commit", "<n:confirm-event>extend</n:confirm-event>", false],
  // Each check opens a session; reacting to that would never end.
  ["netconf-session-start", "", false],
])("%s with %j triggers a check: %s", (name, content, triggers) => {
  const event = `<n:${name} xmlns:n="urn:ietf:params:xml:ns:yang:ietf-netconf-notifications">${content}</n:${name}>`;
  const parsed = parseXml(`<notification>${event}</notification>`);
  expect(parsed.kind === "ok" ? configChange(parsed.value) !== undefined : parsed).toBe(triggers);
});

test("of the notifications before a subscription is confirmed, only its end is kept", async () => {
  const source = new EventEmitter();
  const request = () => {
    for (const name of ["netconf-config-change", "notificationComplete"])
      source.emit("message", parseXml(`<notification><${name}/></notification>`).value);
  };
  const capabilities = { uris: ["urn:ietf:params:netconf:capability:notification:1.0"] };
  const events = watchConfig({ target: "r1", capabilities, request, ended: new Promise(() => undefined) }, source);
  expect((await events.next()).value).toEqual({ kind: "subscribed" });
  await expect(events.next()).rejects.toThrow("r1 ended the subscription");
});
