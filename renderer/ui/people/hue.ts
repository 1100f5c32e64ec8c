const HUES = 6;

/** A person's colour as a CSS value. It depends only on the name, so it stays when others join or leave. */
export function colorOf(name: string): string {
  return `var(--person-${hueOf(name)})`;
}

/** Hashes a name to one of the colour tokens `--person-1` to `--person-6`, and returns its number. */
export function hueOf(name: string): number {
  return (Array.from(name).reduce((hash, letter) => (hash * 31 + (letter.codePointAt(0) ?? 0)) >>> 0, 7) % HUES) + 1;
}
