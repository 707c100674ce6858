/**
 * An activity is delivered at least once: an attempt whose answer was lost comes again, perhaps while the first still
 * runs, perhaps in another process. Every activity that writes is then one record and one answer, by its business ids.
 */
import { MockActivityEnvironment } from "@temporalio/testing";
import { expect, onTestFinished, test } from "vitest";
import { createGraphActivities } from "../../../activities/control/graph-activities.ts";
import type { GraphActivities } from "../../../contract/activities.ts";
import type { CompiledProposal, StoredPlan } from "../../../contract/activities/plan.ts";
import type { ObservationDocument } from "../../../contract/documents.ts";
import type { ModuleSetDocument } from "../../../contract/module-documents.ts";
import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";
import { type GraphStore, openStore } from "../../support/postgres/either-store.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { PLAN_DOCUMENTS, deviceRecord, importBody, planRecord, testFolder } from "../../support/graph-bodies.ts";
import { journalRecords } from "../../support/journal-records.ts";
import { transactionRecord } from "../../support/transaction-record.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";

const MODULE = `module test-net {
  yang-version 1.1;
  namespace "urn:test:net";
  prefix tn;
  container interfaces {
    list interface {
      key "name";
      leaf name { type string; }
      leaf mtu { type uint16; }
    }
  }
}`;

interface Redelivered {
  readonly prepare: (store: GraphStore) => Promise<unknown>;
  /** The request, made of documents that stand in the store; the same each time. */
  readonly run: (activities: GraphActivities, store: GraphStore) => Promise<unknown>;
  /** How many records one delivery makes. */
  readonly records: number;
}

const DECOMMISSION = { kind: "decommission", devices: ["d1"] } as const;

const addDevice = (store: GraphStore) => store.putDevice({ device: deviceRecord("d1"), actor: "t", key: "add d1" });

/** An approval reads the header for its requested window. */
const HEADER = canonicalJson({
  format: "tenure-plan/1",
  direction: "change",
  policy: "all-or-nothing",
  scope: { kind: "proposal" },
  allowUnrelated: false,
  includeDrift: false,
  approval: { policy: "default", approvals: 1, author: "may-approve" },
  sections: {},
});

async function waitingPlan(store: GraphStore): Promise<void> {
  await addDevice(store);
  await store.documents.putAll(PLAN_DOCUMENTS);
  await store.putPlan({ plan: planRecord("p1"), state: "waiting" });
}

async function startedPlan(store: GraphStore): Promise<void> {
  await waitingPlan(store);
  await approve(store);
}

async function approve(store: GraphStore): Promise<void> {
  await store.recordApproval({
    plan: "p1",
    digest: planRecord("p1").digest,
    approver: "anna",
    comment: undefined,
    expires: undefined,
    hold: "start",
    key: "approve/p1",
  });
}

async function applyingPlan(store: GraphStore): Promise<void> {
  await addDevice(store);
  await store.documents.putAll(PLAN_DOCUMENTS);
  const sections = [{ device: "d1", section: await store.documents.put("{}"), operations: 1 }];
  const contents = await store.documents.put(
    canonicalJson({ format: "tenure-plan-contents/1", sections, unreachable: [], options: {} }),
  );
  await store.putPlan({ plan: planRecord("p1", { contents }), state: "waiting" });
  await approve(store);
}

async function abortedTransaction(store: GraphStore): Promise<void> {
  await startedPlan(store);
  await store.transactions.open({ ...transactionRecord({ state: "sent", commits: 1 }), decision: "abort" });
}

async function observation(store: GraphStore): Promise<string> {
  const moduleSet: ModuleSetDocument = {
    format: "tenure-module-set/1",
    modules: [{ name: "test-net", role: "implement", features: [], text: await store.documents.put(MODULE) }],
  };
  const content = '{"test-net:interfaces":{"interface":[{"name":"eth0","mtu":1500}]}}';
  const document: ObservationDocument = {
    format: "tenure-observation/1",
    device: "d1",
    moduleSet: await store.documents.put(canonicalJson(moduleSet)),
    profile: "netconf-generic",
    datastore: "running",
    defaultsMode: "explicit",
    basicMode: "explicit",
    content: await store.documents.put(content),
  };
  return store.documents.put(canonicalJson(document));
}

