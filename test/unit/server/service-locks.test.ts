import { expect, test } from "vitest";
import { CHUNK_BYTES } from "../../../contract/list.ts";
import { lockSteps } from "../../../server/transactions/locks.ts";
import { namedServices } from "../../../server/transactions/service-locks.ts";

test.for([3, 400, 401, 20_000])("each of %i services is locked, with a small payload", async (count) => {
  const names = Array.from({ length: count }, (_, at) => `customer-${at}`);
  const body = { format: "tenure-revision/1", services: names.map((name) => ({ name })), basis: { services: [] } };
  const { services, moreKeys = [] } = namedServices(names, "d");
  const keys = ["definition/vpn", ...services.map((name) => `instance/${name}`), ...moreKeys];
  expect(JSON.stringify(keys).length).toBeLessThan(CHUNK_BYTES);

  const locked = [];
  const store = {
    documents: { getText: (digest) => Promise.resolve(JSON.stringify({ d: body }[digest])) },
    locks: { request: (request) => Promise.resolve({ kind: "granted", token: locked.push(request.keys) }) },
  };
  const steps = lockSteps({ store }, {});
  await steps.tryLocks({ request: "r", keys });
  await steps.acquireLocks({ request: "r", keys });
  const all = ["definition/vpn", ...names.map((name) => `instance/${name}`)];
  expect(locked).toEqual([all, all]);
});
