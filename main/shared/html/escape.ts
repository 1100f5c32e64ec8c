/** Makes text safe to write as Markdown. */

/** Escapes characters that Markdown would read as inline syntax. */
export function escaped(text: string): string {
  return text
    .replaceAll('\u00a0', ' ')
    .replaceAll(
      /[\\`*[\]]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|~(?=~)|=(?==)|<(?=[a-z/!?]|\S+@)|&(?=#?\w+;)|(?<!\S)\^(?=[a-z\d-]+\s*$)/giu,
      '\\$&',
    );
}

/** Escapes lines that would otherwise be read as a heading, list, quote, heading underline or table delimiter. */
export function escapeLineStarts(text: string): string {
  return text
    .replaceAll(/^(?:#{1,6}(?= |$)|[-+](?= |$)|>|=+$|(?=[ |:]*-)[|:-][ |:-]*$)/gm, '\\$&')
    .replaceAll(/^(\d{1,9})([.)])(?= |$)/gm, '$1\\$2');
}

export function tidy(text: string): string {
  return text
    .replaceAll(/ *\n */g, '\n')
    .replaceAll(/ {2,}/g, ' ')
    .trim();
}

/** The length of the longest run of backticks, which a fence must exceed. */
export function longestBackticks(text: string): number {
  return [...text.matchAll(/`+/g)].reduce((longest, [run]) => Math.max(longest, run.length), 0);
}

/** A URL as the destination of a Markdown link. */
export function destinationOf(url: string): string {
  return new URL(url).href.replaceAll('(', '%28').replaceAll(')', '%29');
}
