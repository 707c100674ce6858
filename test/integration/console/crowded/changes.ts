/** Making and deciding changes in the console, with much data, on a phone and on a desktop. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { LIVE, STORED, TENANTS, UNUSUAL } from "../../../support/console/crowded-site.ts";
import { PHONE, pageProblems } from "../../../support/console/page-check.ts";
import { interfaceXml, mtuOn } from "../../../support/pipeline-site.ts";

const IMPORTED = STORED.filter((_, index) => !UNUSUAL.notImported.includes(index)).map(({ name }) => name);

const FLEET = `kind: definition
name: access-baseline
version: "1"
parameters: { type: object, properties: { vlans: { type: array, items: { type: integer } } } }
rules:
  - { path: /system/contact, value: noc@example.net }
  - path: /vlans/vlan[id='\${id}']/name
    for: id in params.vlans
    when: device.endsWith("-001")
    value: v\${id}
---
kind: service
name: access-layer-baseline
definition: access-baseline
targets: [${IMPORTED.join(", ")}]
parameters: { vlans: [${Array.from({ length: 250 }, (_, index) => 1000 + index).join(", ")}] }
`;

const MANAGEMENT = `kind: definition
name: management
version: "1"
description: Logging and management access of a border gateway.
parameters:
  type: object
  required: [contact, servers]
  properties:
    contact: { type: string, description: Who to call. }
    circuit: { type: integer }
    tpid: { type: integer, enum: [0x8100, 0x88a8] }
    mtu: { type: integer, minimum: 1280, default: 9000 }
    verbose: { type: boolean, default: true }
    domains: { type: array, items: { type: string }, default: [example.net] }
    tags: { type: object, additionalProperties: { type: string } }
    area: { type: [integer, string] }
    phrase: { type: [string, object] }
    password: { type: [string, object] }
    servers:
      type: array
      items:
        type: object
        required: [host]
        properties: { host: { type: string }, port: { type: integer, default: 514 } }
rules:
  - { path: /system/contact, value: "\${params.contact} \${params.circuit} \${params.tpid}" }
  - { path: /system/management/shared-secret, value: "\${params.phrase}" }
  - { path: "/system/syslog/server[host='\${s.host}']/port", for: s in params.servers, value: "\${s.port}" }
---
kind: service
name: border-management
definition: management
version: "1"
description: Kept by the core team
targets: [${LIVE[1]}]
parameters:
  contact: noc
  circuit: 18446744073709551615
  tpid: 0x8100
  tags: { z: last, a: first }
  area: "10"
  password: correct-horse-battery
  phrase: { secretRef: "file:SECRET" }
  servers: [{ host: log1.example.net }, { host: log2.example.net, port: 1514 }]
`;

let site, author, approver;

const button = (on, name) => on.getByRole("button", { name, exact: true });
const field = (name) => author.getByLabel(name, { exact: true });
const card = (on, name) => on.getByRole("region", { name, exact: true });
const expectText = (locator, text) => expect.poll(() => locator.innerText()).toMatch(text);
const expectLayout = async (page, name) => expect.soft(await pageProblems(page, name)).toEqual([]);
const documentOf = async (service) => (await site.api.get("/service-form", { service })).instance.text;

async function expectProblem(name, text) {
  await expect.poll(() => field(name).first().getAttribute("aria-invalid")).toBe("true");
  await expectText(author.locator(`[id="${await field(name).first().getAttribute("aria-describedby")}"]`), text);
}

async function apply({ plan, digest }) {
  await site.approver.post(`/plans/${plan}/approve`, { digest });
  expect(await site.waitForPlan(plan)).toMatchObject({ state: "applied" });
}

async function openedPlan() {
  await card(author, "Review").waitFor();
  return site.plan(author.url().split("/").at(-1));
}

/** On the screen, and for a keyboard or screen reader. */
async function expectChangesFirst() {
  const parts = [card(approver, "Changes"), card(approver, "Risks"), button(approver, "Approve and apply now")];
  const [changes, risks, approve] = await Promise.all(parts.map((part) => part.boundingBox()));
  expect([changes.y + changes.height <= risks.y, risks.y + risks.height <= approve.y]).toEqual([true, true]);
  expect(await approver.locator("main h2").allInnerTexts()).toEqual(["Changes", "Risks", "Review", "Activity"]);
}

