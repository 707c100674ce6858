/** Entry point of the thread that compiles one module set and replies with its schema document. */
import { ok } from "../../model/diagnostic.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { schemaToDocument } from "../../model/yang/schema-document.ts";
import type { Compiler } from "./compile-thread.ts";
import { serveParent } from "../threads/thread-calls.ts";

serveParent({
  compile({ sources, options }) {
    const compiled = compileYang(sources, options);
    return compiled.kind === "ok" ? ok(schemaToDocument(compiled.value, compiled.warnings)) : compiled;
  },
} satisfies Compiler);
