/** Splits a list at its commas. Of names that differ only in case, the first stays. */
export function parseResources(text: string): readonly string[] {
  const names = new Map<string, string>();
  for (const part of text.normalize('NFC').split(',')) {
    const name = part.trim();
    if (name !== '' && !names.has(name.toLowerCase())) names.set(name.toLowerCase(), name);
  }
  return [...names.values()];
}
