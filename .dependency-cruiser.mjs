// Who may import whom: the import table of the architecture, one rule a row. test/broken/ tries every pair of folders
// against these rules, so a rule that matches nothing does not pass unnoticed.
import {
  pureFolders,
  pureNpmPackages,
  serverLayers,
  sourceFolders,
  workflowNpmPackages,
} from "./scripts/lib/layers.mjs";

const pureBesidesWorkflows = pureFolders.filter((folder) => folder !== "workflows");
const ours = `^(${sourceFolders.join("|")})/`;
const escape = (text) => text.replace(/[.*+?^${}()|[\]\\/]/g, "\\$&");
const folders = (names) => names.map((name) => `^${name}/`);

/** One row: code in `folder` may import that folder itself and whatever `allowed` (patterns) matches, nothing else of ours. */
const row = (folder, allowed, comment) => ({
  name: `${folder}-imports`,
  comment,
  severity: "error",
  from: { path: `^${folder}/` },
  to: { path: ours, pathNot: [`^${folder}/`, ...allowed] },
});

/** Pure code may use packages that are pure themselves and nothing of Node. */
const pureNpm = (name, fromFolders, packages) => ({
  name,
  comment:
    "Pure folders use only the packages listed in scripts/lib/layers.mjs. Move the code that needs more to an I/O folder.",
  severity: "error",
  from: { path: fromFolders.map((folder) => `^${folder}/`) },
  to: { couldNotResolve: false, pathNot: [ours, ...packages.map((npm) => `(^|/)node_modules/${escape(npm)}/`)] },
});

/** A file of server/ that is in no layer cannot be imported by one. */
const serverLayer = (layer, index) => ({
  name: "server-layers",
  comment: "A layer of server/ uses only lower layers. Move the caller up, or the part that it needs down.",
  severity: "error",
  from: { path: `^server/${layer}/` },
  to: { path: "^server/", pathNot: folders(serverLayers.slice(0, index + 1).map((each) => `server/${each}`)) },
});

const apiWithoutSchemas = "^contract/api/(client|protocol|history/revision-blocks|compliance/report/[^/]+)\\.ts$";
const providerInterfaces = "^providers/(capability|read|read-state|subscribe|write|error|registry)\\.ts$";
const providerShared = ["^providers/[^/]+$", "^providers/transport/"];

