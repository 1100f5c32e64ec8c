/** An invite is only a few hundred characters long. */
export const LINK_CHARS_MAX = 2_048;

/**
 * Any web page can open `ringleaf://…`, so links are untrusted. A link can only offer a base64url invite, which the
 * user must confirm. Mail programs may include the punctuation after a link, plain or percent-encoded.
 */
const JOIN_LINK = /^ringleaf:\/\/join\/([A-Za-z0-9_.~-]+)(?:[/.,;:!?'")\]}>*«»‘’“”…]|%[\dA-F]{2})*$/i;

export interface DeepLink {
  readonly invite: string;
}

export function parseDeepLink(text: string): DeepLink | null {
  if (text.length > LINK_CHARS_MAX) return null;
  const invite = JOIN_LINK.exec(text)?.[1];
  return invite === undefined ? null : { invite };
}

export function formatDeepLink({ invite }: DeepLink): string {
  return `ringleaf://join/${invite}`;
}

/** True for any argument with the `ringleaf:` scheme, even a malformed link. */
export function looksLikeDeepLink(argument: string): boolean {
  return /^ringleaf:/i.test(argument);
}

/** The first well-formed link of a command line. */
export function deepLinkIn(argv: readonly string[]): DeepLink | null {
  for (const argument of argv) {
    const link = parseDeepLink(argument);
    if (link !== null) return link;
  }
  return null;
}

/** The route of the dialog that asks whether to use the invite. */
export function welcomeRoute(link: DeepLink): string {
  return `#/welcome?invite=${encodeURIComponent(link.invite)}`;
}
