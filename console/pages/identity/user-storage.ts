/** What the browser keeps for the signed-in user. It ends at sign-out, and when another user signs in. */

const PREFIX = "tenure-user/";

function prefixOf(user: string): string {
  return `${PREFIX}${encodeURIComponent(user)}/`;
}

export function readForUser(user: string, key: string): string | undefined {
  return localStorage.getItem(prefixOf(user) + key) ?? undefined;
}

/** Returns false if the browser has no room. An earlier text is gone in any case. */
export function keepForUser(user: string, key: string, text: string | undefined): boolean {
  localStorage.removeItem(prefixOf(user) + key);
  try {
    if (text !== undefined) localStorage.setItem(prefixOf(user) + key, text);
    return true;
  } catch (error) {
    if (error instanceof DOMException) return false;
    throw error;
  }
}

export function forgetUsers({ except }: { readonly except?: string } = {}): void {
  const isKept = (key: string): boolean => except !== undefined && key.startsWith(prefixOf(except));
  for (const key of Object.keys(localStorage)) if (key.startsWith(PREFIX) && !isKept(key)) localStorage.removeItem(key);
}
