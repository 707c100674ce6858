import { Registry } from "prom-client";
import { expect, onTestFinished, test, vi } from "vitest";
import { createLogger } from "../../../runtime/logging.ts";
import { Tasks } from "../../../server/base/tasks.ts";

function openTasks(mayChange?: () => boolean) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const log: string[] = [];
  const metrics = new Registry();
  const logger = createLogger({ name: "test", level: "warn", write: (line) => log.push(line) });
  return { log, metrics, tasks: new Tasks(logger, metrics, mayChange) };
}

const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

test("a burst of wakes gives one run, a steady stream cannot postpone it, and one during a run repeats it", async () => {
  const run = vi.fn(() => pause(500));
  const task = openTasks().tasks.start("source-sync", run);
  for (let time = 0; time < 60; time += 5) {
    expect(run).not.toHaveBeenCalled();
    task.wake(10);
    await vi.advanceTimersByTimeAsync(5);
  }
  task.wake(10);
  await vi.advanceTimersByTimeAsync(400);
  expect(run).toHaveBeenCalledTimes(1);
  await vi.runAllTimersAsync();
  expect(run).toHaveBeenCalledTimes(2);
});

test("failures back off up to the limit, are logged and counted, and a success resets the pause", async () => {
  const { tasks, log, metrics } = openTasks();
  const seconds: number[] = [];
  tasks.start("drift-checks", () =>
    seconds.push(performance.now() / 1000) === 5 ? Promise.resolve() : Promise.reject(new Error("no reply")),
  );
  await vi.advanceTimersByTimeAsync(28_000);
  expect(seconds).toEqual([0, 2, 6, 14, 24, 25, 27]);
  expect(log[0]).toContain("cannot start drift checks");
  expect(await metrics.metrics()).toContain('tenure_task_runs_total{task="drift-checks",outcome="failed"} 6');
});

test("a failing item backs off alone", async () => {
  const [bad, good] = [vi.fn(() => Promise.reject(new Error("HTTP 500"))), vi.fn(() => Promise.resolve())];
  openTasks().tasks.start("ci-reports", async ({ attempt }) => {
    await attempt("bad", bad);
    await attempt("good", good);
  });
  await vi.advanceTimersByTimeAsync(6100);
  expect([bad.mock.calls.length, good.mock.calls.length]).toEqual([3, 25]);
});

test("stopping aborts the run and waits for it, logs no failure and leaves no timer", async () => {
  const { tasks, log } = openTasks();
  const events: string[] = [];
  const task = tasks.start("webhook", async ({ signal }) => {
    await pause(100);
    events.push(`aborted: ${signal.aborted}`);
    signal.throwIfAborted();
  });
  await vi.advanceTimersByTimeAsync(50);
  void task.stop().then(() => events.push("stopped"));
  task.wake(0);
  await vi.runAllTimersAsync();
  expect([events, log]).toEqual([["aborted: true", "stopped"], []]);
});

test("a task that makes plans waits while changes are refused, and loses no run", async () => {
  let mayChange = false;
  const { tasks } = openTasks(() => mayChange);
  const [sync, deliver] = [vi.fn(() => Promise.resolve()), vi.fn(() => Promise.resolve())];
  const started = [tasks.start("source-sync", sync), tasks.start("webhook", deliver)];
  await vi.advanceTimersByTimeAsync(100);
  expect([sync.mock.calls.length, deliver.mock.calls.length]).toEqual([0, 1]);
  mayChange = true;
  await vi.waitUntil(() => sync.mock.calls.length === 1, 30_000);
  await Promise.all(started.map((task) => task.stop()));
});
