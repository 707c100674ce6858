/**
 * Which tests a change selects. A path in no area selects everything, and a test file in no area fails `npm run check`.
 * The areas run from the specific to the general, because `npm run test:changed` takes the story of a file's first area.
 */
import type { Area } from "./support/selection/select.ts";

/** The named test files of a folder. A name may be a glob. */
const tests = (folder: string, names: string): string[] =>
  names.split(/\s+/u).map((name) => `test/${folder}/${name}.test.ts`);

/** The folders of a noun of the API: its contract, routes, logic and commands. */
const nouns = (names: string): string[] =>
  names.split(" ").map((name) => `{contract/api,api,server/*,client/cli}/${name}/**`);

/** These need no server, so `npm run test:changed` selects them by their imports. */
export const QUICK_TESTS = ["test/{unit,golden}/**"];

/** These take over a second of CPU time each. They run in the second tier, so that `npm test` stays short. */
export const LARGE_UNIT_TESTS = [
  ...tests("golden", "whole-plan"),
  ...tests("unit/analysis", "impact/references search-like-grep"),
  ...tests("unit/cli", "access busy-commands fallback-patterns kept-paths loading offline-text order policy-effects"),
  ...tests("unit/cli", "reading replaced-lists"),
  ...tests("unit/client", "cli-compare cli-init cli-offline-profile cli-offline-service cli-site compliance-offline"),
  ...tests("unit/client", "input-limits"),
  ...tests("unit/codec", "codec-cases codec-hostile"),
  ...tests("unit/filters", "access-lists route-attributes"),
  ...tests("unit/graph", "graph-snapshot journal-append journal-documents running-versions"),
  ...tests("unit/model", "value-xsd-pattern yang-hostile yang-tolerance"),
  ...tests("unit/plan", "plan-file state-entries whole-requests"),
  ...tests("unit/providers", "gnmi/faulty-server gnmi/reply-shapes gnmi/simulated-device netconf-session"),
  ...tests("unit/providers", "netconf-ssh-connection restconf/faulty-server restconf/simulated-device"),
  ...tests("unit/resources", "adopted-edits cli/ports cli/reading cli/system delete-object document-notation effects"),
  ...tests("unit/resources", "entry-indexes fabric-edits frr/* junos-inherited-ports missing-actions names"),
  ...tests("unit/resources", "native-and-fabric native-settings release-shapes restored-entries srlinux-layout"),
  ...tests("unit/resources", "stated-names unnumbered-peers"),
  ...tests("unit/runtime", "schema-loader"),
  ...tests("unit/scripts", "fuzz-targets"),
  ...tests("unit/server", "changes/put-scope devices/managed-scope forges/configured-forges"),
  ...tests("unit/services", "cost discovery/cost discovery/empty-device discovery/rest discovery/tenants"),
  ...tests("unit/services", "exclusive/plans nested/nested ports/edit-ports pull/pasted-tickets pull/pull"),
  ...tests("unit/services", "services-limits services-schemas"),
  ...tests("unit/worker", "device-threads lost-threads policies"),
];

/** Every CI run has these beside `npm test`. The peers' tests are one story for each third-party server. */
export const IN_EVERY_RUN = [
  ...LARGE_UNIT_TESTS,
  ...tests("model", "main-examples"),
  ...tests("safety", "*"),
  ...tests("compat", "releases format-version */upgrade"),
  ...tests("replay", "*"),
  ...tests(
    "peers",
    "pipeline-netconfd pipeline-gnmi restconf-opendaylight openssh frr-backups commit-classes gitea-forge",
  ),
  ...tests("integration/postgres", "open-plan"),
];

/** Each takes over five minutes on two busy cores. They start first. */
export const LONGEST_TESTS = [
  ...tests("integration/docs", "guides tutorial"),
  ...tests("compat", "releases"),
  ...tests("peers", "gitea-flows frr-checked-changes frr-edits pull-families"),
  ...tests("pipeline", "pull"),
];

