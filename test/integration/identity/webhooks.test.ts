import { expect, onTestFinished, test } from "vitest";
import { type RunningWebhooks, startWebhooks } from "../../../server/integrations/webhooks/start-webhooks.ts";
import { createLogger } from "../../../runtime/logging.ts";
import { openTestApi } from "../../support/api-server.ts";
import { eventually } from "../../support/eventually.ts";
import { planRecord } from "../../support/graph-bodies.ts";
import { startReceiver } from "../../support/identity/webhook-receiver.ts";
import { Tasks } from "../../../server/base/tasks.ts";

async function openLab() {
  const webhooks: unknown[] = [];
  const api = await openTestApi({ webhooks } as never);
  const { store } = api;
  const receiver = await startReceiver();
  onTestFinished(receiver.stop);
  const logger = createLogger({ name: "webhooks", write: () => undefined });
  const start = async (settings = {}) => {
    const running = await startWebhooks([{ ...receiver.settings, ...settings }], {
      store,
      tasks: new Tasks(logger),
      publicUrl: "https://tenure.example",
    });
    onTestFinished(running.close);
    webhooks.splice(0, 1, ...running.queues);
    return running;
  };
  const waiting = (plan: string) => store.putPlan({ plan: planRecord(plan), state: "waiting" });
  return { api, store, receiver, start, waiting };
}

test("events are retried under one id and arrive in order, also across a restart", async () => {
  const { api, store, receiver, start, waiting } = await openLab();
  await waiting("p-before-the-webhook");
  const first = await start();
  await waiting("p1");
  await receiver.accepted(1);
  receiver.answer.status = 307;
  await waiting("p2");
  await eventually("a retry", () => receiver.requests[2]);
  const listed = (await api.cli("webhook", "list")).out;
  expect(listed).toMatch(/ 1 +HTTP 307/);
  expect(listed).not.toContain("private-path");
  await first.close();

  await store.recordPlanState({ plan: "p2", state: "expired" } as never);
  receiver.answer.status = 204;
  await start();
  expect(await receiver.accepted(3)).toMatchObject([
    { type: "plan.waiting", data: { plan: "p1", url: "https://tenure.example/console/plans/p1" } },
    { type: "plan.waiting", data: { plan: "p2" } },
    { type: "plan.failed", data: { plan: "p2", state: "expired" } },
  ]);
  expect(new Set(receiver.requests.map(({ id }) => id)).size).toBe(3);
});

test("drift is reported when it begins, not at each check, and other events can be filtered out", async () => {
  const { store, receiver, start, waiting } = await openLab();
  await start({ events: ["device.drift"] });
  await waiting("p1");
  for (const [index, check] of ["r1 false", "r1 false", "r1 true", "r1 false", "r2 false"].entries()) {
    const [id, status] = check.split(" ");
    await store.recordCondition({
      subject: { kind: "device", id },
      type: "InSync",
      status,
      reason: "Drift",
      message: `check ${index}`,
    } as never);
  }
  expect((await receiver.accepted(3)).map(({ data }) => data.device)).toEqual(["r1", "r1", "r2"]);
});

test("an event that the receiver cannot process is dropped and audited; a test event reports the answer", async () => {
  const { api, store, receiver, start, waiting } = await openLab();
  await expect(start({ secret: "env:UNSET_WEBHOOK_SECRET" })).rejects.toThrow("not set");
  await start();
  expect((await api.cli("webhook", "test", "chat")).code).toBe(0);
  receiver.answer.status = 422;
  expect((await api.cli("webhook", "test", "chat")).err).toContain("HTTP 422");
  await waiting("p1");
  const dropped = await eventually("the entry", async () =>
    (await store.audit.after(0)).find(({ action }) => action === "webhook.deliver"),
  );
  expect(dropped).toMatchObject({ result: "failed", subject: "chat", detail: expect.stringContaining("p1") });
});

test("410 disables a webhook, also across a restart, until it is resumed or gets another URL", async () => {
  const { api, store, receiver, start, waiting } = await openLab();
  const disabled = ({ queues }: RunningWebhooks) =>
    eventually("the webhook to be disabled", async () => (await queues[0]?.view())?.disabledSince);
  const first = await start();
  receiver.answer.status = 410;
  await waiting("p1");
  await disabled(first);
  await first.close();

  await waiting("p2");
  const second = await start();
  await second.queues[0]?.deliverPending();
  expect(receiver.requests).toHaveLength(1);
  expect((await api.cli("webhook", "list")).out).toMatch(/ 2 +HTTP 410; disabled since .*tenure webhook resume chat/);
  receiver.answer.status = 204;
  expect((await api.cli("webhook", "resume", "chat")).code).toBe(0);
  expect((await receiver.accepted(2)).map(({ data }) => data.plan)).toEqual(["p1", "p2"]);
  expect((await store.audit.after(0)).filter(({ subject }) => subject === "chat")).toMatchObject([
    { action: "webhook.disable", result: "failed" },
    { action: "webhook.resume", result: "ok" },
  ]);

  receiver.answer.status = 410;
  await waiting("p3");
  await disabled(second);
  await second.close();
  receiver.answer.status = 204;
  await start({ url: `${receiver.settings.url}-2` });
  expect((await receiver.accepted(3)).at(-1)?.data.plan).toBe("p3");
});

test("Retry-After holds back the next attempt, for at most an hour", async () => {
  const { api, receiver, start, waiting } = await openLab();
  const [queue] = (await start()).queues;
  Object.assign(receiver.answer, { status: 429, headers: { "retry-after": "999999999" } });
  await waiting("p1");
  const retryAt = await eventually("the refusal", async () => (await queue?.view())?.retryAt);
  expect(Date.parse(retryAt)).toBeLessThanOrEqual(Date.now() + 3_600_000);
  receiver.answer.status = 204;
  await queue?.deliverPending();
  expect(receiver.requests).toHaveLength(1);
  expect((await api.cli("webhook", "list")).out).toContain(
    `HTTP 429; next attempt after ${retryAt.slice(0, 19).replace("T", " ")}Z`,
  );
  await api.cli("webhook", "resume", "chat");
  await receiver.accepted(1);
});
