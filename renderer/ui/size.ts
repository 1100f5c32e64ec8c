/** "412 B", "3.2 KB", with the decimal sign of the reader. */
export function sizeWords(bytes: number): string {
  if (bytes < 1_000) return `${bytes} B`;
  if (bytes < 1_000_000) return `${rounded(bytes / 1_000, bytes < 10_000 ? 1 : 0)} KB`;
  return bytes < 1_000_000_000 ? `${rounded(bytes / 1_000_000, 1)} MB` : `${rounded(bytes / 1_000_000_000, 1)} GB`;
}

function rounded(value: number, digits: number): string {
  return value.toLocaleString(undefined, { minimumFractionDigits: digits, maximumFractionDigits: digits });
}
