import type { Checkout } from "../../../contract/api/ci/commits.ts";
import { isAtOrBelow } from "../../../model/path.ts";
import type { SubmittedFiles } from "../../../services/documents/origins.ts";
import type { Session } from "../session.ts";
import { openClone, readCheckout, refuseOtherFiles } from "./git-checkout.ts";

/** The commit of `service put --commit`. */
export async function namedCommit(
  session: Session,
  revision: string,
  { paths, files, directories = [] }: SubmittedFiles & { readonly paths: readonly string[] },
): Promise<Checkout> {
  const clone = await openClone(session, paths);
  const checkout = await readCheckout(session, clone, revision, (origin) =>
    directories.some((each) => isAtOrBelow(each, origin)),
  );
  await refuseOtherFiles(
    clone,
    checkout.id,
    files.map(({ name }) => name),
  );
  return { ...checkout, commits: undefined };
}
