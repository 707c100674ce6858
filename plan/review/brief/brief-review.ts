/** The default form of a review. It has every change of a device and every warning that is particular to the plan. */
import type { PlanReview, ReviewBlock } from "../review.ts";

/** `showAll` tells how to get the full form. It is stated once, in the last block that counts something. */
export function briefBlocks(blocks: readonly ReviewBlock[], showAll?: string): readonly ReviewBlock[] {
  const last = blocks.filter(({ brief }) => brief !== undefined).at(-1);
  return blocks.map((block) => {
    const { lines = block.lines, notes = block.notes } = block.brief ?? {};
    const hint = block === last && showAll !== undefined ? [`All details: ${showAll}`] : [];
    return { ...block, lines, notes: [...notes, ...hint], brief: undefined };
  });
}

export function briefReview(review: PlanReview, showAll?: string): PlanReview {
  return {
    ...review,
    terms: [...review.terms, ...review.limits],
    blocks: briefBlocks(review.blocks, showAll),
    foldedWarnings: review.foldedWarnings.filter(({ isDeviceLimit }) => isDeviceLimit !== true),
  };
}
