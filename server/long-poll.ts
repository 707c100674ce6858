const FIRST_PAUSE_MS = 40;

const LONGEST_PAUSE_MS = 200;

/** Asks again and again until the answer is `done`, the time is up or the signal fires; the newest answer in any case. */
export async function askUntil<T>(
  ask: () => Promise<T>,
  options: { readonly done: (answer: T) => boolean; readonly waitSeconds: number; readonly signal: AbortSignal },
): Promise<T> {
  const end = performance.now() + options.waitSeconds * 1000;
  for (let pause = FIRST_PAUSE_MS; ; pause = Math.min(pause * 1.5, LONGEST_PAUSE_MS)) {
    const answer = await ask();
    const left = end - performance.now();
    if (options.done(answer) || left <= 0 || options.signal.aborted) return answer;
    await pauseFor(Math.min(pause, left), options.signal);
  }
}

function pauseFor(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const finish = () => {
      clearTimeout(timer);
      signal.removeEventListener("abort", finish);
      resolve();
    };
    const timer = setTimeout(finish, ms);
    signal.addEventListener("abort", finish);
  });
}
