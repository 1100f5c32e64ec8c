/** A name as people can paste it behind a command: one word, in which the shell puts in nothing of its own. */
const PLAIN = /^[\p{L}\p{N}_./:@%+-]+$/u;

export function shellWord(text: string, platform = process.platform): string {
  if (PLAIN.test(text) && platform !== 'win32') return text;
  if (platform !== 'win32') return `'${text.replaceAll("'", String.raw`'\''`)}'`;
  // The older prompt of Windows knows no other quotes than these; in PowerShell they let "$" and "`" through.
  return /["$`]/.test(text) ? `'${text.replaceAll("'", "''")}'` : `"${text}"`;
}
