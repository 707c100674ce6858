import { z } from "zod";
import { REST_REASONS } from "../../../services/discovery/findings.ts";
import { loadShape } from "../changes/requests.ts";
import { startedRun, strings } from "../common.ts";
import type { RouteTable } from "../route.ts";
import type { Output } from "../schema.ts";

const text = z.string().min(1);
const file = z.strictObject({ name: text, text: z.string() });

const pullRequest = z.strictObject({
  files: z.array(file).describe("The documents of the directory. Their names are relative to it, with `/`."),
  otherPaths: z.array(text).optional().describe("Its other files. No new file gets one of these paths."),
  origin: text.optional().describe("The default is the origin from which the services of the files were put."),
  directory: text.optional().describe("Its absolute path, which is the origin of a put that names none."),
  isCommitted: z
    .boolean()
    .optional()
    .describe(
      "The files are those of a commit. Their edits then count from the last applied commit, not the last put.",
    ),
  isPreview: z
    .boolean()
    .optional()
    .describe(
      "The files will not be edited. Otherwise the server remembers the edits, for the next pull of `directory`.",
    ),
  load: z
    .strictObject({ devices: z.array(text).min(1), ...loadShape })
    .optional()
    .describe("Write only this change, which is not made in desired state."),
});
export type PullRequest = Output<typeof pullRequest>;

const pulledFile = z.object({
  path: z.string(),
  text: z.string().optional().describe("Absent if the file is to be deleted."),
  documents: z.array(z.object({ name: z.string(), change: z.enum(["added", "changed", "deleted"]) })),
});

const pullNote = z.object({
  reason: z
    .enum(["conflict", "differs", "held"])
    .describe("`conflict`: the file has another edit. `held`: a procedure has temporary changes on the device."),
  subject: z.string(),
  file: z.string().optional(),
  message: z.string(),
});

const restNode = z.object({ path: z.string(), reason: z.enum(REST_REASONS), values: z.int() });

const pulledFiles = z
  .object({
    revision: z.int(),
    origin: z.string(),
    needsCommit: z.boolean().optional().describe("A commit was applied to the origin, so a put must name one too."),
    devices: strings.describe("Those whose desired configuration was compared."),
    files: z.array(pulledFile).describe("Only those that change."),
    notPulled: z.array(pullNote).describe("The differences that the files still have."),
    rest: z
      .array(z.object({ device: z.string(), nodes: z.array(restNode) }))
      .describe("The configuration that no document can rebuild, as `tenure discover` names it."),
    otherServices: strings.describe("The services on these devices that belong to no origin."),
    warnings: strings,
  })
  .meta({ id: "PulledFiles" });
export type PulledFiles = Output<typeof pulledFiles>;

export const pullRoutes = {
  "POST /v1/pulls": {
    role: "operator",
    notForLinks: true,
    summary: "Start a run that finds the edits with which the files of a directory state desired state. Makes no plan",
    body: pullRequest,
    status: 202,
    reply: startedRun,
  },
  "GET /v1/pulls/:files": {
    role: "operator",
    summary: "Get the edited files of such a run",
    reply: pulledFiles,
  },
} as const satisfies RouteTable;
