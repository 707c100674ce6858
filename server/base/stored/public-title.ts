/** The title of a plan in Temporal's UI, which has no login. Unless its author gave it, it quotes no configuration. */
import { givenTitle } from "../../../contract/attribution.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import { titleWithoutValues } from "../../../plan/review/plan-title.ts";
import type { CacheContext, CacheKind } from "../caches.ts";
import { readHeader } from "./plan-document.ts";
import { planContents } from "./stored-plan.ts";

interface Titled {
  readonly title: string;
}

const TITLES: CacheKind<Titled> = { name: "public-titles", bytes: () => 500 };

/** It is only displayed, so documents that cannot be read are left to the steps that depend on them. */
export function publicTitle({ store, caches }: CacheContext, plan: PlanRecord): Promise<string> {
  const read = async (): Promise<Titled> => {
    const { options = {}, notes } = plan.direction === "export" ? {} : await planContents(store, plan);
    return {
      title: givenTitle(options) ?? titleWithoutValues({ ...(await readHeader(store, plan.digest)), ...notes }),
    };
  };
  return caches.load(TITLES, plan.digest + plan.contents, read).then(
    ({ title }) => title,
    () => plan.direction,
  );
}
