import { Fragment, type ReactNode } from "react";
import type { Item } from "../../model/item.ts";
import { type Value, displayValue } from "../../model/value.ts";
import { stepWords } from "../../plan/review/path-words.ts";
import { visibleText } from "../../model/visible-text.ts";
import { stepOf } from "../../model/paths/path-text.ts";
import { minuteText } from "../../plan/text/time-text.ts";
import { teamZone } from "../api/time-zone.ts";

/** Text from a user or device. React escapes markup; this also shows control characters and isolates the direction. */
export function Text({ children = "" }: { readonly children: string | undefined }): ReactNode {
  return <bdi>{visibleText(children)}</bdi>;
}

/** A name or id. It wraps only if it is longer than a whole line. */
export function Name({ children = "" }: { readonly children: string | undefined }): ReactNode {
  return <bdi className="ident">{visibleText(children)}</bdi>;
}

const HYPHENATED = /((?<!\S)(?=\S{3,36}(?!\S))\S+-\S+)/u;

/** A sentence in which names do not wrap at their hyphens. */
export function Sentence({ children }: { readonly children: string }): ReactNode {
  const parts = visibleText(children).split(HYPHENATED);
  return (
    <bdi>
      {parts.map((part, index) =>
        index % 2 === 0 ? (
          part
        ) : (
          <span key={index} className="ident">
            {part}
          </span>
        ),
      )}
    </bdi>
  );
}

const PATH_PART = /\/?[^/[]+|\[(?:'[^']*'|"[^"]*"|[^\]'"])*\]|./gsu;

/** An instance path. It wraps between steps, and before keys. */
export function Path({ children }: { readonly children: string }): ReactNode {
  return (
    <code className="path" dir="ltr">
      {visibleText(children)
        .match(PATH_PART)
        ?.map((part, index) => (
          <span key={index}>{part}</span>
        ))}
    </code>
  );
}

const PATH_IN_TEXT = /(?<!\S)(\/\S+\/\S+)/u;

/** It may quote a person's comment or a device's error, and keeps their line breaks. */
export function Message({ children }: { readonly children: string }): ReactNode {
  return children.split(/\r?\n/u).map((line, index) => (
    <Fragment key={index}>
      {index > 0 && <br />}
      <MessageLine>{line}</MessageLine>
    </Fragment>
  ));
}

/** A path in it wraps between its steps. */
function MessageLine({ children }: { readonly children: string }): ReactNode {
  return children
    .split(PATH_IN_TEXT)
    .map((part, index) =>
      index % 2 === 0 ? <Sentence key={index}>{part}</Sentence> : <Path key={index}>{part}</Path>,
    );
}

export function Code({ children }: { readonly children: string | undefined }): ReactNode {
  return (
    <code>
      <Text>{children}</Text>
    </code>
  );
}

export function Time({ at }: { readonly at: string | undefined }): ReactNode {
  if (at === undefined) return null;
  return (
    <time dateTime={at} title={new Date(at).toLocaleString()}>
      {minuteText(Date.parse(at), teamZone())}
    </time>
  );
}

export function valueLabel(value: Value): string {
  return value.kind === "plain" && value.type === "string" ? JSON.stringify(value.text) : displayValue(value);
}

/** Empty for a node whose path says everything. */
export function itemLabel(item: Item | undefined): string {
  if (item?.kind === "leaf") return valueLabel(item.value);
  if (item?.kind === "anydata") return item.content;
  return item?.kind === "order" ? item.order.map((key) => stepWords(stepOf(key))).join(", ") : "";
}
