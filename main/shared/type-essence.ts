/** The parts of a content type. The command line imports this file, because it loads no message catalogue. */

/** A content type without its parameters. */
export function essenceOf(contentType: string): string {
  const end = contentType.indexOf(';');
  return (end < 0 ? contentType : contentType.slice(0, end)).trim().toLowerCase();
}

/** The label in a content type's `charset` parameter. */
export function charsetOf(contentType = ''): string | undefined {
  return /;\s*charset\s*=\s*"?([^\s";]+)/i.exec(contentType)?.[1];
}

export function isJsonType(contentType: string): boolean {
  return contentType === 'application/json' || /[/+]json$/.test(essenceOf(contentType));
}
