/** Events as the incoming webhooks of chat tools take them. */
import type { WebhookEvent } from "../../../contract/api/system/webhooks.ts";

export const CHAT_FORMATS = ["slack", "mattermost", "teams"] as const;
export type ChatFormat = (typeof CHAT_FORMATS)[number];

const LINK_TEXT = "Open in Tenure";

export function chatMessage(format: ChatFormat, { text, data: { url } }: WebhookEvent): object {
  const sentence = url === undefined ? text : text.slice(0, -` ${url}`.length);
  switch (format) {
    case "slack":
      return slackMessage(sentence, url);
    case "mattermost":
      // It allows only its own values in `type`, so it cannot take the event itself.
      return { text };
    case "teams":
      return teamsMessage(sentence, url);
  }
}

/** Slack shows the blocks, and uses `text` for notifications. In plain text, it makes no link of a host name. */
function slackMessage(sentence: string, url: string | undefined): object {
  const text = slackEscaped(sentence);
  const section = { type: "section", text: { type: "plain_text", text, emoji: false } };
  if (url === undefined) return { text, blocks: [section] };
  const link = { type: "mrkdwn", text: `<${slackEscaped(url)}|${LINK_TEXT}>` };
  return { text, blocks: [section, { type: "context", elements: [link] }] };
}

function slackEscaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}

/** An Adaptive Card. A TextRun has no Markdown. */
function teamsMessage(sentence: string, url: string | undefined): object {
  const content = {
    $schema: "http://adaptivecards.io/schemas/adaptive-card.json",
    type: "AdaptiveCard",
    version: "1.2",
    body: [{ type: "RichTextBlock", inlines: [{ type: "TextRun", text: sentence }] }],
    actions: url === undefined ? [] : [{ type: "Action.OpenUrl", title: LINK_TEXT, url }],
  };
  const card = { contentType: "application/vnd.microsoft.card.adaptive", contentUrl: null, content };
  return { type: "message", attachments: [card] };
}
