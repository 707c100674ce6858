import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import type { CliError } from "../../../../client/cli-error.ts";
import { deviceOf } from "../../../../client/inventory/device-request.ts";
import { type Inventory, readInventory } from "../../../../client/inventory/read-inventory.ts";

/** Reads the first file. */
async function read(
  files: Readonly<Record<string, string | Buffer>>,
  notSecret?: string[],
  columns?: ReadonlyMap<string, string>,
): Promise<Inventory> {
  const folder = await mkdtemp(join(tmpdir(), "tenure-inventory-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  return readInventory(join(folder, Object.keys(files)[0] ?? ""), { notSecret, ...(columns && { columns }) });
}
const devices = ({ hosts }: Inventory): readonly object[] => hosts.map((host) => deviceOf(host, {}));

describe("variables of a Nornir host", () => {
  it.each([
    ["{lacp: on, country: NO, edge: True}", { lacp: "on", country: "NO", edge: true }],
    [
      "{snmp: {ro: a1, contact: noc}, enablepw: b2, keystring: c3, line: user u auth sha d4}",
      { snmp: { contact: "noc" } },
    ],
    ["{bgp_key: {secretRef: 'env:BGP'}, ospf_key: {secretRef: e5}}", { bgp_key: { secretRef: "env:BGP" } }],
  ])("%s gives %j", async (data, variables) => {
    const { hosts } = await read({ "hosts.yaml": `r1: {data: ${data}}` });
    expect(hosts[0]?.variables).toEqual(variables);
  });
});

describe("CSV", () => {
  const PLAIN = "name,address,site,var.id\nr1,192.0.2.1,Köln–Süd,007\n";

  it("uses the names as addresses on request, unless a row has its own", async () => {
    const files = { "a.csv": "hostname,ip\nr1.example.net,\nr2,192.0.2.2\n" };
    expect(devices(await read(files, [], new Map([["hostname", "address"]])))).toMatchObject([
      { name: "r1.example.net", address: "r1.example.net" },
      { name: "r2", address: "192.0.2.2" },
    ]);
  });

  it.each([
    ["161,", "161 is the port of SNMP; to use the default port, add --column port=ignore"],
    ["1161,udp6", "a UDP port is probably that of SNMP; to use the default port, add --column port=ignore"],
    ["830,tcp", undefined],
  ])("warns once of the SNMP port in %s", async (cells, warning) => {
    const inventory = await read({
      "a.csv": `hostname,ip,port,transport\n192.0.2.1,,${cells}\nr2,192.0.2.2,${cells}\n`,
    });
    expect(inventory.hosts.map((host) => host.warning)).toEqual([warning, undefined]);
    expect(devices(inventory)[0]).toMatchObject({ address: `192.0.2.1:${Number.parseInt(cells, 10)}` });
  });

  it("reads provider options, and refuses a cell that has none", async () => {
    const inventory = await read({ "a.csv": "name,provider_options\nr1,target=a=b skipReads=vtp\nr2,word\n" });
    expect(devices(inventory)).toMatchObject([
      { providerOptions: { target: "a=b", skipReads: "vtp" } },
      { problem: "provider_options needs KEY=VALUE, with spaces between several" },
    ]);
  });

  it.each(
    Object.entries({
      "a byte order mark and CRLF": `\uFEFF${PLAIN.replaceAll("\n", "\r\n")}`,
      "UTF-16 with tabs": Buffer.from(`\uFEFF${PLAIN.replaceAll(",", "\t")}`, "utf16le"),
      "Windows-1252 with semicolons": Buffer.from(PLAIN.replaceAll(",", ";").replace("–", "\x96"), "latin1"),
      "a sep= line": `sep=|\n${PLAIN.replaceAll(",", "|")}`,
      "titles, empty rows and other headers":
        'Routers;;;\n\nHostname;Mgmt IP;Site;var.id;\n;;;\n"r1"; 192.0.2.1/24 ;Köln–Süd;="007";',
    }),
  )("reads %s", async (_, content) => {
    expect(devices(await read({ export: content }))).toEqual([
      { name: "r1", address: "192.0.2.1", labels: { site: "Köln–Süd" }, variables: { id: "007" } },
    ]);
  });

  it("case 253: warns once of all columns with formatted numbers", async () => {
    const { hosts } = await read({
      "d.csv": "name;var.x;var.y;var.z\na;1;2;192.168.100.200\nb;65,001\nc;4.2E+09;9,216",
    });
    expect(hosts.map(({ warning }) => warning)).toEqual([
      undefined,
      expect.stringMatching(/^var\.x, var\.y are read as strings/u),
      undefined,
    ]);
  });

  it("case 252: reads NetBox's export with all its address columns", async () => {
    const inventory = await read({
      "d.csv": [
        "Name,Status,Site,Manufacturer,IPv6 Address,IP Address,IPv4 Address,OOB IP,Parent Device",
        "a,Active,Oslo,Acme,2001:db8::1/64,198.51.100.1/24,198.51.100.9/24,203.0.113.1/24,",
        'b,Planned,Oslo (2),"Acme, Inc.",2001:db8::2/64,,198.51.100.2/24,,',
        "c,Offline,,,2001:db8::3/64,,,,a",
      ].join("\n"),
    });
    expect(devices(inventory)).toEqual([
      { name: "a", address: "198.51.100.1", labels: { status: "Active", site: "Oslo", vendor: "Acme" }, variables: {} },
      { name: "b", address: "198.51.100.2", labels: { status: "Planned" }, variables: {} },
      { name: "c", address: "[2001:db8::3]", labels: { status: "Offline" }, variables: {} },
    ]);
    expect(inventory.notes).toEqual(['address is read from "IP Address", else "IPv4 Address", else "IPv6 Address"']);
    expect(inventory.skipped["invalid label value"]?.toSorted()).toEqual(["site", "vendor"]);
  });

  it("prefers a label's own column to its alias", async () => {
    const { hosts } = await read({ "d.csv": "name,vendor,Manufacturer,label.status,Status\na,x,y,up,Active" });
    expect(hosts[0]?.labels).toEqual({ vendor: "x", status: "up" });
  });

  it("case 252: names the headers of all conflicts at once", async () => {
    await expect(read({ "d.csv": "name,ip,Site,address,Mgmt IP,label.site\na" })).rejects.toThrow(
      'columns 2, 4 and 5 ("ip", "address", "Mgmt IP") all give address; columns 3 and 6 ("Site", "label.site") both give label.site',
    );
  });

  it("reports each bad row at its line, without its values", async () => {
    const inventory = await read({
      "d.csv":
        'name,ip,credentials,notes\na,010.0.0.1,,"two\nlines"\nb,u:hidden@h\nc,h,hidden\nd,h,,x,hidden\ne,#N/A\n',
    });
    expect(inventory.hosts.map(({ source }) => source.split(":").at(-1))).toEqual(["2", "4", "5", "6", "7"]);
    expect(JSON.stringify(devices(inventory))).toMatch(/leading zeros.*HOST:PORT.*not a password.*5 cells.*formula/u);
    expect(JSON.stringify(devices(inventory))).not.toContain("hidden");
  });
});

it("follows Ansible's ranges, nested groups and precedence", async () => {
  expect(devices(await readInventory("examples/inventory/ansible"))).toMatchObject([
    {
      name: "spine1",
      address: "192.0.2.1",
      provider: "netconf",
      labels: { "group/fabric": "true", platform: "junos", role: "spine" },
      variables: { mtu: 9000, lldp: true, location: "row 1", uplinks: [1, 2] },
    },
    {
      name: "leaf01",
      address: "leaf01.example.net:2022",
      variables: { mtu: 1400, role: "leaf", vlans: { 10: "users" } },
    },
    { name: "leaf03", variables: { mtu: 9100 } },
  ]);
});

it("follows Nornir's groups depth first, and ignores the CLI port", async () => {
  expect(devices(await readInventory("examples/inventory/nornir"))).toMatchObject([
    { address: "192.0.2.1:830", labels: { platform: "junos", role: "spine", site: "ams" }, variables: { mtu: 9000 } },
    { address: "192.0.2.11", labels: { platform: "eos", role: "leaf" }, variables: { mtu: 1500 } },
  ]);
});

it("drops passwords wherever they are", async () => {
  const inventory = await read({
    hosts: `all:
  hosts:
    r1:
      ansible_password: hidden-one
      ansible_become_pass: "{{ second }}"
      second: hidden
      note: log in with hidden-one
      bgp: { peers: [{ ip: 192.0.2.2, md5Key: hidden2, passive: true }] }
      lines: [hostname r1, snmp-server community hidden3 ro]
      blob: !vault |
        $ANSIBLE_VAULT;1.1;AES256
        hidden
`,
    "group_vars/all/vault.yaml": "other: hidden4",
    "host_vars/r1": "$ANSIBLE_VAULT;1.1;AES256\n3132",
  });
  expect(inventory.hosts[0]?.variables).toEqual({ bgp: { peers: [{ ip: "192.0.2.2", passive: true }] } });
  expect(JSON.stringify(inventory)).not.toContain("hidden");
});

it("drops a copy of another host's password", async () => {
  const { hosts } = await read({
    hosts:
      "r1 shared=hidden-one role=hidden-one lines=\"['user u hidden-one']\" mtu=9000\nr2 ansible_ssh_pass=hidden-one",
  });
  expect([hosts[0]?.labels, hosts[0]?.variables]).toEqual([{}, { mtu: 9000 }]);
});

it("keeps BGP communities, and what the user declares not to be secret", async () => {
  const kept = "communities: {cust: ['65000:1', no-export]}, bypass_lsp: a, key_id: 3, lb: {hash: l3}, mode: l3";
  const { hosts, skipped } = await read(
    {
      "hosts.yaml": `r1: {data: {${kept}, snmp_community: '1:2', auth: {order: local, key: b}, v: $ANSIBLE_VAULT;1.1}}`,
    },
    ["lb.hash", "auth", "v"],
  );
  expect(hosts[0]?.variables).toEqual({
    communities: { cust: ["65000:1", "no-export"] },
    bypass_lsp: "a",
    key_id: 3,
    lb: { hash: "l3" },
    mode: "l3",
    auth: { order: "local" },
  });
  expect(skipped).toEqual({ secret: ["snmp_community", "auth.key", "v"] });
});

it("drops a CSV variable that is named like a password, and its copies", async () => {
  const { hosts } = await read({ "d.csv": "name,var.bgp_key,var.x,var.community\nr1,1234,y,65000:1\nr2,abc,abc," });
  expect(hosts.map(({ variables }) => variables)).toEqual([{ x: "y", community: "65000:1" }, {}]);
});

it("unwraps the strings in the output of ansible-inventory", async () => {
  const vault = { __ansible_vault: "$ANSIBLE_VAULT;1.1;AES256\n3132" };
  const hostvars = {
    r1: { ansible_host: { __ansible_unsafe: "192.0.2.1" }, site: { __ansible_unsafe: "ams" }, blob: vault },
    r2: { ansible_host: vault },
  };
  expect(devices(await read({ "list.json": JSON.stringify({ _meta: { hostvars } }) }))).toEqual([
    { name: "r1", address: "192.0.2.1", labels: { site: "ams" }, variables: { site: "ams" } },
    { problem: "its address is a Jinja expression or encrypted; set tenure_address" },
  ]);
});

it("reads only the first variables file of a name, and reports what it leaves out", async () => {
  const { hosts, skipped } = await read({
    hosts: `localhost ansible_connection=local\nr1 site="A (B)" d="{'a': None, 'b': (1, 'None')}" t="(1,2)" s="(a, b)"`,
    "group_vars/all/main.yml": "mtu: 9000",
    "group_vars/all.yml": "mtu: 1500",
    "host_vars/r1.yml": "$ANSIBLE_VAULT;1.1;AES256\n3132",
  });
  expect(hosts.map(({ variables }) => variables)).toEqual([
    { mtu: 9000, site: "A (B)", d: { b: [1, "None"] }, t: [1, 2], s: "(a, b)" },
  ]);
  expect(hosts[0]?.warning).toMatch(/addressed by its name, because .*r1\.yml was not read/u);
  expect(skipped).toMatchObject({ "control node": ["localhost"], "invalid label value": ["site"] });
});

it("lets a null in Nornir's data override, and inherits a null field", async () => {
  const inventory = await read({
    "hosts.yaml": "r1: {hostname: h, port: ~, data: {mtu: ~}}",
    "defaults.yaml": "{port: 2022, data: {mtu: 9000, asn: 1}}",
  });
  expect(devices(inventory)).toEqual([{ name: "r1", address: "h:2022", labels: {}, variables: { asn: 1 } }]);
});

it("follows the file names in Nornir's configuration", async () => {
  const inventory = await read({
    "config.yaml": "inventory:\n  plugin: SimpleInventory\n  options: {host_file: inv/h.yml, group_file: inv/g.yml}",
    "inv/h.yml": "r1: {hostname: 192.0.2.1, groups: [core]}",
    "inv/g.yml": "core: {data: {mtu: 9000}}",
  });
  expect(devices(inventory)).toMatchObject([{ name: "r1", address: "192.0.2.1", variables: { mtu: 9000 } }]);
});

it.each([
  ["config.yaml", "inventory: {plugin: NetBoxInventory2}", /inventory plugin/u],
  ["config.yaml", "inventory: {options: {host_file: gone.yaml}}", /gone\.yaml cannot be read/u],
  ["d.csv", "r1,192.0.2.1", /no header row/u],
  ["d.csv", "name,ip,address\nr1,a,b", /:1: columns 2 and 3/u],
  ["d.csv", 'name,ip\nr1,a\nr2,"b', /:3: a quoted cell/u],
  ["hosts", "r[1:999][1:999]", /:1: expected a range/u],
  ["hosts", "[a]\nr1\n[a:children]\nb\n[b:children]\na", /contains itself/u],
  ["hosts", "r1 x='y", /quote is not closed/u],
  ["n.yml", "plugin: netbox", /inventory plugin/u],
  ["hosts", "# none", /no devices/u],
])("refuses %s with %j", async (name, text, message) => {
  await expect(read({ [name]: text })).rejects.toThrow(message);
});

it.each([
  ["h.yaml", "all:\n  hosts:\n    r1:\n      ansible_host:\u00a0192.0.2.1\n      mtu: 9000\n", /no-break space/u],
  ["h.yaml", "all:\n  hosts:\n    r1:\n      ansible_host:\u00a0192.0.2.1\n", /no-break space/u],
  ["h.yaml", "r1:\n\u00a0\u00a0hostname: 192.0.2.1\n", /no-break space/u],
  ["h.yaml", "```yaml\nall:\n  hosts:\n    r1:\n```\n", /Markdown code fence/u],
  ["hosts", "```yaml\nall:\n  hosts:\n    r1:\n```\n", /Markdown code fence/u],
  ["d.csv", "```csv\nname,ip\nr1,192.0.2.1\n```\n", /Markdown code fence/u],
])("case 253: names the cause in %s with %j", async (name, text, cause) => {
  const error: unknown = await read({ [name]: text }).catch((reason: unknown) => reason);
  expect(JSON.stringify((error as CliError).body)).toMatch(cause);
});
