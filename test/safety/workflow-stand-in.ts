/** Replaces the parts of `@temporalio/workflow` that need Temporal's sandbox. A setup file: it must load before the product. */
import { AsyncLocalStorage } from "node:async_hooks";
import { Module, createRequire } from "node:module";
import { msToNumber } from "@temporalio/common";
import type { ActivityOptions, Duration } from "@temporalio/workflow";
import type { Callable, Engine } from "./engine.ts";
import { resultOfFailedAttempt } from "../../contract/temporal/failed-attempt.ts";

export interface Run {
  readonly engine: Engine;
  readonly id: string;
  readonly parent: string | undefined;
  readonly handlers: Map<string, (...args: unknown[]) => unknown>;
  readonly conditions: Set<() => boolean>;
}

export class ContinueAsNew extends Error {
  readonly input: unknown;

  constructor(input: unknown) {
    super("continue as new");
    this.input = input;
  }
}

export const current = new AsyncLocalStorage<Run>();
export const never = <T>(): Promise<T> => new Promise(() => undefined);

function thisRun(): Run {
  return current.getStore()!;
}

function condition(holds: () => boolean, timeout?: Duration): Promise<boolean> {
  const run = thisRun();
  const waiting = new Promise<boolean>((resolve) => {
    const end = (isMet: boolean): boolean => {
      clearTimeout(timer);
      run.conditions.delete(test);
      resolve(isMet);
      return true;
    };
    const test = (): boolean => holds() && end(true);
    const timer = timeout === undefined ? undefined : setTimeout(end, msToNumber(timeout), false);
    run.conditions.add(test);
    test();
  });
  return run.engine.deliver(run, waiting);
}

interface ChildOptions {
  readonly workflowId: string;
  readonly args: readonly unknown[];
}

function executeChild({ name }: Callable, { workflowId, args }: ChildOptions): Promise<unknown> {
  const run = thisRun();
  return run.engine.deliver(run, run.engine.execute(name, workflowId, args[0], run.id));
}

/** Nothing is cancelled in these tests. */
class CancellationScope {
  readonly cancelRequested = never();
  static current = (): CancellationScope => new CancellationScope();
  static nonCancellable = <T>(work: () => T): T => work();
  static cancellable = <T>(work: () => T): T => work();
  readonly run = <T>(work: () => T): T => work();
  readonly cancel = (): void => undefined;
}

const standIn = {
  CancellationScope,
  condition,
  executeChild,
  allHandlersFinished: () => true,
  patched: () => true,
  getExternalWorkflowHandle: (id: string) => ({
    signal(name: string, ...args: unknown[]) {
      const run = thisRun();
      return run.engine.deliver(run, run.engine.send(id, name, ...args));
    },
  }),
  getCurrentDetails: () => "",
  setCurrentDetails: () => undefined,
  upsertSearchAttributes: () => undefined,
  uuid4: () => thisRun().engine.uniqueId(),
  sleep: (time: Duration) => condition(() => false, time),
  continueAsNew: (input: unknown) => Promise.reject(new ContinueAsNew(input)),
  setHandler: ({ name }: { name: string }, handler: () => unknown) => thisRun().handlers.set(name, handler),
  startChild(workflow: Callable, options: ChildOptions) {
    const result = executeChild(workflow, options);
    result.catch(() => undefined);
    return Promise.resolve({ result: () => result });
  },
  workflowInfo() {
    const { id, parent } = thisRun();
    return { workflowId: id, parent: parent && { workflowId: parent }, historyLength: 0, historySize: 0 };
  },
  proxyActivities(options: ActivityOptions) {
    const call = (name: string, args: unknown[]): Promise<unknown> => {
      const run = thisRun();
      return run.engine.deliver(run, run.engine.activity(name, args, options).catch(resultOfFailedAttempt));
    };
    return new Proxy(
      {},
      {
        get:
          (_target, name: string) =>
          (...args: unknown[]) =>
            call(name, args),
      },
    );
  },
};

const require = createRequire(import.meta.url);
const sdk = require("@temporalio/workflow") as object;
const filename = require.resolve("@temporalio/workflow");
// A new module, because Node keeps the first exports of a loaded one for `import`.
require.cache[filename] = Object.assign(new Module(filename), {
  filename,
  loaded: true,
  exports: { ...sdk, ...standIn },
});
