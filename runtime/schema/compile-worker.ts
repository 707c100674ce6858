/** Entry point of the thread that compiles one module set and replies with its schema document. */
import { parentPort, workerData } from "node:worker_threads";
import { ok } from "../../model/diagnostic.ts";
import { compileYang } from "../../model/yang/compile-yang.ts";
import { schemaToDocument } from "../../model/yang/schema-document.ts";
import type { CompileJob } from "./compile-thread.ts";

const { sources, options } = workerData as CompileJob;
const compiled = compileYang(sources, options);
parentPort?.postMessage(compiled.kind === "ok" ? ok(schemaToDocument(compiled.value, compiled.warnings)) : compiled);
