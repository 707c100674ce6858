import { describe, expect, test } from "vitest";
import { withoutPauses } from "../../../model/steps.ts";
import { affectedRoutes } from "../../../plan/filters/affected-routes.ts";
import { listRoutes } from "../../../plan/filters/list-routes.ts";
import {
  planLosses,
  planRouteWarnings,
  procedureLosses,
  procedureRouteWarnings,
} from "../../../plan/filters/route-warnings.ts";
import { MOST_LISTED, stateRow } from "../../../plan/state/tables.ts";

const [ISP, OTHER] = ["203.0.113.2", "203.0.113.6"];
const [A, B, C] = ["192.0.2.0/28", "192.0.2.16/28", "192.0.2.32/28"];
const OUT = { peer: ISP, family: "ipv4", direction: "out" };
const IN = { ...OUT, direction: "in" };
const ALLOW = "If the loss is intended, state it with --expect-loss:";

/** `fates` has the fates of each prefix that does not stay the same. */
function change(fates, sessions = [OUT]) {
  const all = Object.values(fates).flat();
  return {
    verdict: all.length === 0 ? "same" : "changed",
    sessions,
    denies: all.filter((fate) => fate === "denied"),
    mayOpen: all.includes("permitted"),
    fatesOfPrefix: (prefix) => new Set(fates[prefix] ?? ["same"]),
  };
}

/** All its peers have the same routes. An Error in place of a list or a table is a failed read. */
function router({ sent = [A, B], received = [], known = [A, B, C], size = 2, state = "established", ...more } = {}) {
  const { vrf, isInternal, bgp, prePolicy = [], kept = prePolicy.length } = more;
  const requests = [];
  const reply = async (request, value) => {
    requests.push(request);
    if (value instanceof Error) throw value;
    return value;
  };
  const rows = (table, fields) => [ISP, OTHER].map((name) => stateRow(table, { name, vrf, ...fields }));
  const tables = {
    bgp: bgp ?? rows("bgp", { value: state, isInternal }),
    "bgp-received": rows("bgp-received", { detail: "ipv4 unicast", value: size }),
    "bgp-sent": rows("bgp-sent", { detail: "ipv4 unicast", value: size }),
    routes: [stateRow("routes", { name: "ebgp", vrf, detail: "ipv4", value: more.tableSize ?? size })],
  };
  return {
    requests,
    tables: (name) => () => reply(name, tables[name]),
    prefixes: {
      sent: () => reply("list sent", sent),
      received: () => reply("list received", received),
      prePolicy: () => reply("list pre-policy", prePolicy),
      prePolicyCount: () => reply("count pre-policy", kept),
      ...(!more.isOnlyCounted && { routes: () => reply("list routes", []), bgpTable: () => reply("list BGP", known) }),
    },
    isLate: () => more.isLate === true,
    describe: ({ message }) => message,
  };
}

const affected = async (changed, reader = router()) =>
  withoutPauses(affectedRoutes(await listRoutes([changed], reader)));
const notes = async (...given) => (await affected(...given)).notes;

