/** Separate from the tokenizer, which the client does not bundle. */

export function bracketName(name: string): string {
  return `[${name.replaceAll(']', ']]')}]`;
}
