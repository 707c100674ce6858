/** The files of a new repository, made from the package's examples and schemas. */
// oxlint-disable-next-line no-restricted-imports -- It reads only files of the package.
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { KINDS } from "../../../resources/families.ts";
import { packageRoot } from "../../../runtime/package-root.ts";
import { listFiles } from "../../list-files.ts";

interface NewFile {
  readonly path: string;
  readonly text: string;
}

export const WORKFLOW_PATHS = {
  github: ".github/workflows/tenure.yml",
  gitlab: ".gitlab-ci.yml",
  gitea: ".gitea/workflows/tenure.yml",
} as const;

export type Forge = keyof typeof WORKFLOW_PATHS;

const packaged = (...path: string[]): string => readFileSync(join(packageRoot, ...path), "utf8");

export async function exampleFiles(directory: string): Promise<readonly NewFile[]> {
  const starter = join(packageRoot, "examples", "starter");
  const renamed = (text: string): string =>
    text.replaceAll("network/", `${directory}/`).replaceAll("net/network", `net/${directory}`);
  const files = (await listFiles(starter, /./u, "strict")).map((path) => ({
    path: renamed(relative(starter, path)),
    text: renamed(readFileSync(path, "utf8")),
  }));
  return [
    ...files,
    ...["definitions", "services"].map((name) => ({ path: `${directory}/${name}/.gitkeep`, text: "" })),
  ];
}

/** The one for plans comes first. GitLab has all jobs in that one. */
export function workflowFiles(forge: Forge, directory: string, branch: string): readonly NewFile[] {
  const path = WORKFLOW_PATHS[forge];
  const plans = { path, text: workflowText(forge, directory, branch) };
  if (forge === "gitlab") return [plans];
  return [plans, { path: path.replace(".yml", "-pull.yml"), text: workflowText(`${forge}-pull`, directory, branch) }];
}

function workflowText(example: string, directory: string, branch: string): string {
  return packaged("examples", "ci", `${example}.yml`)
    .replace(/^# Copy to .*?(?=Add the)/su, "# ")
    .replace("see forks.yml", "see examples/ci/forks.yml in Tenure's package")
    .replace(/\b(?:network|main)\b/gu, (word) => (word === "main" ? branch : directory));
}

const SCHEMAS = ".vscode/schemas";

const KINDS_OF_SCHEMA = {
  "service-definition": ["definition"],
  "service-instance": ["service"],
  "service-test": ["test"],
  calendar: ["calendar"],
  compliance: ["compliance"],
  pool: ["pool"],
  resource: [...KINDS.keys(), "providerConfig"],
};

/** One file can hold documents of several kinds, and empty ones, so the editor gets one schema that selects by `kind`. */
const DOCUMENT_SCHEMA = {
  $schema: "https://json-schema.org/draft/2020-12/schema",
  required: ["kind"],
  properties: { kind: { enum: Object.values(KINDS_OF_SCHEMA).flat() } },
  allOf: Object.entries(KINDS_OF_SCHEMA).map(([name, kinds]) => ({
    if: { type: "object", required: ["kind"], properties: { kind: { type: "string", enum: kinds } } },
    then: { $ref: `${name}.schema.json` },
  })),
};

export const EDITOR_SETTINGS = ".vscode/settings.json";

export function editorSettings(directory: string): object {
  return {
    "yaml.schemas": { [`./${SCHEMAS}/document.schema.json`]: [`${directory}/**/*.yaml`, `${directory}/**/*.yml`] },
  };
}

export function settingsFiles(directory: string): readonly NewFile[] {
  const json = (path: string, value: object): NewFile => ({ path, text: `${JSON.stringify(value, undefined, 2)}\n` });
  return [
    json(".vscode/extensions.json", { recommendations: ["redhat.vscode-yaml"] }),
    json(EDITOR_SETTINGS, editorSettings(directory)),
    json(`${SCHEMAS}/document.schema.json`, DOCUMENT_SCHEMA),
    ...Object.keys(KINDS_OF_SCHEMA).map((name) => ({
      path: `${SCHEMAS}/${name}.schema.json`,
      text: packaged("docs", "schemas", `${name}.schema.json`),
    })),
    { path: ".gitignore", text: "# Tenure's data, and credentials\n.tenure/\n*.env\n*.key\n*.pem\n" },
  ];
}
