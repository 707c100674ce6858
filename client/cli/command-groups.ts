/** The top-level commands. Their code is loaded only when one is typed, so that `--help` stays fast. */
import type { Command } from "commander";
import type { CliRun } from "./command.ts";

interface CommandGroup {
  readonly words: Readonly<Record<string, string>>;
  readonly load: () => Promise<(program: Command, cli: CliRun) => void | Promise<void>>;
}

const ADMIN: readonly CommandGroup[] = [
  {
    words: { backup: "Back up the data directory", restore: "Restore a backup into a new data directory" },
    load: async () => (await import("./history/maintenance.ts")).addBackup,
  },
  {
    words: { check: "Check the integrity of stored data" },
    load: async () => (await import("./history/maintenance.ts")).addCheck,
  },
  {
    words: {
      journal: "Verify the journal",
      graph: "Rebuild the graph",
      store: "Move the data, accept a loss, or resume a server",
    },
    load: async () => (await import("./system/programs.ts")).addStorePrograms,
  },
  {
    words: { policy: "Reload the approval policy, or accept changed policies" },
    load: async () => (await import("./system/policy.ts")).addPolicy,
  },
  {
    words: { secrets: "Rotate or export the key that encrypts secrets" },
    load: async () => (await import("./system/secrets.ts")).addSecrets,
  },
  {
    words: { temporal: "Set up and check a Temporal server" },
    load: async () => (await import("./system/temporal.ts")).addTemporal,
  },
];

/** By their heading in help. */
const GROUPS: Readonly<Record<string, readonly CommandGroup[]>> = {
  "Getting started": [
    {
      words: { demo: "Run a guided tour on simulated devices" },
      load: async () => (await import("./system/demo.ts")).addDemo,
    },
    {
      words: { init: "Create a Git repository for your network" },
      load: async () => (await import("./init/init.ts")).addInit,
    },
    {
      words: { simulate: "Start simulated devices and write their inventory" },
      load: async () => (await import("./simulate/simulate.ts")).addSimulate,
    },
    {
      words: { up: "Start Temporal, the workers, the API and the console" },
      load: async () => (await import("./system/programs.ts")).addUp,
    },
    {
      words: { status: "Show unfinished changes, freezes and device sync status" },
      load: async () => (await import("./system/status.ts")).addStatus,
    },
    {
      words: { completion: "Print a shell completion script" },
      load: async () => (await import("./system/completion.ts")).addCompletion,
    },
  ],
  Devices: [
    {
      words: { device: "Add, change, list and remove devices" },
      load: async () => (await import("./devices/device.ts")).addDevice,
    },
    {
      words: { inventory: "Add and update devices from CSV, Ansible or Nornir" },
      load: async () => (await import("./devices/inventory/inventory.ts")).addInventory,
    },
    {
      words: { source: "Sync devices, labels and variables from NetBox" },
      load: async () => (await import("./sources/source.ts")).addSource,
    },
    {
      words: { import: "Store running configuration as desired state", drift: "Compare devices with desired state" },
      load: async () => (await import("./devices/import-and-drift.ts")).addObserve,
    },
    {
      words: { watch: "Check for drift on a schedule and when devices report changes" },
      load: async () => (await import("./devices/watch.ts")).addWatch,
    },
    {
      words: { export: "Write running or planned configurations to files or Git" },
      load: async () => (await import("./export/export.ts")).addExport,
    },
    {
      words: {
        resource: "Show the status of interfaces and BGP sessions",
        state: "Read or compare operational state",
      },
      load: async () => (await import("./devices/state.ts")).addState,
    },
    {
      words: { exec: "Run a read-only command or a ping on CLI devices" },
      load: async () => (await import("./devices/exec.ts")).addExec,
    },
  ],
  Changes: [
    {
      words: {
        set: "Set a leaf, entry or subtree",
        delete: "Delete a node",
        load: "Merge or replace configuration from a file",
      },
      load: async () => (await import("./changes/edit.ts")).addEdit,
    },
    {
      words: { approve: "Show a change, and approve it" },
      load: async () => (await import("./plans/approve.ts")).addApprove,
    },
    {
      words: { service: "Put, remove, compile and show network services" },
      load: async () => (await import("./services/service.ts")).addService,
    },
    {
      words: { discover: "Write service documents for existing configuration" },
      load: async () => (await import("./services/discover.ts")).addDiscover,
    },
    {
      words: { pull: "Edit the files of a directory so that they state desired state" },
      load: async () => (await import("./pulls/pull.ts")).addPull,
    },
    {
      words: { definition: "List, show and remove service definitions" },
      load: async () => (await import("./services/definition.ts")).addDefinition,
    },
    {
      words: { pool: "List, show and remove pools of numbers and prefixes" },
      load: async () => (await import("./services/pool.ts")).addPool,
    },
    {
      words: { plan: "Show, revert, retry or cancel a change; plan a fix of drift" },
      load: async () => (await import("./plans/plan.ts")).addPlan,
    },
    {
      words: { changes: "List unfinished changes, or report the changes of a period" },
      load: async () => (await import("./reports/changes.ts")).addChanges,
    },
    {
      words: { ci: "Plan pull requests, and apply them after the merge" },
      load: async () => (await import("./ci/ci.ts")).addCi,
    },
    {
      words: { rollback: "Plan a return to an earlier revision" },
      load: async () => (await import("./changes/rollback.ts")).addRollback,
    },
    {
      words: { freeze: "List, start and end change freezes" },
      load: async () => (await import("./changes/freeze.ts")).addFreeze,
    },
  ],
  "Desired state": [
    {
      words: {
        show: "Show a device's desired or running configuration",
        history: "List revisions, or the versions of a device or data node",
        blame: "Show the author, owners and dependants of each node",
        diff: "Compare two revisions",
      },
      load: async () => (await import("./history/read.ts")).addRead,
    },
    {
      words: { search: "Find a word, address or prefix anywhere" },
      load: async () => (await import("./queries/search.ts")).addSearch,
    },
    {
      words: { query: "Find values or resources across devices" },
      load: async () => (await import("./queries/query.ts")).addQuery,
    },
    {
      words: { coverage: "Count owned, unowned and unmanaged nodes" },
      load: async () => (await import("./services/coverage.ts")).addCoverage,
    },
    {
      words: { impact: "Show what breaks without a data node or a service" },
      load: async () => (await import("./impact/impact.ts")).addImpact,
    },
    {
      words: { mcp: "Let an AI agent search, explain and propose changes" },
      load: async () => (await import("./system/mcp.ts")).addMcp,
    },
    {
      words: { compliance: "Check desired state against the compliance rules" },
      load: async () => (await import("./compliance/compliance.ts")).addCompliance,
    },
  ],
  Team: [
    {
      words: {
        console: "Print a sign-in link for the web console",
        login: "Save a personal token",
        logout: "Delete the saved token",
        whoami: "Show your name and roles",
      },
      load: async () => (await import("./identity/login.ts")).addLogin,
    },
    { words: { user: "Add, list and remove users" }, load: async () => (await import("./identity/user.ts")).addUser },
    {
      words: { token: "Create, list and revoke personal tokens" },
      load: async () => (await import("./identity/token.ts")).addToken,
    },
    {
      words: { credentials: "List and retry suspended credentials" },
      load: async () => (await import("./credentials/credentials.ts")).addCredentials,
    },
    {
      words: { audit: "List decisions and refusals" },
      load: async () => (await import("./identity/audit.ts")).addAudit,
    },
    {
      words: { webhook: "List, test and resume webhooks" },
      load: async () => (await import("./system/webhook.ts")).addWebhook,
    },
  ],
  Administration: [
    { words: { admin: "Back up, restore, check and maintain the store" }, load: () => Promise.resolve(addAdmin) },
    { words: { worker: "Run one worker" }, load: async () => (await import("./system/programs.ts")).addWorker },
  ],
  "Files (no server needed)": [
    {
      words: { yang: "Check YANG modules and draw their trees" },
      load: async () => (await import("./offline/yang.ts")).addYang,
    },
    {
      words: { convert: "Convert data between XML, JSON and goal files" },
      load: async () => (await import("./offline/convert.ts")).addConvert,
    },
    {
      words: { validate: "Check a configuration against its YANG modules" },
      load: async () => (await import("./offline/validate.ts")).addValidate,
    },
    {
      words: { compare: "Compare two configuration files" },
      load: async () => (await import("./offline/compare.ts")).addCompare,
    },
    {
      words: { path: "Convert a path between XPath, RESTCONF and gNMI" },
      load: async () => (await import("./offline/path.ts")).addPath,
    },
  ],
  Hosts: [
    {
      words: { site: "Compile goal files of hosts from a site model" },
      load: async () => (await import("./site/site.ts")).addSite,
    },
  ],
  "Short forms of admin commands": ADMIN,
};

