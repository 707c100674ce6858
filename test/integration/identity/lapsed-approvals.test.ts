/** An approval counts while its approver could give it. */
import { expect, test } from "vitest";
import { lapsedApprovals } from "../../../server/delivery/plans/decisions/approver-standing.ts";
import { planRecord } from "../../support/graph-bodies.ts";
import { PlanIndex } from "../../../graph/plans/plan-index.ts";

const ANN = { kind: "approval", approver: "ann", groups: ["core"], credential: { kind: "token", id: "t-1" } };
const BOB = { kind: "approval", approver: "bob", groups: ["edge"] };
const user = (name: string, role = "approver") => ({ name, roles: [role] });
const UNDO = { procedure: "p-0", round: 0, index: 2 };

async function lapsed({
  needs = { groups: { core: 1 } },
  given = [ANN],
  groups = { core: ["ann"], edge: ["bob"] },
  users = [user("ann"), user("bob"), user("eve")],
  tokens = [],
  step = undefined,
}) {
  const planIndex = async () => new PlanIndex();
  const store = {
    approvals: async () => given,
    planIndex,
    plan: async () => undefined,
    users: { table: { users, tokens } },
  };
  const context = { store, access: { hasUsers: () => users.length > 0 }, approvalPolicy: { groups, rules: [] } };
  const approval = { approvals: 1, author: "may-not-approve", ...needs };
  const plan = planRecord("p-1", { author: "eve", direction: "enforce", approval, step });
  return (await lapsedApprovals(context, { plan, state: "held" })).map(({ message }) => message);
}

const LEFT = "ann is no longer in group core";
const TWO_GROUPS = { needs: { approvals: 2, groups: { core: 1, edge: 1 } }, given: [ANN, BOB] };
const EVE = { kind: "approval", approver: "eve", groups: ["core"], teamsOnly: true };

test.each([
  ["nothing has changed", {}, []],
  ["the approver has left the group", { groups: { core: ["bob"] } }, [LEFT]],
  ["the same without users", { groups: { core: ["bob"] }, users: [] }, [LEFT]],
  ["the group is gone", { groups: {} }, [LEFT]],
  ["the approver has left the team", { needs: { teams: { core: 1 } }, groups: { core: ["bob"] } }, [LEFT]],
  ["the plan needs no group", { needs: {}, groups: {} }, []],
  ["two approvers have swapped groups", { ...TWO_GROUPS, groups: { core: ["bob"], edge: ["ann"] } }, []],
  ["one of two has left", { ...TWO_GROUPS, groups: { edge: ["ann", "bob"] } }, [LEFT]],
  ["a second approval was never given", { ...TWO_GROUPS, given: [ANN] }, []],
  ["the user was removed", { users: [user("bob")] }, ["there is no user ann"]],
  ["the role is gone", { users: [user("ann", "operator")] }, ["ann needs the role approver"]],
  [
    "the token was revoked",
    { tokens: [{ id: "t-1", revoked: true }] },
    ["the token with which ann approved was revoked"],
  ],
  [
    "the author's team now has another member",
    { needs: { teams: { core: 1 } }, given: [EVE, BOB], groups: { core: ["eve", "ann"] } },
    ["eve is the author of plan p-1; another person must approve it"],
  ],
  ["an undo is due", { groups: {}, step: { ...UNDO, undoUntil: Infinity } }, []],
  ["the time for an undo is over", { groups: {}, step: { ...UNDO, undoUntil: 1 } }, [LEFT]],
])("%s", async (_, facts, messages) => {
  expect(await lapsed(facts)).toEqual(messages);
});