describe("the notes", () => {
  test.for([
    [["denied"], OUT, `${ISP} is sent ${A} today, and will lose it`],
    [["denied", "same"], OUT, `${ISP} is sent ${A} today, and may lose it`],
    [["denied", "unknown"], OUT, `${ISP} is sent ${A} today, and may lose it`],
    [["modified"], OUT, `${ISP} is sent ${A} today, and its attributes will change`],
    [["modified", "same"], OUT, `${ISP} is sent ${A} today, and its attributes may change`],
    [["unknown", "same"], OUT, `${ISP} is sent ${A} today, and the effect on it is unknown`],
    [["denied"], IN, `${A} is accepted from ${ISP} today, and will be rejected`],
    [["denied", "modified"], IN, `${A} is accepted from ${ISP} today, and may be rejected`],
  ])("name a route with the fates %j", async ([fates, session, text]) => {
    const reader = router({ received: [A, B], known: [A, B] });
    expect(await notes(change({ [A]: fates }, [session]), reader)).toEqual([text]);
  });

  test("name the routes of the BGP table that are not sent yet", async () => {
    expect(await notes(change({ [A]: ["permitted", "same"], [C]: ["permitted"] }))).toEqual([
      `${ISP} is sent 2 prefixes today, and will be sent up to 1 more: ${C}`,
    ]);
  });

  test("name a default route and the sources of a leak first", async () => {
    const known = [B, C, "0.0.0.0/0"];
    const leak = change(Object.fromEntries(known.map((prefix) => [prefix, ["permitted"]])));
    expect(await notes(leak, router({ sent: [A], received: [C], known }))).toEqual([
      `${ISP} is sent 1 prefix today, and will be sent up to 3 more: 0.0.0.0/0, 1 learned from ${ISP}, ${B}`,
    ]);
  });

  test.for([
    [["permitted"], [`${C} is rejected from ${ISP} today, and will be accepted`]],
    [["permitted", "same"], [`${C} is rejected from ${ISP} today, and may be accepted`]],
    [["unknown"], [`${C} is rejected from ${ISP} today, and may be accepted`]],
    [["same"], []],
  ])("name a rejected route with the fates %j", async ([fates, texts]) => {
    const opening = change({ "10.0.0.0/8": ["permitted"], [C]: fates }, [IN]);
    expect(await notes(opening, router({ received: [A], prePolicy: [A, C] }))).toEqual(texts);
  });

  test("are not certain of a default route, which may be originated", async () => {
    const [text] = await notes(change({ "0.0.0.0/0": ["denied"] }), router({ sent: ["0.0.0.0/0"] }));
    expect(text).toContain("may lose it");
  });

  test("join equal peers, and count many prefixes", async () => {
    const sent = Array.from({ length: 7 }, (_, at) => `10.${at}.0.0/16`);
    const fates = Object.fromEntries(sent.map((prefix) => [prefix, ["denied"]]));
    expect(await notes(change(fates, [OUT, { ...OUT, peer: OTHER }]), router({ sent }))).toEqual([
      `${ISP}, ${OTHER} are sent ${sent.slice(0, 5).join(", ")} and 2 more today, and will lose them`,
    ]);
  });

  test("leave out a session that is down", async () => {
    expect(await notes(change({ [A]: ["denied"] }), router({ state: "idle" }))).toEqual([]);
  });
});

describe("the listing", () => {
  test.for([
    ["a refused list", { sent: new Error("refused") }, "refused"],
    ["refused sessions", { bgp: new Error("refused") }, "refused"],
    ["hidden sessions", { bgp: [] }, "the device reports no such session"],
    ["a full table", { size: MOST_LISTED + 1 }, "they exceed the limits of a listing"],
    ["a slow device", { isLate: true }, "the earlier lists took too long"],
  ])("takes %s for unknown", async ([, fields, problem]) => {
    expect(await notes(change({ [A]: ["denied"] }), router(fields))).toEqual([
      `could not list the ipv4 routes that are sent to ${ISP}, so any of them may be affected (${problem})`,
    ]);
  });

  test("takes another address family for unknown", async () => {
    const [text] = await notes(change({ [A]: ["denied"] }, [{ ...OUT, family: "l2vpn evpn" }]));
    expect(text).toMatch(/^could not list the l2vpn evpn routes/u);
  });

  test("never lists a full routing table, and still names the sent routes", async () => {
    const reader = router({ tableSize: 950_000 });
    expect(await notes(change({ [A]: ["denied"], [C]: ["permitted"] }), reader)).toEqual([
      `${ISP} is sent ${A} today, and will lose it`,
      expect.stringContaining(`could not list the ipv4 routes that may now be sent to ${ISP}`),
    ]);
    expect(reader.requests).not.toContain("list BGP");
  });

  test.for([
    ["keeps no rejected routes", 0, []],
    ["rejects none", 1, []],
    ["keeps a full table", 950_000, ["they exceed the limits of a listing"]],
    ["refuses the count", new Error("refused"), ["refused"]],
  ])("does not ask for the rejected routes of a device that %s", async ([, kept, problems]) => {
    const reader = router({ received: [A], kept });
    const unlisted = `could not list the ipv4 routes that may now be accepted from ${ISP}, so any of them may be affected`;
    expect(await notes(change({ [C]: ["permitted"] }, [IN]), reader)).toEqual(
      problems.map((problem) => `${unlisted} (${problem})`),
    );
    expect(reader.requests).not.toContain("list pre-policy");
  });

  test("is quiet about a routing table that the platform cannot list", async () => {
    const reader = router({ isOnlyCounted: true });
    expect(await notes(change({ [C]: ["permitted"] }), reader)).toEqual([]);
    expect(reader.requests).not.toContain("routes");
  });

  test.for([
    ["no effect", change({}), []],
    ["an inbound change", change({ [A]: ["denied"] }, [IN]), ["bgp", "bgp-received", "list received"]],
    ["other attributes", change({ [A]: ["modified"] }), ["bgp", "bgp-received", "bgp-sent", "list sent"]],
  ])("asks only what %s needs", async ([, changed, requests]) => {
    const reader = router();
    await listRoutes([changed], reader);
    expect(reader.requests).toEqual(requests);
  });
});

