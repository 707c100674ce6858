/** XML or JSON as it is copied from a device's command line. */

const TERMINAL_LINES: readonly RegExp[] = [
  /^$/u,
  // A prompt, perhaps with a command.
  /^[*!]*\w[\w.@:/()~-]*(?<!--)[#>$][^<>{}]*$/u,
  // The line above the prompt in Junos, SR OS and SR Linux.
  /^\{(?:master|backup|primary|secondary|linecard)[\w:-]*\}(?:\[edit\])?$/u,
  /^[*!]*(?:\(\w+\))?\[(?:edit|(?:\w+:)?\/?(?:configure)?)\]$/u,
  /^--\{[^{}]*\}--\[ *\]--$/u,
  // Headers and footers of IOS XE, IOS XR and SR OS.
  /^(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) \w{3} +\d+ [\d:.]+ [\w+:-]+$/u,
  /^(?:!! )?Building configuration\.\.\.$|^Current configuration ?: \d+ bytes$|^end$/u,
  /^(?:##?|!!?) [^<>{}]*$|^!$/u,
];
const MAX_LINE = 500;

/**
 * Removes the prompts and headers around the data, and keeps its line numbers. Any other text stays for the reader to refuse,
 * because it may say that the output is incomplete.
 */
export function withoutTerminalLines(text: string): string {
  let start = 0;
  for (
    let next = text.indexOf("\n");
    next >= 0 && isTerminalLine(text.slice(start, next));
    next = text.indexOf("\n", start)
  )
    start = next + 1;
  if (!/^\s*(?:<|(?:\[\s*)?\{\s*["}])/u.test(text.slice(start))) return text;
  let end = text.length;
  for (
    let last = text.lastIndexOf("\n");
    last > start && isTerminalLine(text.slice(last, end));
    last = text.lastIndexOf("\n", end - 1)
  )
    end = last;
  const [head, tail] = [text.slice(0, start), text.slice(end)];
  return (head + tail).trim() === "" ? text : head.replace(/[^\n]/gu, "") + text.slice(start, end);
}

function isTerminalLine(line: string): boolean {
  return line.length <= MAX_LINE && TERMINAL_LINES.some((pattern) => pattern.test(line.trim()));
}
