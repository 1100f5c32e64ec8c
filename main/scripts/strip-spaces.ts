import { parseSync, type Plugin, Visitor } from 'vite';

/** Removes optional white space from built chunks, which saves a sixth of their size. Statements stay on separate lines. */
export const stripSpaces: Plugin = {
  name: 'ringleaf-strip-spaces',
  generateBundle(_options, files) {
    for (const file of Object.values(files)) if (file.type === 'chunk') file.code = withoutSpaces(file.code);
  },
};

/**
 * A line break before a closing bracket or after an opening one, indentation, a space beside a bracket or separator,
 * and a space between an operator and an operand.
 */
const OPTIONAL =
  /\n(?=\t*[)}\]])|(?<=[({[])\n|(?<=\n)\t+|(?<=[,;:(){}[\]]) | (?=[,;:(){}[\]])|(?<=[\w$"`]) (?=[-+*%=<>!&|^?])|(?<=[-+*%=<>&|^?]) (?=[\w$"`])/g;

/** Literals and comments stay as they are. */
export function withoutSpaces(code: string): string {
  const { program, comments } = parseSync('chunk.js', code);
  const isKept = new Uint8Array(code.length);
  const keep = ({ start, end }: { readonly start: number; readonly end: number }): void =>
    void isKept.fill(1, start, end);
  new Visitor({ Literal: keep, TemplateElement: keep }).visit(program);
  for (const { type, start, end } of comments) keep({ start, end: type === 'Line' ? end + 1 : end });
  if (program.hashbang !== null) keep(program.hashbang);
  return code.replaceAll(OPTIONAL, (found, at: number) => (isKept[at] === 1 ? found : ''));
}
