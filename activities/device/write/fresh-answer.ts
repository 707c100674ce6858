/** A worker that froze while it waited for permission to write may since have been replaced. */
const MAX_AGE_MS = 1000;

/** Asks again if the answer is late. The second answer counts, so that a slow server cannot prevent a confirm. */
export async function freshAnswer<Answer>(
  ask: () => Promise<Answer>,
  askAgain: () => Promise<Answer> = ask,
): Promise<Answer> {
  const askedAt = performance.now();
  const answer = await ask();
  return performance.now() - askedAt > MAX_AGE_MS ? askAgain() : answer;
}
