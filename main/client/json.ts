/** Parses the member's responses. */
import { newError } from './error-kinds.ts';

/** @throws RingleafError `BAD_RESPONSE`. */
export function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw newError('BAD_RESPONSE', 'The response is not JSON.', { cause });
  }
}

/** Returns a function that takes pieces of JSON Lines, and parses each line once it is complete. */
export function lineReader(receive: (line: unknown) => void): (piece: string) => void {
  let rest = '';
  return (piece) => {
    const lines = piece.split('\n');
    lines[0] = rest + (lines[0] ?? '');
    rest = lines.pop() ?? '';
    for (const line of lines) receive(parse(line));
  };
}
