/**
 * Text in a field of a page. A field knows one line break, and no control characters; text that
 * would come back changed is shown as JSON instead.
 */

/** True when a text field gives this text back as it is. */
export function fitsField(text: string): boolean {
  const unix = toField(text);
  return !/[\u0000-\u0008\u000b-\u001f]/.test(unix) && (unix === text || !/(^|[^\r])\n/.test(text));
}

/** The text in the form that an input field holds. */
export function toField(text: string): string {
  return text.replaceAll('\r\n', '\n');
}

/** Typed text with the line breaks of the text that stood there before. */
export function fromField(typed: string, before: string): string {
  const text = withoutControls(typed);
  return before.includes('\r\n') ? text.replaceAll(/\r?\n/g, '\r\n') : text;
}

/**
 * Text without the control characters that office programs put on the clipboard: breaks of lines and pages, and two
 * hyphens of Word. Nobody sees them, and a form could not show what has them.
 */
export function withoutControls(text: string, lineBreak = '\n'): string {
  return text
    .replaceAll(/[\v\f]/g, lineBreak)
    .replaceAll('\u001e', '-')
    .replaceAll(/[\0-\x08\x0e-\x1f]/g, '');
}
