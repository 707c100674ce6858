/** Sends a directory of the checkout to the server. */
import { stat } from "node:fs/promises";
import { posix, relative, sep } from "node:path";
import type { CiApplyRequest, CiContent } from "../../../contract/api/ci/requests.ts";
import type { CiJobView } from "../../../contract/api/ci/views.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { type ChangeFlags, type RepairFlags, changeOptions, repairOf } from "../changes/change.ts";
import { readDocuments } from "../services/service-files.ts";
import type { Session } from "../session.ts";
import { type Clone, openClone, readCheckout, refuseOtherFiles } from "./git-checkout.ts";
import { checkoutProcedures } from "./checkout-procedures.ts";

export interface JobFlags extends ChangeFlags, RepairFlags {
  readonly repository?: string;
}

export async function openDirectory(session: Session, folder: string): Promise<Clone> {
  if (!(await stat(folder).catch(() => undefined))?.isDirectory()) throw usageError(`${folder} is not a directory`);
  return openClone(session, [folder]);
}

/** If the files cannot be sent, the problem is, so that the pull request does not keep an earlier success. */
export async function startJob(
  session: Session,
  { folder, flags }: { readonly folder: string; readonly flags: JobFlags },
  send: (request: CiApplyRequest) => Promise<CiJobView>,
): Promise<CiJobView> {
  const clone = await openDirectory(session, folder);
  const [directory = "."] = clone.paths;
  const isOwn = (origin: string): boolean => (origin.split("/").slice(1).join("/") || ".") === directory;
  const checkout = await readCheckout(session, clone, "HEAD", isOwn);
  const request = { repository: flags.repository, directory, checkout };
  const sendProblem = ({ body: { code, message, remedy } }: CliError): Promise<CiJobView> => {
    const ofProcedure = code === "procedure-file" && { code: "ci-procedure" as const, remedy };
    return send({ ...request, content: { problem: message.slice(0, 4000), ...ofProcedure } });
  };
  let content: CiContent;
  try {
    const { put, procedures } = await readDocuments([folder], { prune: true, origin: directory }, session);
    const { files, skipped } = put;
    const names = files.map(({ name }) => name);
    await refuseOtherFiles(clone, checkout.id, names);
    const options: CiContent["options"] & { mode?: string } = await changeOptions(flags);
    delete options.mode;
    content = {
      files: files.map(({ name, text }) => ({
        name: posix.join(directory, ...relative(folder, name).split(sep)),
        text,
      })),
      skipped: skipped?.map((each) => posix.normalize(each)),
      ...(procedures.length > 0 && { procedures: await checkoutProcedures(clone, checkout.id, procedures) }),
      options,
      allTargets: flags.allTargets,
      ...(flags.repair && { repair: repairOf(flags, false) }),
    };
  } catch (error) {
    if (error instanceof CliError) return sendProblem(error);
    throw error;
  }
  return send({ ...request, content }).catch((error: unknown) => {
    if (error instanceof CliError && error.body.code === "bad-request") return sendProblem(error);
    throw error;
  });
}