const CLI_ENGINE = ["{codec,plan,providers}/cli/**", "{services,server/inventory}/dialects/**", "services/lines/**"];
/** What commands print. The guides show it. */
const OUTPUT = ["client/**", "bin/**", "plan/{review,text}/**", "services/review/**"];
const MAIN_JOB = tests("stories", "main-job");

export const AREAS: readonly Area[] = [
  {
    name: "unit and first tier",
    sources: ["bench/**", "test/{areas,skips,campaigns}.ts", "test/green-runs.json", "test/{unit,golden}/**/*.md"],
    tests: [...QUICK_TESTS, ...MAIN_JOB, ...tests("safety", "*"), ...tests("model", "main-examples")],
    story: tests("unit/scripts", "areas"),
  },
  {
    name: "checks",
    sources: [".dependency-cruiser.mjs", ".oxlintrc.json", "biome.json", "scripts/check.mjs"],
    tests: tests("broken", "*"),
    story: [],
  },
  {
    name: "console",
    sources: ["console/**", "scripts/build-console.mjs"],
    tests: tests("integration/console", "*"),
    story: tests("integration/console", "crowded"),
  },
  {
    name: "hosts",
    sources: ["hosts/**", ...nouns("hosts site")],
    tests: [...tests("site", "*"), ...tests("property/hosts", "*"), ...tests("integration/pipeline", "pipeline-hosts")],
    story: tests("property/hosts", "*"),
  },
  {
    name: "netbox",
    sources: nouns("sources"),
    tests: [
      ...tests("integration/sources", "*"),
      ...tests("integration/pipeline", "pipeline-netbox"),
      ...tests("pipeline", "netbox-stacks source-sync"),
      ...tests("peers", "netbox-example"),
    ],
    story: tests("pipeline", "source-sync"),
  },
  {
    name: "procedures",
    sources: [
      "{services,plan,server/delivery,workflows}/procedure{,s}/**",
      "server/base/stored/stored-procedure.ts",
      "server/integrations/ci/procedures/**",
      "contract/procedure.ts",
    ],
    tests: [...tests("pipeline", "procedure*"), ...tests("peers", "frr-maintenance")],
    story: tests("pipeline", "procedures"),
  },
  {
    name: "pull requests",
    sources: [
      "examples/{brownfield,starter}/**",
      ...nouns("ci commits forges origins init"),
      "runtime/http/**",
      "examples/ci/**",
      "contract/commit.ts",
    ],
    tests: [
      ...tests("pipeline", "forge-workflows held-commits held-puts-from-git origins pull-request* stock-runner"),
      ...tests("peers", "gitea-*"),
    ],
    story: tests("pipeline", "origins"),
  },
  {
    name: "queries",
    sources: [
      "examples/compliance/**",
      "analysis/{query,search,impact,compliance}/**",
      ...nouns("queries impact compliance"),
    ],
    tests: [
      ...tests("integration/queries", "*"),
      ...tests("integration/api", "api-impact compliance-report"),
      ...tests("integration/services", "compliance-gate"),
      ...tests("pipeline", "compliance-* search search-vlans"),
      ...tests("peers", "compliance-starter"),
    ],
    story: tests("pipeline", "compliance-report"),
  },
  {
    name: "change reports",
    sources: ["analysis/changes/**", ...nouns("reports")],
    tests: [...tests("integration/api", "report-limits"), ...tests("pipeline", "report")],
    story: tests("pipeline", "report"),
  },
  {
    name: "state checks",
    sources: ["analysis/{health,exec}/**", "{plan,server/intent}/state/**", "activities/device/health/**"],
    tests: [
      ...tests("pipeline", "health state cli-state-checks exec"),
      ...tests("peers", "operational-state frr-checked-changes frr-edits"),
      ...tests("vendors", "state-*"),
    ],
    story: tests("pipeline", "state"),
  },
  {
    name: "links",
    sources: ["analysis/links/**", ...nouns("links"), "{activities/device,server/delivery/plans/planning}/link-*"],
    tests: [
      ...tests("pipeline", "broken-references pending-references links links-slips"),
      ...tests("peers", "link-facts"),
    ],
    story: tests("pipeline", "links"),
  },
  {
    name: "filters",
    sources: ["{plan,services}/filters/**", "plan/cli/policy/**"],
    tests: tests("{peers,pipeline,property/filters,vendors}", "filters-*"),
    story: tests("pipeline", "filters-plans"),
  },
  {
    name: "resources",
    sources: [
      "resources/**",
      "services/{resources,discovery,references}/**",
      "server/intent/services/discovery.ts",
      "server/operations/services/discovery-runs.ts",
      "workflows/devices/discover-devices.ts",
    ],
    tests: [
      ...tests("peers", "adopted-mtu iosxe-resources needed-objects object-* plan-effects port-modes resource*"),
      ...tests("peers", "frr-resource* restored-entries trusted-warnings"),
      ...tests("pipeline", "adoption bridges cli-resources customers delete-object later-discovery native-* resource*"),
      ...tests("pipeline", "discovery-runs starter-platforms"),
      ...tests("model", "evpn-tenants resource-list"),
      ...tests("integration/api", "api-discovery"),
      ...tests("vendors", "adoption discovery-coverage fabric *resource* junos-* recorded-edits small-modules"),
      ...tests("vendors", "releases"),
    ],
    story: tests("pipeline", "resources"),
  },
  {
    name: "ios and eos",
    sources: [...CLI_ENGINE, "profiles/**", "!profiles/frr/**", "simulator/shell/**", "resources/families/cli/**"],
    tests: [
      ...tests("integration/cli/campus", "*"),
      ...tests("pipeline", "campus-tickets cli-backups cli-devices cli-order cli-secrets dialect-change ios-reverts"),
      ...tests("pipeline", "own-files port-test preview-review restore"),
      ...tests("faults", "cli-*"),
      ...tests("model", "cli-lines"),
      ...tests("property/cli", "short-negations"),
      ...tests("vendors", "cli-dialogues"),
      ...tests("peers", "netlab-texts"),
    ],
    story: [...tests("pipeline", "cli-devices"), ...tests("unit/cli", "*")],
  },
  {
    name: "frr",
    sources: [...CLI_ENGINE, "plan/filters/**", "profiles/frr/**", "client/demo/frr-router.ts"],
    tests: [
      ...tests("peers", "frr-!(maintenance|checked-changes|edits|resource*)"),
      ...tests("property/cli", "!(short-negations)"),
    ],
    story: tests("unit/cli", "*"),
  },
  {
    name: "protocols",
    sources: [
      "providers/**",
      "!providers/cli/**",
      "proto/**",
      "simulator/**",
      "!simulator/shell/**",
      "profiles/*/*.yaml",
      "!profiles/frr/**",
      "codec/{netconf,gnmi}/**",
      "plan/{device,render}/**",
      "activities/device/{contact,watch}/**",
    ],
    tests: [
      ...tests("peers", "commit-classes gnmi-ygot netconf* openssh pipeline-* render-* restconf-* simulator-*"),
      ...tests("integration/simulator", "*"),
      ...tests("integration/pipeline", "example-provider pipeline-provider pipeline-quirks"),
      ...tests("pipeline", "connecting families"),
      ...tests("property/simulator", "*"),
      ...tests("vendors", "main-job management-paths"),
    ],
    story: MAIN_JOB,
  },
  {
    name: "transactions",
    sources: [
      "{activities/control,graph/locks,simulator/faults}/**",
      "{server/*,graph}/transactions/**",
      "workflows/{transaction,rollout,fleet}/**",
      "activities/*.ts",
      "activities/device/{*.ts,write/**}",
      "plan/{apply,rollout}/**",
      "providers/**",
      "contract/transaction-record.ts",
    ],
    tests: [
      ...tests("safety/sweeps", "*"),
      ...tests("faults", "device-faults interruptions fleet/*"),
      ...tests(
        "integration/activities",
        "changed-* device-memory loaded-sections lock-check paused-writes retry-options",
      ),
      ...tests("integration/pipeline", "lost-thread unanswered-secrets"),
      ...tests("pipeline", "faults overlapping-plans recovery rollout saving"),
      ...tests("crash", "apply-sigkill planning-sigkill"),
    ],
    story: tests("safety", "matrix"),
  },
  {
    name: "store",
    sources: ["graph/**", "server/*/{disk,losses,upkeep}/**"],
    tests: [
      ...tests("integration/{graph,postgres}", "*"),
      ...tests("crash", "graph-*"),
      ...tests("property/server", "*"),
      ...tests("pipeline", "clock-difference full-disk kept-history lost-data subtree-history"),
      ...tests("integration/pipeline", "pipeline-upkeep"),
    ],
    story: tests("integration/graph", "graph-store"),
  },
  {
    name: "standby",
    sources: ["graph/{backend,follow,losses}/**", "server/delivery/losses/**", "worker/standby/**"],
    tests: tests("faults/failover", "*"),
    story: tests("integration/postgres", "standby"),
  },
  {
    name: "approvals",
    sources: [
      ...nouns("plans calendars freezes policies stored"),
      "{plan/approval,plan/lifecycle,analysis/calendars,workflows/plan,services/teams}/**",
    ],
    tests: [
      ...tests("pipeline", "calendar* carried-approvals changed-permissions consent follow-ups guards held-changes"),
      ...tests("pipeline", "change-* late-windows life-cycle-intents own-changes review-roles start-gate"),
      ...tests("pipeline", "freezes policy-reload"),
      ...tests("integration/activities", "concurrent-changes plan-*"),
      ...tests("integration/api", "api-plans many-plans"),
      ...tests("integration/pipeline", "pipeline-approvals"),
    ],
    story: tests("pipeline", "guards"),
  },
  {
    name: "services",
    sources: [
      "services/**",
      "!services/{resources,discovery,procedures}/**",
      ...nouns("changes services pools ports pulls history"),
      "workflows/pulls/**",
    ],
    tests: [
      ...tests("property/services", "*"),
      ...tests("peers", "port-edits pull-families"),
      ...tests("integration/services", "!(compliance-gate)"),
      ...tests("integration/api", "api-desired api-history api-nested api-pools api-revisions"),
      ...tests("pipeline", "definitions directory-puts emergency-change file-edits manual-plans newer-puts overrides"),
      ...tests("pipeline", "port-edits pull rollback scope"),
      ...tests("model", "port-edits"),
    ],
    story: tests("pipeline", "overrides"),
  },
  {
    name: "model of the product",
    sources: [
      "server/*/{stored,plans,changes,calendars,commits,services,pools,transactions}/**",
      "plan/lifecycle/**",
      "services/{put,ownership,overrides,pools}/**",
      "workflows/plan/**",
    ],
    tests: tests("model", "examples model"),
    story: tests("model", "main-examples"),
  },
  {
    name: "model of weeks",
    sources: [
      "server/*/{stored,plans,calendars,procedures}/**",
      "{plan/approval,plan/lifecycle,analysis/calendars}/**",
      "{plan,workflows}/procedure/**",
      "workflows/plan/**",
    ],
    tests: tests("model/weeks", "*"),
    story: [],
  },
  {
    name: "devices",
    sources: [
      "{model,examples}/inventory/**",
      ...nouns("devices credentials running export secrets"),
      "{client/inventory,runtime/secrets,graph/running}/**",
      "{plan,workflows,activities/device}/device-test/**",
      "{plan,simulator}/trace/**",
      "workflows/{devices,read}/**",
      "activities/device/{*.ts,contact/**,watch/**}",
    ],
    tests: [
      ...tests(
        "pipeline",
        "credentials device-lists device-test export guessed-secrets inventory literal-secrets missing-key next-credentials running-history",
      ),
      ...tests("pipeline", "equal-devices fingerprints periodic-checks planning-windows"),
      ...tests("pipeline", "device-walk traces"),
      ...tests("peers", "vault"),
      ...tests("integration/activities", "contact-device rotate-key running-versions unchanged-devices"),
      ...tests("integration/api", "api-devices"),
      ...tests("integration/pipeline", "pipeline-drift-watch pipeline-key-rotation pipeline-secrets planted-secrets"),
    ],
    story: tests("pipeline", "inventory"),
  },
  {
    name: "planner",
    sources: ["plan/*.ts", "plan/{compare,order,section,documents,device}/**", "codec/**", "!codec/cli/**"],
    tests: [
      ...tests("property/{plan,codec,goal}", "*"),
      ...tests("pipeline", "drift-plans set-text"),
      ...tests("integration/activities", "goal-notes"),
      ...tests("vendors", "set-text"),
    ],
    story: tests("pipeline", "drift-plans"),
  },
  {
    name: "yang",
    sources: [
      "model/**",
      "runtime/schema/**",
      "test/yang/**",
      "scripts/test-yang.mjs",
      "scripts/lib/{compare-trees,pyang-*,yang-sets}.*",
    ],
    tests: [
      ...tests("property/model", "*"),
      ...tests("peers", "offline-yanglint validation-* value-yanglint yang-*"),
      ...tests("pipeline", "validation-policy when"),
      ...tests("vendors", "published-models"),
    ],
    story: tests("pipeline", "when"),
  },
  {
    name: "api and users",
    sources: [
      "{api,contract/api,runtime/api,client/mcp}/**",
      ...nouns("identity scopes agents webhooks"),
      "graph/{access,audit}/**",
    ],
    tests: [
      ...tests("integration/identity", "*"),
      ...tests("integration/api", "api-internal api-temporal-client"),
      ...tests("integration/pipeline", "pipeline-outside-clients"),
      ...tests("pipeline", "mcp notifications other-clients"),
      ...tests("peers", "generated-clients"),
    ],
    story: tests("integration/identity", "users-and-sessions"),
  },
  {
    name: "command line",
    sources: OUTPUT,
    tests: [
      ...tests("integration/client", "*"),
      ...tests("integration/api", "api-cli api-cli-plans"),
      ...tests("pipeline", "bad-input everyday quiet-plans review story"),
    ],
    story: tests("pipeline", "everyday"),
  },
  {
    name: "workflows",
    sources: ["workflows/**", "contract/{workflows,temporal}/**", "activities/control/**", "server/intent/defects/**"],
    tests: [...tests("integration/workflows", "*"), ...tests("replay", "*"), ...tests("pipeline", "defects engine")],
    story: tests("replay", "*"),
  },
  {
    name: "server",
    sources: [
      "graph/database/load-ladybug.ts",
      "{worker,runtime,deploy}/**",
      ...nouns("system workers background"),
      "Dockerfile",
      ".dockerignore",
      "docker-compose*.yml",
    ],
    tests: [
      ...tests("integration/{deployment,runtime}", "*"),
      ...tests("integration/pipeline", "pipeline-without-*"),
      ...tests("crash", "up-restarts-worker"),
      ...tests("peers", "compose-config"),
    ],
    story: MAIN_JOB,
  },
  {
    name: "stored formats",
    sources: ["graph/{journal,schema,backup,start}/**", "plan/documents/**"],
    tests: tests("compat", "* */upgrade"),
    story: tests("compat", "format-version"),
  },
  {
    name: "manual",
    sources: [
      "*.md",
      "{docs,examples}/**/*.md",
      "docs/images/**",
      "scripts/docs/**",
      ...OUTPUT,
      "examples/{lab,brownfield,demo,starter}/**",
    ],
    tests: tests("integration/docs", "*"),
    story: tests("unit/docs", "*"),
  },
];
