import { expect, test } from "vitest";
import { digestOf } from "../../../graph/canonical-json.ts";
import { cachedTree, treeOfContent } from "../../../graph/documents/content-trees.ts";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { recallReply, rememberReply } from "../../../providers/transport/reply-cache.ts";
import { releaseCachesIfFull } from "../../../worker/process/release-caches.ts";
import { valueOf } from "../../support/results.ts";

const MODULE = `module m { namespace "urn:m"; prefix m; leaf a { type string; } }`;
const schema = valueOf(compileYang([{ name: "m", text: MODULE }], { implement: "all", features: "all" }));

test("cached trees and replies are dropped once a third of the heap is live", () => {
  const text = '{"m:a":"x"}';
  treeOfContent(schema, text);
  const reply = { digest: "d", bytes: 1, schema, defaultsMode: "explicit", runs: new Map() } as Parameters<
    typeof rememberReply
  >[1];
  rememberReply("r1", reply);
  const cached = (): boolean[] => [cachedTree(schema, digestOf(text)), recallReply("r1", reply)].map(Boolean);

  releaseCachesIfFull({ used_heap_size: 1000, heap_size_limit: 4000 });
  expect(cached()).toEqual([true, true]);
  releaseCachesIfFull({ used_heap_size: 1400, heap_size_limit: 4000 });
  expect(cached()).toEqual([false, false]);
});
