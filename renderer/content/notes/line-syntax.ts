/* eslint-disable ringleaf/no-bare-text -- syntax node names */
/**
 * Classifies a line of a note and finds the start of its text. The markers before the text (`## `, `- [ ] `, `> `) are
 * the line's lead. The formatted view replaces or hides the lead, and editing keys treat it as a unit.
 *
 *   `>   - [x] Milk`
 *    └── lead ──┘
 */
import { syntaxTree } from '@codemirror/language';
import { countColumn, findColumn, type EditorState, type Line } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';

export type LeadKind = 'quote' | 'bullet' | 'number' | 'tick' | 'heading' | 'footnote' | 'indent';

export interface LeadPart {
  readonly kind: LeadKind;
  /** The range includes the whitespace before the marker and one space after it. */
  readonly from: number;
  readonly to: number;
  /** The columns of the last tab that belong to the code after the indentation. */
  readonly spare?: number;
}

export type BlockKind = 'text' | 'heading' | 'code' | 'table' | 'rule' | 'markup' | 'definition' | 'underline';

export interface LineSyntax {
  readonly lead: readonly LeadPart[];
  /** The offset after the lead. */
  readonly textFrom: number;
  readonly block: BlockKind;
  /** The heading level, 1 to 6, or 0 for other lines. */
  readonly level: number;
  /** The nesting depth in lists. `quotes` is the nesting depth in block quotes. */
  readonly lists: number;
  readonly quotes: number;
  readonly isDone: boolean;
  /** The code block, table or heading that contains the line. */
  readonly node: SyntaxNode | null;
  /** The list items, quotes and footnotes that contain the line, innermost first. */
  readonly containers: readonly SyntaxNode[];
}

const MARKS: Readonly<Record<string, LeadKind>> = {
  QuoteMark: 'quote',
  ListMark: 'bullet',
  TaskMarker: 'tick',
  HeaderMark: 'heading',
  FootnoteMark: 'footnote',
};
const BLOCKS: Readonly<Record<string, BlockKind>> = {
  FencedCode: 'code',
  CodeBlock: 'code',
  Table: 'table',
  HorizontalRule: 'rule',
  HTMLBlock: 'markup',
  CommentBlock: 'markup',
  ProcessingInstructionBlock: 'markup',
  LinkReference: 'definition',
};
const HEADING = /^(ATX|Setext)Heading([1-6])$/;
const CONTAINERS: ReadonlySet<string> = new Set(['ListItem', 'Blockquote', 'Footnote']);
/** The width of a tab, and the indentation of a code block and of a footnote's later lines. */
const TAB = 4;

export function lineSyntaxOf(state: EditorState, line: Line): LineSyntax {
  const lead = leadOf(state, line);
  const marked = lead.at(-1)?.to ?? line.from;
  const blanks = /^[ \t]*/.exec(line.text.slice(marked - line.from))?.[0].length ?? 0;
  const at = marked + blanks;
  const around = syntaxTree(state).resolveInner(Math.min(at, line.to), at < line.to ? 1 : -1);
  const found = { block: 'text' as BlockKind, level: 0, node: null as SyntaxNode | null };
  const containers: SyntaxNode[] = [];
  for (let node: SyntaxNode | null = around; node !== null; node = node.parent) {
    // Skip nodes that do not overlap this line.
    if (node.to < line.from || node.from > line.to) continue;
    if (CONTAINERS.has(node.name)) containers.push(node);
    else if (found.node === null) Object.assign(found, blockOf(state, node, around));
  }
  const count = (name: string): number => containers.filter((node) => node.name === name).length;
  const [lists, quotes] = [count('ListItem'), count('Blockquote')];
  const indent: LeadPart = { kind: 'indent', from: marked, to: at };
  const parts = [...lead];
  if (found.block === 'code' && found.node !== null) {
    const column = codeColumn(state, found.node);
    const to = Math.max(marked, Math.min(at, line.from + findColumn(line.text, column, TAB)));
    const spare = Math.max(0, columnOf(state, to) - column);
    if (to > marked) parts.push({ ...indent, to, spare });
  } else if (containers.length > quotes && blanks > 0 && found.block === 'text') parts.push(indent);
  const textFrom = parts.at(-1)?.to ?? line.from;
  return { ...found, containers, lists, quotes, lead: parts, textFrom, isDone: isDone(state, lead) };
}

