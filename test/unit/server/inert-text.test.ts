import { expect, test } from "vitest";
import { inertText } from "../../../server/integrations/webhooks/inert-text.ts";

test.each([
  ["<!channel> <@U123> <at>Anna</at>", "＜!channel> ＜＠U123> ＜at>Anna＜/at>"],
  ["@all x@everyone &#64;here", "＠all x＠everyone ＆#64;here"],
  ["[docs](HTTPS://example.net) WWW.example.net", "[docs]（HTTPS：//example.net) WWW．example.net"],
  ["**a** _b_ ~c~ `d` ||e||", "＊＊a＊＊ ＿b＿ ～c～ ｀d｀ ｜｜e｜｜"],
  ["# one\n\n> two\u202e", "＃ one > two\\u{202e}"],
])("markup is replaced in %j", (text, shown) => {
  expect(inertText(text)).toBe(shown);
});

test.each(["mtu 1500 -> 9000 on Gi1/0/5", "interface[name=eth_0] (R&D, #12)", "2001:db8::1 on sw1.example.net"])(
  "the words of a network stay as they are: %s",
  (text) => {
    expect(inertText(text)).toBe(text);
  },
);
