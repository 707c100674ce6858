/** The entry point: how a subject is read on the devices of one model. */
import { setSyntaxOf } from "../../codec/set-text/syntax.ts";
import { pathReader } from "./path-reader.ts";
import { resourceReader } from "./resource-reader.ts";
import type { NodeReader, QueryModel, Subject, Unanswerable, LinesSubject } from "./subject.ts";
import { linesReader } from "./lines-reader.ts";
import { setLinesReader } from "./set-lines-reader.ts";

/** Depends on no data, so keep it for all devices of the model. Tell the results apart with `"read" in reader`. */
export function nodeReader(subject: Subject | LinesSubject, model: QueryModel): NodeReader | Unanswerable {
  if ("lines" in subject) {
    const syntax = setSyntaxOf(model.schema);
    return syntax === undefined ? linesReader(subject, model) : setLinesReader(syntax, subject, model);
  }
  return "path" in subject ? pathReader(subject.path, model, subject.reads) : resourceReader(subject.kind, model);
}
