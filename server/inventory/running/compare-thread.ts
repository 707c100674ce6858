/** The thread of `compare-contents.ts`. */
import type { ReadDocument } from "../../../graph/documents/typed-documents.ts";
import { serveParent } from "../../../runtime/threads/thread-calls.ts";
import { type CompareThread, REQUEST_ERRORS, received } from "./compare-messages.ts";
import { contentDiff } from "./content-diff.ts";
import { changeBetween } from "./version-change.ts";

const jobs: CompareThread = {
  async compare(before, after) {
    const old = await received(read, before);
    const next = await received(read, after);
    return changeBetween(old, next);
  },
  async diff(before, after, options) {
    const old = before && (await received(read, before));
    const next = await received(read, after);
    return contentDiff(old, next, options);
  },
};

const { read } = serveParent<{ read: ReadDocument }>(jobs, REQUEST_ERRORS);