describe("the warning about a state check", () => {
  async function warning({
    except = [],
    onLoss = "undo",
    fates = ["denied"],
    session = OUT,
    deleted,
    expectLoss,
    ...fields
  }) {
    const routes = await affected(change({ [A]: fates }, [{ ...session, vrf: fields.vrf }]), router(fields));
    return planRouteWarnings([
      { name: "e1", routes, expectLoss, state: { onLoss, except }, deletedPrefixes: deleted },
    ])[1];
  }

  test.for([
    [{}, `will fail. ${ALLOW} ${A}`],
    [{ vrf: "red", except: [`${A}@default`] }, `will fail. ${ALLOW} ${A}@red`],
    [{ fates: ["denied", "same"] }, `may fail. ${ALLOW} ${A}`],
    [{ isOnlyCounted: true }, `will fail. ${ALLOW} ${A}`],
    [{ session: IN, received: [A] }, `may fail. ${ALLOW} ${A}`],
  ])("names the exception with %j", async ([fields, text]) => {
    expect(await warning(fields)).toBe(`e1: the state check ${text}`);
  });

  test.for([
    { except: [A] },
    { except: ["192.0.2.*/28"] },
    { except: ["bgp-sent"] },
    { except: [ISP] },
    { deleted: [A] },
    { expectLoss: [A] },
    { expectLoss: [ISP] },
    { expectLoss: [ISP], session: IN, received: [A] },
    { onLoss: "report" },
    { isInternal: true },
    { received: [A] },
    { fates: ["modified"] },
  ])("is absent with %j", async (fields) => {
    expect(await warning(fields)).toBeUndefined();
  });
});

test("only a certain loss refuses a plan, with the statement that allows it", async () => {
  const losses = async (fates) =>
    planLosses([{ name: "e1", routes: await affected(change({ [A]: fates })), state: { onLoss: "undo" } }]);
  expect(await losses(["denied"])).toEqual([{ problem: `e1 would stop advertising ${A} to ${ISP}`, statements: [A] }]);
  expect(await losses(["denied", "same"])).toEqual([]);
});

test("equal warnings of many devices are stated once, and different ones are cut", () => {
  const devices = (textOf) =>
    Array.from({ length: 30 }, (_, at) => ({ name: `e${at + 1}`, routes: { notes: [textOf(at)], losses: [] } }));
  expect(planRouteWarnings(devices(() => "a note"))).toEqual([expect.stringMatching(/^e1.*30: a note$/u)]);
  expect(planRouteWarnings(devices(String)).slice(19)).toEqual(["e20: 19", "10 more warnings about today's routes"]);
});

describe("a procedure", () => {
  const [CHANGE, CHECK] = [{ kind: "change", label: "filter" }, { kind: "check" }];
  const revert = (reverts) => ({ ...CHANGE, reverts });

  /** The steps at the indices `losing` withdraw a prefix. */
  async function warnings(steps, ...losing) {
    const routes = await affected(change({ [A]: ["denied"] }));
    const changes = new Map(losing.map((index) => [index, [{ name: "e1", routes }]]));
    return procedureRouteWarnings([{ steps, changes }]);
  }

  test("names the step, and the first check that will fail", async () => {
    expect(await warnings([CHECK, CHANGE, { ...CHECK, except: [A] }, CHECK, CHECK], 1)).toEqual([
      `e1: in step 2 (filter), ${ISP} is sent ${A} today, and will lose it`,
      `e1: the state check in step 4 will fail. ${ALLOW} ${A}`,
    ]);
  });

  test("is refused for a loss that fails a later check, unless its step states it", async () => {
    const routes = await affected(change({ [A]: ["denied"] }));
    const losses = (expectLoss) =>
      procedureLosses([{ steps: [CHANGE, CHECK], changes: new Map([[0, [{ name: "e1", routes, expectLoss }]]]) }]);
    expect(losses()).toMatchObject([{ problem: expect.stringContaining("would stop advertising"), statements: [A] }]);
    expect(losses([A])).toEqual([]);
  });

  test("does not warn of a drain that no check compares", async () => {
    expect(await warnings([CHANGE, CHANGE, CHECK, revert(0), CHECK], 0)).toEqual([]);
  });
});
