/** The files of a new repository, made from the package's examples and schemas. */
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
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
  const renamed = (text: string): string => text.replaceAll("network/", `${directory}/`);
  const files = (await listFiles(starter, /./u, "strict")).map((path) => ({
    path: renamed(relative(starter, path)),
    text: renamed(readFileSync(path, "utf8")),
  }));
  return [
    ...files,
    ...["definitions", "services"].map((name) => ({ path: `${directory}/${name}/.gitkeep`, text: "" })),
  ];
}

export function workflowFile(forge: Forge, directory: string, branch: string): NewFile {
  const text = packaged("examples", "ci", `${forge}.yml`)
    .replace(/^# Copy to .*?(?=Add the)/su, "# ")
    .replace("see forks.yml", "see examples/ci/forks.yml in Tenure's package")
    .replace(/\b(?:network|main)\b/gu, (word) => (word === "main" ? branch : directory));
  return { path: WORKFLOW_PATHS[forge], text };
}

const SCHEMAS = ".vscode/schemas";

/** Any other kind is a resource. */
const SCHEMA_OF_KIND = {
  definition: "service-definition",
  service: "service-instance",
  test: "service-test",
  compliance: "compliance",
  pool: "pool",
};

/** One file can hold documents of several kinds, so the editor gets one schema that selects by `kind`. */
export function settingsFiles(directory: string): readonly NewFile[] {
  const json = (path: string, value: object): NewFile => ({ path, text: `${JSON.stringify(value, undefined, 2)}\n` });
  const byKind = Object.entries(SCHEMA_OF_KIND).reduce<object>(
    (otherwise, [kind, name]) => ({
      if: { type: "object", required: ["kind"], properties: { kind: { const: kind } } },
      // oxlint-disable-next-line unicorn/no-thenable -- a keyword of JSON Schema
      then: { $ref: `${name}.schema.json` },
      else: otherwise,
    }),
    { $ref: "resource.schema.json" },
  );
  return [
    json(".vscode/extensions.json", { recommendations: ["redhat.vscode-yaml"] }),
    json(".vscode/settings.json", {
      "yaml.schemas": { [`./${SCHEMAS}/document.schema.json`]: [`${directory}/**/*.yaml`, `${directory}/**/*.yml`] },
    }),
    json(`${SCHEMAS}/document.schema.json`, { $schema: "https://json-schema.org/draft/2020-12/schema", ...byKind }),
    ...[...Object.values(SCHEMA_OF_KIND), "resource"].map((name) => ({
      path: `${SCHEMAS}/${name}.schema.json`,
      text: packaged("docs", "schemas", `${name}.schema.json`),
    })),
    { path: ".gitignore", text: "# Tenure's data, and credentials\n.tenure/\n*.env\n*.key\n*.pem\n" },
  ];
}