/** The short help: the commands of a team's first month. */
const EVERYDAY: Readonly<Record<string, readonly string[]>> = {
  Start: ["demo", "init", "up", "user", "login", "console"],
  "Adopt a network": ["device", "inventory", "import", "export", "discover"],
  "Change it": ["load", "set", "service", "pull", "approve", "plan", "freeze"],
  "Inspect it": ["status", "changes", "show", "search", "drift", "compliance", "history"],
};

export function addEverydaySummaries(program: Command): void {
  program.configureHelp({ visibleCommands: ({ commands }) => [...commands] });
  const summaries = new Map(
    Object.values(GROUPS)
      .flat()
      .flatMap(({ words }) => Object.entries(words)),
  );
  for (const [heading, names] of Object.entries(EVERYDAY))
    for (const name of names)
      program
        .command(name)
        .description(summaries.get(name) ?? "")
        .helpGroup(`${heading}:`);
}

async function addAdmin(program: Command, cli: CliRun): Promise<void> {
  const admin = program.command("admin").description('Maintain the store. These commands also work without "admin".');
  for (const group of ADMIN) await (await group.load())(admin, cli);
}

/** Loads the group of the typed command; the others get only their summaries. */
export async function addGroups(program: Command, cli: CliRun, word: string | undefined): Promise<void> {
  for (const [heading, groups] of Object.entries(GROUPS)) {
    program.commandsGroup(`${heading}:`);
    for (const group of groups) {
      if (word !== undefined && Object.hasOwn(group.words, word)) await (await group.load())(program, cli);
      else for (const [name, summary] of Object.entries(group.words)) program.command(name).description(summary);
    }
  }
}
