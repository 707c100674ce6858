/** A refusal as a list, with the line of each error. */
import type { ReactNode } from "react";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { ApiError } from "../../api/request.ts";
import { Sentence } from "../../components/text.tsx";

export interface Problem {
  /** The file name under which the text with that line was sent. */
  readonly source?: string | undefined;
  readonly line?: number | undefined;
  readonly message: string;
  /** The node, the expected form and the remedy. */
  readonly advice: readonly string[];
}

/** The file name under which the text of an editor is sent. */
export const sourceName = (key: number): string => `text ${key}`;
const SOURCE_NAME = /^text \d+$/u;

export function problemsOf(error: Error | null): readonly Problem[] {
  if (error === null) return [];
  const { diagnostics = [], omitted = 0, remedy, reasons } = error instanceof ApiError ? error.body : {};
  const whole = {
    message: error.message,
    advice: remedy === undefined || error.message.includes(remedy) ? [] : [remedy],
  };
  return [
    ...(diagnostics.length === 0 || reasons !== undefined ? [whole] : []),
    ...diagnostics.map(problemOf),
    ...(omitted === 0 ? [] : [{ message: `and ${omitted} more`, advice: [] }]),
  ];
}

interface Finding extends Pick<Diagnostic, "message" | "places"> {
  readonly expected?: string | undefined;
  readonly remedy?: string | undefined;
}

function problemOf({ message, places, expected, remedy }: Finding): Problem {
  const positions = places.flatMap((place) => (place.kind === "source" ? place.position : []));
  const { source, line } = positions.find((each) => SOURCE_NAME.test(each.source)) ?? {};
  const nodes = places.flatMap((place) => (place.kind === "instance" && line === undefined ? `At ${place.path}` : []));
  const advice = [...nodes, expected && `Expected ${expected}`, remedy && `To fix it: ${remedy}`];
  return { source, line, message, advice: advice.flatMap((each) => each ?? []) };
}

interface ProblemsProps {
  readonly title: string;
  readonly problems: readonly Problem[];
  readonly onGoTo?: ((line: number) => void) | undefined;
}

export function Problems({ title, problems, onGoTo }: ProblemsProps): ReactNode {
  if (problems.length === 0) return null;
  return (
    <div className="notice bad" role="alert">
      <strong>{title}</strong>
      <ul className="problems">
        {problems.map(({ line, message, advice }, index) => (
          <li key={index}>
            {line !== undefined && (
              <button type="button" onClick={() => onGoTo?.(line)}>
                Line {line}
              </button>
            )}
            <div>
              {[message, ...advice].map((text, at) => (
                <p key={at}>
                  <Sentence>{text}</Sentence>
                </p>
              ))}
            </div>
          </li>
        ))}
      </ul>
    </div>
  );
}