export default {
  forbidden: [
    row("model", [], "model/ is the bottom: it knows YANG-shaped data and nothing else of ours."),
    row("codec", folders(["model"]), "codec/ turns bytes into model values; whatever needs more belongs above it."),
    row(
      "plan",
      folders(["model", "codec"]),
      "plan/ compares and orders; services, files and devices are not its matter.",
    ),
    row("hosts", folders(["model", "codec"]), "hosts/ compiles the goal files of hosts from a site model."),
    row(
      "analysis",
      folders(["model", "codec", "plan", "resources", "services"]),
      "analysis/ answers questions about configuration and state; it changes neither.",
    ),
    row("resources", folders(["model"]), "resources/ is vendor-neutral kinds over model."),
    {
      name: "families-through-registry",
      comment: "Only resources/families.ts names a model family. Ask it for the family of a device.",
      severity: "error",
      from: { path: ours, pathNot: ["^resources/families(/|\\.ts$)", "^test/"] },
      to: { path: "^resources/families/" },
    },
    {
      name: "families-stand-alone",
      comment: "A model family uses no other, except the OpenConfig state model. Move common code to resources/.",
      severity: "error",
      from: { path: "^resources/families/([^/]+)/" },
      to: {
        path: "^resources/families/",
        pathNot: ["^resources/families/$1/", "^resources/families/openconfig/status\\.ts$"],
      },
    },
    row(
      "services",
      folders(["model", "codec", "plan", "resources"]),
      "services/ compiles definitions to items; what talks to the world takes its results.",
    ),
    row(
      "contract",
      folders(["model", "plan", "services", "analysis", "resources"]),
      "contract/ is what workflows, activities and clients agree on; it names types of the pure folders below it.",
    ),
    {
      name: "contract-imports-types-only",
      comment:
        "Outside contract/api/, contract/ takes only types from other folders (`import type`), so loading it loads nothing else.",
      severity: "error",
      from: { path: "^contract/", pathNot: "^contract/api/" },
      to: { path: ours, pathNot: "^contract/(?!api/)", dependencyTypesNot: ["type-only"] },
    },
    {
      name: "clients-load-no-schemas",
      comment: "Loading the API's schemas would slow every command. Use `import type`; constants go in protocol.ts.",
      severity: "error",
      from: { path: ["^(client|console|workflows|runtime)/", apiWithoutSchemas] },
      to: { path: "^contract/api/", pathNot: apiWithoutSchemas, dependencyTypesNot: ["type-only"] },
    },
    row(
      "workflows",
      folders(["contract", "plan", "model"]),
      "Workflows run in Temporal's sandbox: reach the world through activities named in contract/.",
    ),
    row("proto", [], "proto/ is generated and stands alone."),
    row(
      "runtime",
      [...folders(["contract", "model"]), "^codec/input/decode-file\\.ts$"],
      "runtime/ is machine matters that every process shares; it knows contract/, and model/ for the schema cache.",
    ),
    row(
      "graph",
      folders([...pureBesidesWorkflows, "runtime"]),
      "graph/ stores; it starts no workflow and calls no provider.",
    ),
    {
      name: "simulator-knows-no-dialect",
      comment: "A simulated shell that used the predictor or a profile would agree with them by construction.",
      severity: "error",
      from: { path: "^(simulator/|codec/(?!cli/))" },
      to: { path: "^codec/cli/" },
    },
    {
      name: "graph-only-stores",
      comment:
        "Rules belong in server/. Only approvals are counted here, because that must be atomic with their write.",
      severity: "error",
      from: { path: "^graph/" },
      to: {
        path: "^(plan|services|analysis|resources|hosts)/",
        pathNot: "^plan/approval/approvals\\.ts$",
        dependencyTypesNot: ["type-only"],
      },
    },
    {
      name: "providers-shared-imports",
      comment:
        "Shared provider code (providers/*.ts, providers/transport/) knows no protocol folder; it may name a plan.",
      severity: "error",
      from: { path: providerShared },
      to: {
        path: ours,
        pathNot: [
          ...providerShared,
          "^runtime/(cache-budget|compressed-text|user-file)\\.ts$",
          ...folders(["model", "codec", "plan", "resources"]),
        ],
      },
    },
    {
      name: "providers-each-imports",
      comment: "A provider uses the shared code and any client/, never another vendor or family. Move common code up.",
      severity: "error",
      from: { path: "^providers/([^/]+)/", pathNot: ["^providers/(transport|gnmi)/"] },
      to: {
        path: ours,
        pathNot: [
          "^providers/$1/",
          ...providerShared,
          "^providers/[^/]+/client/",
          ...folders(["model", "codec", "plan", "resources"]),
        ],
      },
    },
    {
      name: "providers-gnmi-imports",
      comment: "As every provider, and the generated protocol in proto/.",
      severity: "error",
      from: { path: "^providers/gnmi/" },
      to: {
        path: ours,
        pathNot: [
          "^providers/gnmi/",
          ...providerShared,
          "^providers/[^/]+/client/",
          ...folders(["model", "codec", "plan", "resources", "proto"]),
        ],
      },
    },
    row(
      "server",
      [...folders([...pureBesidesWorkflows, "graph", "runtime"]), providerInterfaces],
      "server/ holds the rules. It does not know its callers, the routes and the activities.",
    ),
    ...serverLayers.map(serverLayer),
    {
      name: "no-frameworks-in-rules",
      comment: "HTTP belongs in api/, and Temporal's SDK in activities/ or behind runtime/temporal/.",
      severity: "error",
      from: { path: "^(server|graph)/" },
      to: { path: "(^|/)node_modules/(fastify|@fastify|@temporalio)/" },
    },
    {
      name: "adapters-use-server",
      comment: "Routes and control activities reach the store through server/.",
      severity: "error",
      from: { path: "^(api|activities/control)/" },
      to: { path: "^graph/", dependencyTypesNot: ["type-only"] },
    },
    {
      name: "worker-only-wires",
      comment: "Rules about plans and services belong in server/.",
      severity: "error",
      from: { path: "^worker/", pathNot: "^worker/settings/" },
      to: { path: "^(plan|services|analysis|resources|codec)/", dependencyTypesNot: ["type-only"] },
    },
    row(
      "activities",
      [...folders([...pureBesidesWorkflows, "graph", "runtime", "server"]), providerInterfaces],
      "Activities see providers through providers/{capability,read,read-state,subscribe,write,error,registry}.ts only; worker/ chooses the providers.",
    ),
    {
      name: "devices-compare-by-profile",
      comment:
        "What a device shows is compared through plan/device/compare-device.ts, so that what is peculiar to it is forgiven everywhere or nowhere.",
      severity: "error",
      from: { path: "^(activities|server)/" },
      to: { path: "^plan/compare/compare\\.ts$" },
    },
    row("api", folders([...pureBesidesWorkflows, "graph", "runtime", "server"]), "api/ adapts HTTP to server/."),
    row(
      "simulator",
      [...folders(["model", "codec", "proto"]), "^runtime/user-file\\.ts$"],
      "The simulator shares no provider code, or it would test itself.",
    ),
    row(
      "worker",
      folders([
        ...pureBesidesWorkflows,
        "proto",
        "runtime",
        "graph",
        "server",
        "providers",
        "activities",
        "api",
        "simulator",
      ]),
      "worker/ wires everything but the command line; workflows go to the bundler by path, never by import.",
    ),
    row(
      "client",
      folders([...pureBesidesWorkflows, "runtime"]),
      "The command line asks the API and Temporal; it opens no graph.",
    ),
    row("console", folders(pureBesidesWorkflows), "The console runs in a browser and uses only the public API."),
    // scripts/, bench/ and test/ may import anything. No other row allows them, so nothing imports them.
    pureNpm(
      "pure-npm-packages",
      pureBesidesWorkflows.filter((folder) => folder !== "contract"),
      pureNpmPackages,
    ),
    // The payload and failure converters, which workers, clients and the sandbox share.
    pureNpm("contract-npm-packages", ["contract"], [...pureNpmPackages, "@temporalio/common"]),
    pureNpm("workflow-npm-packages", ["workflows"], [...pureNpmPackages, ...workflowNpmPackages]),
    {
      name: "ladybug-through-loader",
      comment: "`lbug` works only after its install script. Import its types, and call graph/database/load-ladybug.ts.",
      severity: "error",
      from: { path: "^graph/" },
      to: { path: "(^|/)node_modules/lbug/", dependencyTypesNot: ["type-only"] },
    },
    {
      name: "no-cycles",
      comment: "Two files that import each other are one concept, or one of them knows too much.",
      severity: "error",
      from: { path: ours, pathNot: "^test/" },
      to: { circular: true },
    },
    {
      name: "no-cycles-in-tests",
      comment: "Tests are not type-checked, so only imports of values count there.",
      severity: "error",
      from: { path: "^test/" },
      to: { circular: true, viaOnly: { dependencyTypesNot: ["type-only"] } },
    },
    {
      name: "no-unresolvable",
      comment: "The import names a file or package that does not exist.",
      severity: "error",
      // The first import a client that their test generates, the second packages that are installed on demand.
      from: { path: ours, pathNot: ["^test/peers/api-clients/", "^scripts/docs/"] },
      to: { couldNotResolve: true },
    },
  ],
  options: {
    doNotFollow: { path: "node_modules" },
    exclude: { path: "^dist/" },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: "tsconfig.node.json" },
    enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["import", "node", "default", "types"] },
  },
};
