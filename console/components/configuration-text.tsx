/** A whole configuration. It is one text node, so that the browser's search finds any line and long ones stay fast. */
import { type ReactNode, useMemo } from "react";
import type { DeviceView } from "../../contract/api/devices/views.ts";
import { visibleBlock } from "../../model/visible-text.ts";
import { matchingLines } from "../../plan/review/text-rows.ts";
import { linesOf } from "../../plan/text/unified-diff.ts";
import { download } from "./download.ts";
import { Choice } from "./filter-form.tsx";
import { Search, shownOf } from "./search.tsx";
import { useFilter } from "./url-state.ts";

const FORMATS = { text: "Text", xml: "XML", json: "JSON" };
const EXTENSIONS = { text: "txt", xml: "xml", json: "json" };
export type Format = keyof typeof FORMATS;

/** The format in the URL, and its select. A CLI device has only its lines. */
export function useFormat({ provider }: DeviceView): readonly [Format, ReactNode] {
  const [wanted, setFormat] = useFilter("as");
  if (provider === "cli") return ["text", null];
  const format = wanted === "xml" || wanted === "json" ? wanted : "text";
  return [format, <Choice label="Format" options={FORMATS} value={format} onChange={setFormat} />];
}

interface TextProps {
  readonly text: string;
  readonly format: Format;
  /** Of the downloaded file, without the extension. */
  readonly name: string;
}

export function ConfigurationText({ text, format, name }: TextProps): ReactNode {
  const [filter, setFilter] = useFilter("q");
  const lines = useMemo(() => linesOf(visibleBlock(text)), [text]);
  const shown = useMemo(() => matchingLines(lines, filter), [lines, filter]);
  return (
    <>
      <div className="toolbar row">
        <Search label="Filter lines" value={filter} onChange={setFilter} />
        <span className="muted" role="status">
          {shownOf(shown.length, lines.length, "line")}
        </span>
        <button type="button" onClick={() => download(`${name}.${EXTENSIONS[format]}`, text)}>
          Download
        </button>
      </div>
      {shown.length === 0 ? (
        <p className="empty">{lines.length === 0 ? "The configuration is empty." : "No line matches the filter."}</p>
      ) : (
        <pre className="configuration" role="group" aria-label="Configuration text" tabIndex={0}>
          {shown.join("\n")}
        </pre>
      )}
    </>
  );
}
