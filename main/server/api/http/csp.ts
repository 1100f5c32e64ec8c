const NONCE_PATTERN = /^[A-Za-z0-9+/_-]{16,}={0,2}$/;

/**
 * Builds the pages' Content Security Policy: same-origin files only, no inline scripts, and Trusted Types so that a
 * value can never become markup. Styles need a nonce, because CodeMirror adds style sheets at run time.
 * @param forms Whether the page may submit forms to its own origin.
 * @throws if the nonce could break out of the header.
 */
export function contentSecurityPolicy(nonce: string, forms: 'forms' | 'no-forms' = 'no-forms'): string {
  if (!NONCE_PATTERN.test(nonce)) throw new Error('a CSP nonce is base64 of at least 12 bytes');
  return [
    "default-src 'none'",
    "script-src 'self'",
    `style-src 'self' 'nonce-${nonce}'`,
    // The page creates blobs for the pictures, audio, video and PDFs that it shows.
    "img-src 'self' data: blob:",
    "media-src 'self' blob:",
    'frame-src blob:',
    "font-src 'self'",
    "connect-src 'self'",
    "object-src 'none'",
    "base-uri 'none'",
    `form-action ${forms === 'forms' ? "'self'" : "'none'"}`,
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    'trusted-types svelte-trusted-html ringleaf-worker',
  ].join('; ');
}

/** The policy for scripts that run as workers: they may load same-origin scripts and nothing else. */
export const SCRIPT_POLICY = "default-src 'none'; script-src 'self'";

/** Sets the page's `<meta name="csp-nonce">`, adding the element if it is missing. */
export function withNonce(html: string, nonce: string): string {
  const meta = `<meta name="csp-nonce" content="${nonce}">`;
  const placeholder = /<meta\s[^>]*name=["']csp-nonce["'][^>]*>/i;
  if (placeholder.test(html)) return html.replace(placeholder, () => meta);
  return html.replace(/<head[^>]*>/i, (head) => head + meta);
}
