/** The default form of a review. It has every change of a device and every warning that is particular to the plan. */
import { limitLines, transportLimits } from "../../text/device-limits.ts";
import type { PlanReview, ReviewBlock } from "../review.ts";

/** `showAll` tells how to get the full form. It is stated once, in the last block that counts something. */
export function briefBlocks(blocks: readonly ReviewBlock[], showAll?: string): readonly ReviewBlock[] {
  const last = blocks.filter(({ brief }) => brief?.isCounted === true).at(-1);
  return blocks.flatMap((block): ReviewBlock | [] => {
    const { isHidden, isCounted: _isCounted, ...shown } = { ...block, ...block.brief, brief: undefined };
    const hint = block === last && showAll !== undefined ? [`All details: ${showAll}`] : [];
    return isHidden === true ? [] : { ...shown, notes: [...shown.notes, ...hint] };
  });
}

export function briefReview(review: PlanReview, showAll?: string): PlanReview {
  return {
    ...review,
    terms: [...review.terms, ...limitLines(review.limits)],
    blocks: briefBlocks(review.blocks, showAll),
    foldedWarnings: review.foldedWarnings.filter(({ isDeviceLimit }) => isDeviceLimit !== true),
  };
}

/** The brief form for a terminal. It omits the usual terms, and one line of limits follows the summary. */
export function quietReview(review: PlanReview, showAll: string, weakTransports: readonly string[] = []): PlanReview {
  const brief = briefReview(review, showAll);
  const terms = review.terms.filter((term) => !review.usualTerms.includes(term));
  const limits = limitLines([...review.limits, ...transportLimits(weakTransports)]);
  if (limits.length > 1) return { ...brief, terms: [...terms, ...limits] };
  return { ...brief, terms, summary: [review.summary, ...limits].join(" ") };
}
