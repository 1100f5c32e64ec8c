const HUES = 5;

/** The colour of a name, as CSS. */
export function inkOf(name: string): string {
  return `var(--sibling-${hueOf(name)})`;
}

/** The hue of a name, wherever it is shown: the number of one of the tokens `--sibling-1` to `--sibling-5`. */
export function hueOf(name: string): number {
  return (Array.from(name).reduce((hash, letter) => (hash * 31 + (letter.codePointAt(0) ?? 0)) >>> 0, 7) % HUES) + 1;
}