const ACTIVITIES: Partial<Record<keyof GraphActivities, Redelivered>> = {
  recordDevice: {
    prepare: () => Promise.resolve(),
    run: (activities) => {
      const { state: _state, chosenProfile: _chosen, providerConfig: _config, ...rest } = deviceRecord("d1");
      const { givenModules: _modules, tls: _tls, ...device } = rest;
      const request = {
        submission: "s1",
        modules: undefined,
        device,
        actor: "t",
        named: undefined,
        profile: "netconf-generic",
      };
      return activities.recordDevice(request);
    },
    records: 1,
  },
  importObservation: {
    prepare: addDevice,
    run: async (activities, store) =>
      activities.importObservation({
        submission: "s1",
        device: "d1",
        observation: await observation(store),
        actor: "t",
        mode: "record",
        empty: "refuse",
      }),
    // The revision, and the conditions `InSync`, `Imported` and `Seen`.
    records: 4,
  },
  storePlan: {
    prepare: addDevice,
    run: async (activities, store) =>
      activities.storePlan({
        plan: "p1",
        actor: "t",
        direction: "change",
        options: { policy: "all-or-nothing", includeDrift: "leave", unrelated: "refuse" },
        proposal: undefined,
        body: undefined,
        paths: [],
        sections: [
          {
            device: "d1",
            section: await store.documents.put(
              '{"format":"tenure-plan-section/1","findings":[],"impact":{},"operations":[]}',
            ),
            operations: 1,
          },
        ],
        unreachable: [],
      }),
    records: 1,
  },
  storeHostPlan: {
    prepare: () => Promise.resolve(),
    run: hostPlan,
    records: 1,
  },
  exportHostGoal: {
    prepare: async (store) => {
      const { digest } = (await attempt(store, hostPlan, 1)) as StoredPlan;
      const words = { comment: undefined, expires: undefined, hold: "start", key: "approve/p1" } as const;
      await store.recordApproval({ plan: "p1", digest, approver: "anna", ...words });
    },
    run: (activities) => activities.exportHostGoal({ plan: "p1" }),
    records: 1,
  },
  decommissionDevices: {
    prepare: async (store) => {
      await addDevice(store);
      const { proposal, body } = (await attempt(
        store,
        (activities) => activities.compileProposal({ submissionId: "s1", submission: DECOMMISSION, actor: "t" }),
        1,
      )) as CompiledProposal;
      const options = { policy: "all-or-nothing", includeDrift: "leave", unrelated: "refuse" } as const;
      const request = { plan: "p1", actor: "t", direction: "change", options, proposal, body } as const;
      const { digest } = (await attempt(
        store,
        (activities) =>
          activities.storePlan({ ...request, paths: [], sections: [], unreachable: [], submission: DECOMMISSION }),
        1,
      )) as StoredPlan;
      const words = { comment: undefined, expires: undefined, hold: "start", key: "approve/p1" } as const;
      await store.recordApproval({ plan: "p1", digest, approver: "anna", ...words });
    },
    run: (activities) => activities.decommissionDevices({ plan: "p1" }),
    // The revision and the device.
    records: 2,
  },
  journalApproval: {
    prepare: async (store) => {
      await store.documents.putAll([...PLAN_DOCUMENTS, HEADER]);
      await store.putPlan({ plan: planRecord("p1", { digest: digestOf(HEADER) }), state: "waiting" });
    },
    run: (activities) => {
      const digest = digestOf(HEADER);
      return activities.journalApproval({
        plan: "p1",
        approve: { digest, approver: "anna", comment: undefined, hold: "start" },
      });
    },
    records: 1,
  },
  journalRefusal: {
    prepare: waitingPlan,
    run: (activities) =>
      activities.journalRefusal({ plan: "p1", actor: "bob", what: "approve", code: "author", message: "not you" }),
    records: 1,
  },
  recordPlanState: {
    prepare: startedPlan,
    run: (activities) =>
      activities.recordPlanState({
        plan: "p1",
        state: "applied",
        decision: undefined,
        revision: undefined,
        outcomes: [{ device: "d1", kind: "unknown", message: "lost", observation: undefined, differences: [] }],
        reason: undefined,
      }),
    // The outcome, the condition `InSync`, the state.
    records: 3,
  },
  reopenPlan: {
    prepare: async (store) => {
      await applyingPlan(store);
      await store.recordPlanState({
        plan: "p1",
        state: "aborted",
        actor: undefined,
        comment: undefined,
        reason: undefined,
        revision: undefined,
      });
    },
    run: (activities) => activities.reopenPlan({ plan: "p1", retry: "retry-1", actor: "t", devices: ["d1"] }),
    records: 1,
  },
  concludeRollout: {
    prepare: applyingPlan,
    run: (activities) => activities.concludeRollout({ plan: "p1", reason: "too many failures" }),
    // The outcome of the skipped device.
    records: 1,
  },
  commitDecision: {
    prepare: abortedTransaction,
    run: (activities) => activities.commitDecision({ transaction: "p1" }),
    records: 1,
  },
  releaseDevices: {
    prepare: abortedTransaction,
    run: (activities) => activities.releaseDevices({ transaction: "p1", devices: ["d1"], abort: undefined }),
    // The outcome, and the conditions `Quarantined` and `InSync`.
    records: 3,
  },
  concludeTransaction: {
    prepare: abortedTransaction,
    run: (activities) => activities.concludeTransaction({ transaction: "p1", abort: undefined }),
    records: 3,
  },
  recordSaving: {
    prepare: addDevice,
    run: (activities) =>
      activities.recordSaving({ device: "d1", result: { kind: "failed", message: "flash is full" } }),
    records: 1,
  },
  commitRevision: {
    prepare: addDevice,
    run: async (activities, store) =>
      activities.commitRevision({
        body: await store.documents.put(canonicalJson(importBody("d1", { eth0: "1500" }))),
        key: "change/p1",
        actor: "t",
        cause: { kind: "change", plan: "p1" },
      }),
    records: 1,
  },
  recordFailedImport: {
    prepare: addDevice,
    run: (activities) => activities.recordFailedImport({ device: "d1", message: "refused" }),
    records: 1,
  },
  recordReach: {
    prepare: addDevice,
    run: (activities) =>
      activities.recordReach({ device: "d1", failure: { code: "Unreachable", message: "no answer" } }),
    records: 1,
  },
  recordSyncState: {
    prepare: addDevice,
    run: (activities) => activities.recordSyncState({ device: "d1", inSync: "no", revision: 0 }),
    records: 1,
  },
};

