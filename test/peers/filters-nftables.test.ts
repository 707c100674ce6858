/** The Linux kernel checks what the product says about random edits of access lists, with real packets. */
import { expect, test } from "vitest";
import { boundaryPackets } from "../support/filters/boundary-packets.ts";
import { diceOf } from "../support/filters/dice.ts";
import { Filters } from "../support/filters/filter-lines.ts";
import { kernelActions, missingNftables } from "../support/filters/nftables.ts";
import { fateFrom } from "../support/filters/packet-action.ts";
import { packetRules } from "../support/filters/packet-rules.ts";
import { answersFrom, claimsOf, contradictions } from "../support/filters/product-answer.ts";
import { randomEdit } from "../support/filters/random-edits.ts";
import { packetTest } from "../support/filters/traffic-text.ts";
import { describePeer } from "../support/peer-suite.ts";
import { runCount, testSeed } from "../support/seed.ts";

const EDITS = runCount(13, 200);
const PACKETS_OF_AN_EDIT = 500;

function attachedRules(platform, family, { text, attached }) {
  return packetRules(platform, family, new Filters(platform, text).get("access list", attached, family));
}

/** The two are equal unless the result depends on the release or the hardware. */
function possibleFates(actions) {
  return ["permit", "deny"].map((choice) => fateFrom(...actions.map((action) => action.replace("either", choice))));
}

/** A packet must be in the text of an item with its fate, and in no other. */
function misdescribed(change, packets, fates) {
  const items = claimsOf(change).map(({ text, fate }) => ({ text, fate, includes: packetTest(text) }));
  const isWhole =
    change.verdict !== "unknown" && !change.isAbridged && items.every(({ includes }) => includes !== undefined);
  return packets.flatMap((packet, id) => {
    const fate = fates[id];
    if (fate === undefined) return [];
    const including = items.filter(({ includes }) => includes?.(packet));
    const isMissing = isWhole && fate !== "same" && including.length === 0;
    const texts = isMissing ? ["no item"] : including.filter((item) => item.fate !== fate).map(({ text }) => text);
    return texts.map((text) => `${JSON.stringify(packet)} is ${fate}, but in ${text}`);
  });
}

describePeer("nftables", missingNftables(), () => {
  for (let at = 0; at < EDITS; at++) {
    const number = Math.abs(testSeed()) * EDITS + at;
    const dice = diceOf(number);
    const { platform, family, edit, before, after } = randomEdit(dice, number);

    test(`agrees on edit ${number}: ${platform}, ${family}, ${edit}`, async () => {
      const texts = `${before.text}\nbecomes\n\n${after.text}`;
      const answerFor = await answersFrom(platform, before.text);
      const { filters } = await answerFor(after.text);
      expect(filters, texts).toHaveLength(1);
      const [change] = filters;
      const claims = claimsOf(change);
      const lists = [before, after].map((side) => attachedRules(platform, family, side));
      const packets = [
        ...claims.map(({ example }) => example),
        ...boundaryPackets(dice, family, lists, PACKETS_OF_AN_EDIT),
      ];

      const actions = kernelActions(family, lists, packets);
      const fates = actions.map((pair) => fateFrom(...pair));

      const wrongExamples = claims.filter(({ fate }, id) => !possibleFates(actions[id]).includes(fate));
      expect(wrongExamples, texts).toEqual([]);
      const faults = packets.flatMap((packet, id) =>
        fates[id] === undefined ? [] : contradictions(change, packet, fates[id]),
      );
      expect(faults.slice(0, 3), texts).toEqual([]);
      expect(misdescribed(change, packets, fates).slice(0, 3), texts).toEqual([]);
      const mayBeUnknown = family === "ipv6";
      expect(
        change.unknown.filter((reason) => !(mayBeUnknown && reason.includes("implicit"))),
        texts,
      ).toEqual([]);
    });
  }
});
