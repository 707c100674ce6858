import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { XmlChannel } from "../../../providers/netconf/client/xml-channel.ts";

test("large replies keep their order, also if the session ends while they wait to be parsed", async () => {
  const stream = new PassThrough();
  const names = [];
  const ended = new Promise((onEnd) => {
    new XmlChannel({
      stream,
      target: "r1",
      expectedReader: () => ({}),
      onMessage: ({ name }) => names.push(name),
      onEnd,
    });
  });
  const large = "x".repeat(70_000);
  stream.end(`<a>${large}</a>]]>]]><b/>]]>]]><c>${large}</c>]]>]]>`);
  expect([(await ended).message, names]).toEqual(["NETCONF with r1: the peer closed the session", ["a", "b", "c"]]);
});
