const HUES = 5;

/** A name's colour as a CSS value. */
export function colorOf(name: string): string {
  return `var(--sibling-${hueOf(name)})`;
}

/** Hashes a name to one of the colour tokens `--sibling-1` to `--sibling-5`, and returns its number. */
export function hueOf(name: string): number {
  return (Array.from(name).reduce((hash, letter) => (hash * 31 + (letter.codePointAt(0) ?? 0)) >>> 0, 7) % HUES) + 1;
}
