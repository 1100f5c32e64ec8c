/** Reads a DOCX or ODT file as paragraphs and table rows, each with the part of the document that it belongs to. */
import type { DocumentBlock } from '../../contract/index.ts';
import { Package, type Attributes, type XmlVisitor } from '../sheets/workbook/package.ts';
import { TEXT_BYTES_MAX } from './kinds.ts';

type Part = DocumentBlock['part'];

const WORD_PARTS: ReadonlyMap<string, Part> = new Map([
  ['header', 'header'],
  ['footer', 'footer'],
  ['footnotes', 'footnote'],
  ['endnotes', 'endnote'],
  ['comments', 'comment'],
]);
const SPACES: ReadonlyMap<string, string> = new Map([
  ['br', '\n'],
  ['cr', '\n'],
  ['line-break', '\n'],
  ['tab', ' '],
  ['s', ' '],
  ['noBreakHyphen', '-'],
]);
/** Deleted or moved text, a second copy for older programs, and the number of a note. */
const SKIPPED = new Set(['moveFrom', 'Fallback', 'tracked-changes', 'note-citation']);
/** The elements for a comment's author and date. Outside a comment, they are text fields. */
const COMMENT_DETAILS = new Set(['creator', 'creator-initials', 'date']);
const ANCHOR_CHARS_MAX = 80;
/** Stands for the JSON around a block or a cell, so that many empty ones reach the limit too. */
const OVERHEAD_CHARS = 8;

export interface DocumentBlocks {
  readonly blocks: readonly DocumentBlock[];
  readonly isCut: boolean;
}

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export async function readBlocks(bytes: Uint8Array): Promise<DocumentBlocks> {
  const archive = await Package.open(bytes);
  const isOpenDocument = archive.has('content.xml');
  const reader = new BlockReader(isOpenDocument);
  for (const [name, part] of isOpenDocument ? OPEN_PARTS : await wordParts(archive)) {
    if (!archive.has(name) || reader.isDone()) continue;
    reader.begin(part);
    await archive.parse(name, reader);
  }
  return { blocks: reader.blocks(), isCut: reader.isDone() };
}

const OPEN_PARTS = [
  ['content.xml', 'body'],
  ['styles.xml', 'body'],
] as const;

async function wordParts(archive: Package): Promise<readonly (readonly [name: string, part: Part])[]> {
  const main = await archive.mainPart();
  if (main === undefined) return [];
  const others = [...(await archive.relationships(main)).values()].flatMap(({ type, target }) => {
    const part = WORD_PARTS.get(type);
    return part === undefined ? [] : [[target, part] as const];
  });
  return [[main, 'body'], ...others.sort(([a], [b]) => a.localeCompare(b))];
}

/** The body, a header, a comment or a note. In ODT, the last two are nested in a paragraph of the body. */
interface Story {
  readonly part: Part;
  /** The depth of the element that began it. */
  readonly depth: number;
  /** The key of its paragraph in `#anchors`. */
  readonly id: string;
  text: string;
  /** The comments and notes that the open paragraph refers to. */
  attached: string[];
  /** A table within a cell counts as that cell's text. */
  tableDepth: number;
  tables: number;
  row: number;
  cells: string[];
}

class BlockReader implements XmlVisitor {
  readonly #isOpenDocument: boolean;
  readonly #found: { readonly block: DocumentBlock; readonly id: string }[] = [];
  readonly #anchors = new Map<string, string>();
  #stories: Story[] = [];
  #depth = 0;
  #skippedDepth = Infinity;
  #chars = 0;

  constructor(isOpenDocument: boolean) {
    this.#isOpenDocument = isOpenDocument;
  }

  begin(part: Part): void {
    this.#stories = [newStory(part, 0, '')];
  }

  isDone(): boolean {
    return this.#chars > TEXT_BYTES_MAX;
  }

