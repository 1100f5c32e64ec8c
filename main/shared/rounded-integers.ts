/** Every shorter integer is exact. */
const LONG_INTEGER = /(?:^|[\s:,[-])\d{16}/;
const ESCAPE_QUOTE_OR_NUMBER = /\\.|"|-?\d[\d.e+-]*/gi;

/** Returns the integers of valid JSON whose digits change if JavaScript parses them and writes them back. */
export function roundedIntegers(source: string): readonly string[] {
  if (!LONG_INTEGER.test(source)) return [];
  let isInString = false;
  return [...source.matchAll(ESCAPE_QUOTE_OR_NUMBER)].flatMap(([token]) => {
    if (token === '"') isInString = !isInString;
    const [, digits] = /^(-?\d{16,})(?:\.0+)?$/.exec(token) ?? [];
    return isInString || digits === undefined || String(Number(digits)) === digits ? [] : digits;
  });
}
