/** IOS-XE 17.9 has a flat and a nested form of each prefix list. */
import { fileURLToPath } from "node:url";
import { beforeEach, expect, test } from "vitest";
import { ResourceLab, resource } from "../../support/resources/lab.ts";
import { RESOURCE_MODULES, compileSet } from "../../support/resources/module-set.ts";

const paths = [fileURLToPath(new URL("../../support/resources/modules/iosxe-prefix-lists", import.meta.url))];
const FORMS = ["prefix-lists/prefixes[name='own']", "prefix-list/prefixes[name='own']/seq"];
const entry = (sequence: number): object => ({ sequence, action: "permit", prefix: `10.${sequence}.0.0/16` });
const list = (...numbers: number[]): object =>
  resource("PrefixList", "own", { name: "own", entries: numbers.map(entry) }, { exclusive: true });

let lab: ResourceLab;
const prefixes = (): string | undefined =>
  lab
    .text()
    .match(/10\.\d+/gu)
    ?.join(" ");

async function startWith(forms: readonly string[]): Promise<void> {
  lab = new ResourceLab(await compileSet({ paths, implement: RESOURCE_MODULES.iosxe }));
  for (const form of forms)
    for (const no of [1, 2]) {
      const path = `/native/ip/${form}[no='${no}']`;
      await lab.configure({ [`${path}/action`]: "permit", [`${path}/ip`]: `10.${no}.0.0/16` });
    }
}

beforeEach(() => startWith(FORMS));

test.for(FORMS)("a new entry takes the only form of its list: %s", async (form) => {
  await startWith([form]);
  await lab.put([list(1, 2, 3)]);
  const edited = lab.text();
  await startWith([form]);
  const path = `/native/ip/${form}[no='3']`;
  await lab.configure({ [`${path}/action`]: "permit", [`${path}/ip`]: "10.3.0.0/16" });
  expect(edited).toBe(lab.text());
});

test("a list in both forms is portable", async () => {
  const { proved } = await lab.discover({ kinds: ["PrefixList"] });
  expect(proved).toMatchObject([{ head: "kind: PrefixList\n" }]);
});

test("a list whose forms differ is native", async () => {
  await lab.configure({ [`/native/ip/${FORMS[0]}[no='1']/action`]: "deny" });
  const { proved } = await lab.discover({ kinds: ["PrefixList"] });
  expect(proved).toMatchObject([{ head: "kind: Native\n" }]);
});

test("a list with an entry in only one form is not read", async () => {
  const path = `/native/ip/${FORMS[0]}[no='3']`;
  await lab.configure({ [`${path}/action`]: "permit", [`${path}/ip`]: "10.3.0.0/16" });
  expect(lab.read("PrefixList").unread).toMatchObject([{ reason: "its flat and nested forms differ" }]);
});

test("edits, dependencies and removal apply to both forms", async () => {
  await lab.put([list(1, 2)]);
  await lab.put([list(2, 3)]);
  expect(prefixes()).toBe("10.2 10.3 10.2 10.3");
  const statements = [{ name: 10, match: { prefixList: "own" }, action: "accept" }];
  await lab.put([resource("RoutingPolicy", "out", { name: "out", statements })]);
  const whole = prefixes();
  lab.remove("own");
  expect(prefixes()).toBe(whole);
  lab.remove("out");
  expect(lab.text()).not.toContain("own");
});
