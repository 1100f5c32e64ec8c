/** Parses a Logseq page, in Markdown or Org, into its properties and blocks. */
import { frontMatterFields, type FrontMatterField } from '../../../../shared/links/front-matter-fields.ts';
import { frontMatterEnd } from '../../../../shared/links/front-matter.ts';
import { OrgList } from './org-list.ts';

export interface Line {
  readonly text: string;
  readonly isCode: boolean;
}

export interface Block {
  /** The level in the outline, or -1 for text without a bullet. */
  readonly depth: number;
  readonly lines: Line[];
  id?: string;
}

export interface Outline {
  /** The lines of the page's own YAML front matter, without the two rules. */
  readonly yaml: string;
  readonly fields: readonly FrontMatterField[];
  /** By their names in lower case. */
  readonly properties: ReadonlyMap<string, string>;
  readonly blocks: readonly Block[];
}

export const PROPERTY = /^([^\s:`]+)::(?: +(.*)|$)/;
const ORG_PROPERTY = /^#\+(\w[\w-]*): *(.*)/;
const ORG_COMMENT = /^#(?: |$)/;
const BLOCK_ID = /^(?:id::|:(?:custom_)?id:) +([\da-f-]{36})\s*$/i;
const FENCE = /^\s*(`{3,}(?=[^`]*$)|~{3,})/;
const CLOSING_FENCE = /^\s*(`{3,}|~{3,})\s*$/;
const SECTION = /^\s*#\+(BEGIN|END)_(\w+)(.*)/i;
const CODE_SECTIONS = new Set(['src', 'example', 'query', 'export']);
/** Longer than the fences that an example may contain. */
export const SECTION_FENCE = '````';
/** Front matter has at most 100 lines. Further properties stay in the text. */
const PROPERTIES_MAX = 90;

export function parseLogseqOutline(source: string, isOrg: boolean): Outline {
  const text = source.replaceAll(/\r\n?/g, '\n');
  const front = text.slice(0, frontMatterEnd(text));
  const fields = front === '' ? [] : frontMatterFields(front);
  const blocks = blocksOf(text.slice(front.length).split('\n'), isOrg);
  const properties = new Map<string, string>();
  const lines = blocks.find((block) => block.lines.length > 0)?.lines ?? [];
  for (let count = front.split('\n').length; count < PROPERTIES_MAX; count += 1) {
    const at = lines.findIndex((line) => !isOrg || !ORG_COMMENT.test(line.text));
    const [, spelled = '', value = ''] = (isOrg ? ORG_PROPERTY : PROPERTY).exec(lines[at]?.text ?? '') ?? [];
    const name = spelled.toLowerCase();
    if (name === '' || properties.has(name) || fields.some((field) => field.name === name)) break;
    properties.set(name, value.trim());
    lines.splice(at, 1);
  }
  return { yaml: front.slice(front.indexOf('\n') + 1, front.lastIndexOf('---')), fields, properties, blocks };
}

function blocksOf(lines: readonly string[], isOrg: boolean): readonly Block[] {
  let current = new BlockReader(-1);
  const readers = [current];
  /** The indentation of the current block and of its parents. */
  let indents: number[] = [];
  /** The indentation that is removed. Code loses no more than its opening line did. */
  let margin = 0;
  for (const line of lines) {
    const [bullet, indent = ''] = (isOrg ? /^(\*+)(?: +|$)/ : /^([ \t]*)-(?: +|$)/).exec(line) ?? [];
    const own = indents.at(-1);
    if (bullet !== undefined && (!current.isInSection || indent.length <= (own ?? -1))) {
      indents = [...indents.filter((one) => one < indent.length), indent.length];
      readers.push((current = new BlockReader(indents.length - 1)));
      margin = isOrg ? 0 : indent.length + 2;
      current.add(line.slice(bullet.length));
    } else if (!isOrg && !current.isInSection && /^#{1,6} /.test(line)) {
      // Logseq omits the bullet of a heading. Markdown would read the indented blocks below it as code.
      indents = [];
      readers.push((current = new BlockReader(-1)));
      current.add(line);
    } else {
      const blanks = line.search(/[^ \t]|$/);
      if (isOrg && !current.isInCode) {
        margin = blanks;
        current.alignWithOrgList(line);
      } else if (!current.isInCode) margin = Math.min(blanks, own === undefined ? 0 : own + 2);
      current.add(line.slice(Math.min(blanks, margin)));
    }
  }
  return readers.map(({ block }) => block);
}

/** Collects the lines of one block. `#+BEGIN_…` sections become fenced code, quotes and callouts. */
class BlockReader {
  readonly block: Block;
  /** The fence or the name of the section that ends the current code. */
  #codeEnd: string | undefined;
  #quotes = 0;
  readonly #list = new OrgList();
  #quotedList = new OrgList();

  constructor(depth: number) {
    this.block = { depth, lines: [] };
  }

  get isInCode(): boolean {
    return this.#codeEnd !== undefined;
  }

  get isInSection(): boolean {
    return this.isInCode || this.#quotes > 0;
  }

  /** Sets the indentation of the lines that are added next. */
  alignWithOrgList(line: string): void {
    if (line.trim() === '' || SECTION.exec(line)?.[1]?.toUpperCase() === 'END') return;
    const endsItem = (this.#quotes > 0 ? this.#quotedList : this.#list).advance(line);
    // Without a blank line, Markdown would continue the item's paragraph.
    if (endsItem && this.block.lines.at(-1)?.text !== '') this.#push('');
  }

  add(text: string): void {
    if (this.#codeEnd !== undefined) return this.#addCode(text, this.#codeEnd);
    const [, edge, kind = '', rest = ''] = SECTION.exec(text) ?? [];
    const section = kind.toLowerCase();
    const fence = FENCE.exec(text)?.[1];
    const id = BLOCK_ID.exec(text.trim())?.[1];
    if (fence !== undefined) {
      this.#codeEnd = fence;
      this.#push(text.trim(), true);
    } else if (edge?.toUpperCase() === 'BEGIN') this.#begin(section, rest);
    else if (edge !== undefined && this.#quotes > 0) {
      this.#quotes -= 1;
      this.#push('');
    } else if (id !== undefined && this.block.id === undefined) this.block.id = id.toLowerCase();
    else if (text.trim() !== '' || this.block.lines.length > 0) this.#push(text);
  }

  #addCode(text: string, end: string): void {
    const isClosed = CLOSING_FENCE.exec(text)?.[1]?.startsWith(end) === true;
    const isEnded = text.trim().toLowerCase() === `#+end_${end}`;
    this.#push(isEnded ? SECTION_FENCE : isClosed ? text.trim() : text, true);
    if (isClosed || isEnded) this.#codeEnd = undefined;
  }

  #begin(section: string, rest: string): void {
    if (CODE_SECTIONS.has(section)) {
      this.#codeEnd = section;
      return this.#push(SECTION_FENCE + (section === 'query' ? section + rest : rest.trim()), true);
    }
    this.#quotes += 1;
    this.#quotedList = new OrgList();
    if (section !== 'quote' || rest.trim() !== '') this.#push(`[!${section}]${rest}`);
  }

  #push(text: string, isCode = false): void {
    const line = this.#quotes > 0 ? `> ${this.#quotedList.indent}${text}` : text;
    this.block.lines.push({ text: line === '' ? '' : this.#list.indent + line, isCode });
  }
}

/** The values of a page property that lists pages, such as `alias:: Vendor, [[Smith, Ltd]]`. */
export function listed({ properties, fields }: Outline, name: string): readonly string[] {
  const written = fields.filter((field) => field.name.toLowerCase() === name).flatMap(({ items }) => items);
  return [properties.get(name) ?? '', ...written.map(({ text }) => text)]
    .flatMap((text) => [...text.matchAll(/#?\[\[([^[\]]+)\]\]|#?([^\s,，](?:(?! #|\[\[)[^,，])*)/g)])
    .map(([, linked, plain = '']) => (linked ?? plain).trim());
}
