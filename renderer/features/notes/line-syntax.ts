/**
 * Classifies a line of a note and finds the start of its text. The markers before the text (`## `, `- [ ] `, `> `) are
 * the line's lead. The formatted view replaces or hides the lead, and editing keys treat it as a unit.
 *
 *   `>   - [x] Milk`
 *    └── lead ──┘
 */
import { syntaxTree } from '@codemirror/language';
import type { EditorState, Line } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';

export type LeadKind = 'quote' | 'bullet' | 'number' | 'tick' | 'heading' | 'indent';

export interface LeadPart {
  readonly kind: LeadKind;
  /** The range includes the whitespace before the marker and one space after it. */
  readonly from: number;
  readonly to: number;
}

export type BlockKind = 'text' | 'heading' | 'code' | 'table' | 'rule' | 'markup' | 'underline';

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
}

const MARKS: Readonly<Record<string, LeadKind>> = {
  QuoteMark: 'quote',
  ListMark: 'bullet',
  TaskMarker: 'tick',
  HeaderMark: 'heading',
};
const BLOCKS: Readonly<Record<string, BlockKind>> = {
  FencedCode: 'code',
  CodeBlock: 'code',
  Table: 'table',
  HorizontalRule: 'rule',
  HTMLBlock: 'markup',
  CommentBlock: 'markup',
  ProcessingInstructionBlock: 'markup',
  LinkReference: 'markup',
};
const HEADING = /^(ATX|Setext)Heading([1-6])$/;

export function lineSyntaxOf(state: EditorState, line: Line): LineSyntax {
  const lead = leadOf(state, line);
  const marked = lead.at(-1)?.to ?? line.from;
  const blanks = /^[ \t]*/.exec(line.text.slice(marked - line.from))?.[0].length ?? 0;
  const at = marked + blanks;
  const around = syntaxTree(state).resolveInner(Math.min(at, line.to), at < line.to ? 1 : -1);
  const found = { block: 'text' as BlockKind, level: 0, lists: 0, quotes: 0, node: null as SyntaxNode | null };
  for (let node: SyntaxNode | null = around; node !== null; node = node.parent) {
    // Skip nodes that do not overlap this line.
    if (node.to < line.from || node.from > line.to) continue;
    if (node.name === 'ListItem') found.lists += 1;
    else if (node.name === 'Blockquote') found.quotes += 1;
    else if (found.node === null) Object.assign(found, blockOf(state, node, around));
  }
  const isIndented = found.lists > 0 && blanks > 0 && found.block === 'text';
  const parts = isIndented ? [...lead, { kind: 'indent' as const, from: marked, to: at }] : lead;
  return { ...found, lead: parts, textFrom: parts.at(-1)?.to ?? line.from, isDone: isDone(state, lead) };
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