async function hostPlan(activities: GraphActivities, store: GraphStore): Promise<unknown> {
  const goal = await store.documents.put('{"domains":{}}');
  return activities.storeHostPlan({ plan: "p1", actor: "t", host: "studio", goal });
}

/** One attempt, as a worker of its own would make it. */
function attempt(store: GraphStore, run: Redelivered["run"], number: number): Promise<unknown> {
  const activities = createGraphActivities(
    serverContext({
      store,
      registry: createRegistry(),
      approval: { author: "may-approve" },
    }),
  );
  return new MockActivityEnvironment({ attempt: number, activityId: "7" }).run(() => run(activities, store));
}

test.each(Object.entries(ACTIVITIES))(
  "%s, by three attempts of two processes",
  async (_name, { prepare, run, records }) => {
    const dataFolder = testFolder();
    const first = await openStore({ dataFolder });
    await prepare(first);
    const before = journalRecords(dataFolder).length;
    const answers = await Promise.all([attempt(first, run, 1), attempt(first, run, 2)]);
    await first.close();
    const second = await openStore({ dataFolder });
    onTestFinished(() => second.close());
    answers.push(await attempt(second, run, 3));
    expect(answers).toEqual([answers[0], answers[0], answers[0]]);
    const written = journalRecords(dataFolder).slice(before);
    expect(written.map((record) => record.kind)).toHaveLength(records);
    expect(written.filter((record) => record.kind === "revision").length).toBeLessThanOrEqual(1);
    expect(await second.check()).toEqual([]);
  },
);

test("no activity that writes is left out", () => {
  const readsOnly = [
    "deviceReference",
    "planTarget",
    "checkBase",
    "deviceToSave",
    "requireUnpaused",
    "readPage",
    "attemptDevices",
    "planOpening",
    "waitingPlan",
    "roundPreviews",
    "refuseUndrained",
    "devicesWithLosses",
  ];
  const documentsOnly = [
    "compileProposal",
    "compileAccept",
    "appendPage",
    "groupPlanned",
    "scheduleRollout",
    "devicesToCompareAgain",
    "batchOpening",
    "discoverNext",
    "computePull",
  ];
  // In the transaction journal, whose events have tests of their own.
  const locksOnly = ["beginTransaction", "refreshDevices", "awaitRecovery", "forgetFinished", "compareWitnesses"];
  // They need the outcomes of a transaction; test/pipeline/state.test.ts has those.
  const amendsOutcomes = ["compareAgain", "compareUndone"];
  // They need previews; test/pipeline/procedure-stops.test.ts repeats each of them.
  const ofProcedures = ["storeProcedure", "openProcedure", "advanceProcedure", "approveStep"];
  const activities = createGraphActivities(
    serverContext({
      // Never asked.
      store: Object.create(null) as GraphStore,
      registry: createRegistry(),
      approval: { author: "may-approve" },
    }),
  );
  expect(Object.keys(activities).sort()).toEqual(
    [
      ...Object.keys(ACTIVITIES),
      ...readsOnly,
      ...documentsOnly,
      ...locksOnly,
      ...amendsOutcomes,
      ...ofProcedures,
    ].sort(),
  );
});