function columnOf({ doc }: EditorState, at: number): number {
  const line = doc.lineAt(at);
  return countColumn(line.text, TAB, at - line.from);
}

/** The column at which the lines of a code block begin. Whitespace before it is indentation, not code. */
function codeColumn(state: EditorState, code: SyntaxNode): number {
  if (code.name === 'FencedCode') return columnOf(state, code.from);
  const column = columnOf(state, code.from);
  if (state.sliceDoc(code.from - 1, code.from) !== '\t') return column;
  // The indentation may end inside that tab.
  return Math.min(column, contentColumn(state, code.parent) + TAB);
}

/** The column at which the blocks in a container begin. */
function contentColumn(state: EditorState, container: SyntaxNode | null): number {
  const mark = container?.firstChild;
  if (!container || !mark || !CONTAINERS.has(container.name)) return 0;
  if (container.name === 'Footnote') return columnOf(state, mark.from) + TAB;
  const line = state.doc.lineAt(mark.to);
  const text = line.text.slice(mark.to - line.from).search(/\S/);
  const end = columnOf(state, mark.to);
  const gap = columnOf(state, mark.to + Math.max(0, text)) - end;
  return end + (container.name === 'ListItem' && gap > 0 && gap <= TAB ? gap : 1);
}

function blockOf(
  state: EditorState,
  node: SyntaxNode,
  inner: SyntaxNode,
): { readonly block: BlockKind; readonly level: number; readonly node: SyntaxNode } | undefined {
  const [, kind, level] = HEADING.exec(node.name) ?? [];
  if (kind === 'Setext' && isBegun(state, node)) return undefined;
  if (level !== undefined)
    return {
      block: kind === 'Setext' && inner.name === 'HeaderMark' ? 'underline' : 'heading',
      level: Number(level),
      node,
    };
  const block = BLOCKS[node.name];
  return block === undefined ? undefined : { block, level: 0, node };
}

/**
 * A dash typed below text usually starts a list item, so it is not a heading underline while the cursor is after it.
 */
function isBegun({ selection: { main } }: EditorState, { to }: SyntaxNode): boolean {
  return main.empty && main.head === to;
}

/** The markers at the start of a line that are separated only by whitespace. */
function leadOf(state: EditorState, line: Line): readonly LeadPart[] {
  const parts: LeadPart[] = [];
  let at = line.from;
  syntaxTree(state).iterate({
    from: line.from,
    to: line.to,
    enter({ name, from, to, node }) {
      const kind = MARKS[name];
      if (kind === undefined || from < at || to > line.to) return;
      const between = state.sliceDoc(at, from);
      const behind = state.sliceDoc(to, line.to);
      // `#` is a heading marker only when a space follows; until then it may start a number or a tag.
      const isWhole = kind !== 'heading' || (/^[ \t]/.test(behind) && node.parent?.name.startsWith('ATX') === true);
      if (between.trim() !== '' || !isWhole) return;
      const blanks = /^[ \t]*/.exec(behind)?.[0].length ?? 0;
      const end = to + (kind === 'heading' ? blanks : Math.min(blanks, 1));
      const isNumber = kind === 'bullet' && node.parent?.parent?.name === 'OrderedList';
      parts.push({ kind: isNumber ? 'number' : kind, from: at, to: end });
      at = end;
    },
  });
  return parts;
}

function isDone(state: EditorState, lead: readonly LeadPart[]): boolean {
  const tick = lead.find(({ kind }) => kind === 'tick');
  return tick !== undefined && /x/i.test(state.sliceDoc(tick.from, tick.to));
}
