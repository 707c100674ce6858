import type { ListActivities } from "../../contract/activities/fleet.ts";
import { chunksOf, headOf } from "../../contract/list.ts";
import { groupPlanned } from "../../contract/planned-devices.ts";
import { type ListStore, appendToList, loadList, loadPage, storeList } from "../../graph/documents/stored-list.ts";

export function listSteps(store: ListStore): ListActivities {
  return {
    readPage: async ({ list, ...page }) => chunksOf(await loadPage(store, list, page))[0] ?? [],

    appendPage: ({ list, items }) => appendToList(store, list, items),

    async groupPlanned({ planned, paths }) {
      const { sections, unreachable, accepted, routes, links, emptyPath } = groupPlanned(
        await loadList(store, planned),
        paths,
      );
      return {
        sections: await storeList(store, headOf(sections)),
        unreachable: await storeList(store, headOf(unreachable)),
        accepted: await storeList(store, headOf(accepted)),
        ...(routes && { routes: await storeList(store, headOf(routes)) }),
        ...(links && { links: await storeList(store, headOf(links)) }),
        emptyPath,
      };
    },
  };
}
