/**
 * Converts between stored text and the text of an input element. An input normalizes line breaks and cannot show
 * control characters, so a form shows text that would not survive the round trip as JSON.
 */

/** Whether the text survives a round trip through an input unchanged. */
export function fitsField(text: string): boolean {
  const unix = toField(text);
  return !/[\u0000-\u0008\u000b-\u001f]/.test(unix) && (unix === text || !/(^|[^\r])\n/.test(text));
}

/** Normalizes line breaks as an input does. */
export function toField(text: string): string {
  return text.replaceAll('\r\n', '\n');
}

/** Converts typed text to the line breaks that the previous value, `before`, used. */
export function fromField(typed: string, before: string): string {
  const text = withoutControls(typed);
  return before.includes('\r\n') ? text.replaceAll(/\r?\n/g, '\r\n') : text;
}

/**
 * Replaces or removes the control characters that office programs put on the clipboard: line and page breaks, and
 * Word's two special hyphens. They are invisible, and a form cannot show text that contains them.
 */
export function withoutControls(text: string, lineBreak = '\n'): string {
  return text
    .replaceAll(/[\v\f]/g, lineBreak)
    .replaceAll('\u001e', '-')
    .replaceAll(/[\0-\x08\x0e-\x1f]/g, '');
}
