/** Test results as JUnit XML, with one suite for each test file. */
import { formatXml } from "../../../../codec/xml/format-xml.ts";
import { type XmlElement, type XmlNode, xmlElement, xmlText } from "../../../../codec/xml/xml-element.ts";
import { grouped } from "../../../../model/grouped.ts";
import { visibleText } from "../../../../model/visible-text.ts";
import { type CaseResult, problemLines } from "./case-result.ts";

export function junitReport(results: readonly CaseResult[]): string {
  const suites = [...grouped(results, ({ file }) => file)].map(([name, cases]) =>
    element("testsuite", { name, ...totals(cases) }, cases.map(testCase)),
  );
  const xml = formatXml(element("testsuites", { name: "tenure service test", ...totals(results) }, suites));
  if (xml.kind !== "ok") throw new Error(xml.error.message);
  return `<?xml version="1.0" encoding="UTF-8"?>\n${xml.value}\n`;
}

function totals(results: readonly CaseResult[]): Readonly<Record<string, string>> {
  return {
    tests: String(results.length),
    failures: String(results.filter(({ status }) => status === "failed").length),
    errors: String(results.filter(({ status }) => status === "error").length),
    time: results.reduce((sum, { seconds }) => sum + seconds, 0).toFixed(3),
  };
}

function testCase({ file, name = file, status, seconds, problems }: CaseResult): XmlElement {
  const details = xmlText(problems.flatMap(problemLines).map(writable).join("\n"));
  const outcome = problems
    .slice(0, 1)
    .map(({ kind, message }) => element(status === "error" ? "error" : "failure", { type: kind, message }, [details]));
  return element("testcase", { name, classname: file, file, time: seconds.toFixed(3) }, outcome);
}

function element(name: string, fields: Readonly<Record<string, string>>, children: readonly XmlNode[]): XmlElement {
  const attributes = Object.entries(fields).map(([key, value]) => ({
    namespace: "",
    prefix: "",
    name: key,
    value: writable(value),
  }));
  return xmlElement({ namespace: "", name, attributes, children });
}

/** XML has no form for most control characters, unpaired surrogates and two noncharacters. */
function writable(line: string): string {
  return visibleText(line).replace(/[\p{Cs}\ufffe\uffff]/gu, "\ufffd");
}
