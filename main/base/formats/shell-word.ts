/** Quotes a name as one literal shell word, for commands that the user can paste. */
const PLAIN = /^[\p{L}\p{N}_./:@%+-]+$/u;

export function shellWord(text: string, platform = process.platform): string {
  if (PLAIN.test(text) && platform !== 'win32') return text;
  if (platform !== 'win32') return `'${text.replaceAll("'", String.raw`'\''`)}'`;
  // cmd.exe understands only double quotes, but PowerShell expands "$" and "`" inside them.
  return /["$`]/.test(text) ? `'${text.replaceAll("'", "''")}'` : `"${text}"`;
}