async function putManagement() {
  const secret = join(site.folder, "phrase");
  await writeFile(secret, "a long shared secret", { mode: 0o600 });
  const files = [{ name: "management.yaml", text: MANAGEMENT.replace("SECRET", secret), directory: "network/border" }];
  const started = await site.api.post("/services", { files, directories: ["network"], mode: "plan" });
  await apply(await site.planOf(started));
}

export function changeTests(world) {
  beforeAll(async () => {
    ({ site } = world);
    [author, approver] = [await world.signIn(site.api), await world.signIn(site.approver)];
  });

  test("case 240: warnings open with the services that break, and the author gets no approve button", async () => {
    await author.goto(`plans/${site.manyWarnings.plan}`);
    await expectText(card(author, "Review"), "another person must approve it");
    expect(await author.getByRole("button", { name: "Approve" }).count()).toBe(0);

    await approver.goto(`plans/${site.manyWarnings.plan}`);
    await button(approver, "Approve and apply now").waitFor();
    const first = card(approver, "Risks").getByRole("listitem").first();
    expect(await first.innerText()).toMatch(new RegExp(`^breaks services ${TENANTS.toSorted().join(", ")}\\.?$`, "iu"));
    await expectChangesFirst();
    await approver.setViewportSize(PHONE);
    await expectChangesFirst();
    await expectLayout(approver, "plan-warnings");
    await first.locator("summary").press("Enter");
    await expectText(first, /HundredGigabitEthernet0/u);
  });

  test("an approver decides on a phone, below the changes", async () => {
    await approver.setViewportSize(PHONE);
    await approver.goto(`plans/${site.longTitle.plan}`);
    await button(approver, "Approve and apply now").waitFor();
    const changes = await card(approver, "Changes").boundingBox();
    expect(changes.y).toBeLessThan(PHONE.height / 2);
    for (const name of ["Approve and apply now", "Approve for a manual start", "Reject"]) {
      const { x, y, width, height } = await button(approver, name).boundingBox();
      expect([x + width <= PHONE.width, y > changes.y + changes.height, height >= 44]).toEqual([true, true, true]);
    }
    await button(approver, "Reject").click();
    await expectText(approver.getByRole("alert"), "Add a comment");
    await approver.keyboard.type("agreed by phone");
    await button(approver, "Approve and apply now").click();
    await expectText(card(approver, "Activity"), /Approved[^]*agreed by phone/u);
    await button(approver, "Plan a revert…").waitFor();
    expect(mtuOn(site.live[2])).toBe("9000");
    await expectLayout(approver, "plan-applied");
  });

  test("one difference is reverted and one accepted; the third stays drift", async () => {
    const device = site.live[2];
    device.edit(interfaceXml("eth0", "<mtu>1400</mtu><description>patched during the outage</description>"));
    device.edit(interfaceXml("eth1", "<mtu>1300</mtu>"));
    const listed = async () => {
      await author.goto(`devices/${LIVE[2]}`);
      await button(author, "Check for drift").click();
      await author.locator(".differences").waitFor();
      return author.locator(".differences fieldset").evaluateAll((all) => all.map((each) => each.ariaLabel));
    };
    const choose = async (name, action) => {
      await button(author.getByRole("group", { name }), action).click();
      await button(author, "Submit for approval").click();
      await apply(await openedPlan());
      expect((await site.show(LIVE[2])).sync.kind).toBe("drift");
    };
    const [description, mtu0, mtu1] = await listed();
    await expectLayout(author, "device-drift");
    await choose(mtu0, "Revert…");
    expect(await listed()).toEqual([description, mtu1]);
    await choose(description, "Accept…");
    expect(await listed()).toEqual(["interfaces interface eth1 mtu"]);
    expect([mtuOn(device), mtuOn(device, "eth1")]).toEqual(["9000", "1300"]);
    expect(await site.goal(LIVE[2])).toContain("patched during the outage");
  });

  test("the form creates an instance, and shows the browser's and the server's errors at their fields", async () => {
    await author.goto("services/new");
    await author.getByRole("link", { name: "tenant-network-attachment" }).click();
    await field("subnet").fill("300");
    await button(author, "Submit for approval").click();
    await expectProblem("subnet", "must be at most 254");
    await expectProblem("tenant", "is required");
    await expectLayout(author, "form-new");

    await field("Service name").fill(TENANTS[0]);
    await field("Devices").fill("no-such-device");
    await field("tenant").fill("museum");
    await field("subnet").fill("9");
    await field("subnet").press("Enter");
    await expectProblem("Service name", "exists");
    await field("Service name").fill("museum");
    await button(author, "Submit for approval").click();
    await expectProblem("Devices", "no-such-device");

    await field("Devices").fill(LIVE[0]);
    await button(author, "Add entry: gateways").click();
    await field("gateways 1").fill("77");
    await button(author, "Submit for approval").click();
    const plan = await openedPlan();
    await expectText(card(author, "Changes"), "10.9.77.1");
    expect(plan).toMatchObject({ title: "create service museum", state: "waiting" });
  });

  test("an edit changes one field, loses nothing and shows no secret", async () => {
    await putManagement();
    const before = await documentOf("border-management");
    expect((await site.api.get("/service-form", { service: "border-management" })).secretParameters).toEqual([
      "phrase",
    ]);
    await author.goto("services/border-management");
    await expectText(card(author, "Parameters"), "(secret 1)");
    await author.getByRole("link", { name: "Edit" }).click();
    await expectText(author.locator(".instance-form"), /network\/border[^]*tenure pull/u);
    expect(await field("circuit").inputValue()).toBe("18446744073709551615");
    expect(await author.content()).not.toContain("correct-horse");
    await expectLayout(author, "form-edit");
    await button(author, "Submit for approval").click();
    await expectText(author.getByRole("alert"), "Nothing to change");
    const { digest } = (await site.api.get("/service-form", { service: "border-management" })).instance;
    const files = [{ name: "form", text: before.replace("contact: noc", "contact: night") }];
    const other = { files, expect: [{ service: "border-management", digest }], mode: "plan" };
    const overtaken = await site.planOf(await site.api.post("/services", other));

    await author.goto("services/border-management/edit");
    await field("port").first().fill("70000");
    await button(author, "Submit for approval").click();
    await expectProblem("port", "70000");
    await field("port").first().fill("");
    await field("contact").fill("core");
    await button(author, "Submit for approval").click();
    const plan = await openedPlan();
    expect(await author.content()).not.toContain("correct-horse");
    await apply(plan);
    expect(await documentOf("border-management")).toBe(before.replace("contact: noc", "contact: core"));
    expect(await site.service("border-management")).toMatchObject({ origin: "network/border", pinned: true });
    expect(site.live[1].configXml("running")).toContain("core 18446744073709551615 0x8100");

    // Planning the other edit again would undo this edit.
    expect(await site.submitted(await site.api.post(`/plans/${overtaken.plan}/refresh`, {}))).toMatchObject({
      kind: "failed",
      error: { diagnostics: [{ code: "service-changed" }] },
    });
    const { revision } = await site.service("border-management");
    const { services } = await site.api.get("/diff", { from: revision - 1, to: revision });
    expect(services).toMatchObject([{ service: "border-management", secretParameters: ["phrase"] }]);
  });

  test("the graph groups equal nodes, and opens by keyboard down to one device", async () => {
    const { kind, error } = await site.submit(FLEET, { mode: "record" });
    expect(kind, error?.message).toBe("compiled");
    await author.goto("services/access-layer-baseline");
    const graph = author.getByRole("group", { name: "Ownership graph" });
    await graph.getByRole("button", { name: /vlans vlan \* name 250 nodes/u }).press("Enter");
    await author.keyboard.press("Tab");
    await author.keyboard.type("vlan 111");
    await expect.poll(() => graph.getByRole("link").count()).toBe(10);
    await graph.getByRole("button", { name: `system contact owned on ${IMPORTED.length} devices` }).press("Space");
    await expectLayout(author, "service-fleet");
    await author.keyboard.press("Tab");
    await author.keyboard.press("Enter");
    await expectText(author.locator(".node[aria-current=true]"), /contact[^]*owned by access-layer-baseline/u);

    await author.goto(`services/${TENANTS[0]}`);
    await graph.getByRole("link", { name: TENANTS[1], exact: true }).first().waitFor();
    await expectLayout(author, "service-shared");
  });

  test("the pages of a revision diff and of a refused request fit both widths", async () => {
    const { revision } = await site.service(TENANTS[0]);
    await author.goto(`revisions/diff?from=${revision - 1}&to=${revision}`);
    await expectText(card(author, "Changes"), TENANTS[0]);
    await expectLayout(author, "diff");
    const body = { devices: [LIVE[0]], direction: "enforce", paths: ["/interfaces/interface[name=absent]"] };
    await author.goto(`submissions/${(await site.api.post("/plans", body)).submission}`);
    await author.getByRole("heading", { name: "No plan was created" }).waitFor();
    await expectLayout(author, "submission");
  });
}