  /** Programs differ in how many copies of a header or a footer they store, so equal ones count once. */
  blocks(): readonly DocumentBlock[] {
    const seen = new Set<string>();
    return this.#found.flatMap(({ block, id }) => {
      if (block.part === 'header' || block.part === 'footer') {
        const content = JSON.stringify([block.part, block.texts]);
        if (seen.has(content)) return [];
        seen.add(content);
      }
      const anchor = this.#anchors.get(id);
      return anchor === undefined ? block : { ...block, anchor };
    });
  }

  open(name: string, attributes: Attributes): void {
    this.#depth += 1;
    const isDetail = COMMENT_DETAILS.has(name) && this.#stories.at(-1)?.part === 'comment';
    if (isDetail || SKIPPED.has(name)) this.#skippedDepth = Math.min(this.#skippedDepth, this.#depth);
    const story = this.#story();
    if (story === undefined) return;
    const part = partOf(name, attributes);
    if (part !== undefined) {
      const id = `${part} ${attributes['w:id'] ?? this.#chars}`;
      if (this.#isOpenDocument) story.attached.push(id);
      this.#stories.push(newStory(part, this.#depth, id));
    } else if (name.endsWith('Reference'))
      story.attached.push(`${name.replace('Reference', '')} ${attributes['w:id']}`);
    else if (name === 'tbl' || name === 'table') {
      story.tableDepth += 1;
      if (story.tableDepth === 1) Object.assign(story, { tables: story.tables + 1, row: 0 });
    } else this.#append(attributes['form:current-value'] ?? '');
  }

  text(text: string): void {
    if (this.#isOpenDocument) this.#append(text);
  }

  close(name: string, text: string): void {
    const story = this.#story();
    if (this.#skippedDepth === this.#depth) this.#skippedDepth = Infinity;
    if (story?.depth === this.#depth) this.#stories.pop();
    this.#depth -= 1;
    if (story === undefined) return;
    if (name === 'p' || name === 'h') this.#closeParagraph(story);
    else if (name === 'tbl' || name === 'table') story.tableDepth -= 1;
    else if (story.tableDepth === 1 && (name === 'tc' || name === 'table-cell')) story.cells.push(this.#take(story));
    else if (story.tableDepth === 1 && (name === 'tr' || name === 'table-row')) {
      story.row += 1;
      this.#add(story, { texts: story.cells.splice(0), table: { number: story.tables, row: story.row } });
    } else this.#append(name === 't' ? text : (SPACES.get(name) ?? ''));
  }

  #story(): Story | undefined {
    return this.#skippedDepth <= this.#depth || this.isDone() ? undefined : this.#stories.at(-1);
  }

  #append(text: string): void {
    const story = this.#story();
    if (story === undefined) return;
    story.text += text;
    this.#chars += Buffer.byteLength(text);
  }

  #closeParagraph(story: Story): void {
    const anchor = clean(story.text).slice(0, ANCHOR_CHARS_MAX).toWellFormed();
    for (const id of story.attached.splice(0)) if (anchor !== '') this.#anchors.set(id, anchor);
    if (story.tableDepth > 0) story.text += '\n';
    else this.#add(story, { texts: [this.#take(story)] });
  }

  #take(story: Story): string {
    const text = clean(story.text);
    story.text = '';
    this.#chars += OVERHEAD_CHARS;
    return text;
  }

  #add({ part, id }: Story, block: Omit<DocumentBlock, 'part'>): void {
    if (block.table !== undefined || block.texts[0] !== '') this.#found.push({ block: { part, ...block }, id });
  }
}

function newStory(part: Part, depth: number, id: string): Story {
  return { part, depth, id, text: '', attached: [], tableDepth: 0, tables: 0, row: 0, cells: [] };
}

/** The part that an element begins, if any. */
function partOf(element: string, attributes: Attributes): Part | undefined {
  if (element === 'comment' || element === 'footnote' || element === 'endnote') return element;
  if (element === 'annotation') return 'comment';
  if (element === 'note') return attributes['text:note-class'] === 'endnote' ? 'endnote' : 'footnote';
  if (/^header(?:-left|-first)?$/.test(element)) return 'header';
  return /^footer(?:-left|-first)?$/.test(element) ? 'footer' : undefined;
}

function clean(text: string): string {
  const lines = text
    .replaceAll(/[^\P{Cc}\n]/gu, ' ')
    .toWellFormed()
    .split('\n');
  return lines.flatMap((line) => line.trim() || []).join('\n');
}
