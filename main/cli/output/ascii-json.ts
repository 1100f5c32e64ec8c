/**
 * Escapes JSON to ASCII for Windows. PowerShell 5.1 decodes a program's output in the console's code page and
 * re-encodes it as UTF-16, which turns "é" into two other letters.
 */
export async function* inAscii(json: AsyncIterable<Uint8Array>): AsyncGenerator<string, void> {
  const decoder = new TextDecoder();
  for await (const piece of json) yield toAscii(decoder.decode(piece, { stream: true }));
}

/** Non-ASCII characters occur only inside JSON strings, where escapes are equivalent. */
export function toAscii(json: string): string {
  return json.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
