/**
 * Makes the parser aware of a note's link definitions and footnotes. Lezer parses every `[text]` as a link, because it
 * does not know which labels are defined; that breaks emphasis and links around plain brackets.
 *
 * A parse assumes the labels of the previous tree, and starts again if it finds other labels. A note without
 * definitions is parsed once, and an edit that changes no label stays incremental.
 */
import {
  NodeProp,
  Tree,
  type Input,
  type Parser,
  type ParseWrapper,
  type PartialParse,
  type SyntaxNode,
} from '@lezer/common';
import { BlockContext, InlineContext, type MarkdownConfig } from '@lezer/markdown';

/** Maps each normalized label to its address as written. A footnote's label starts with `^` and has no address. */
export type Definitions = ReadonlyMap<string, string>;

const NONE: Definitions = new Map();
const CLOSING = ']'.charCodeAt(0);
/** CommonMark's limit. */
const LABEL_CHARS_MAX = 999;

/** The top node of a tree carries its definitions. */
const DEFINITIONS = new NodeProp<Definitions>({ perNode: true });

/** The definitions that the first parse of an input found. */
const foundBefore = new WeakMap<Input, Definitions>();
/** The definitions that the running parse assumes. Lezer passes no such context to inline parsers. */
let current = NONE;
/** The definitions of the enclosing note while `parsePart` runs. */
let inherited = NONE;

/** An incremental parse returns the same object as long as the definitions are unchanged. */
export function definitionsOf(tree: Tree): Definitions {
  return tree.prop(DEFINITIONS) ?? NONE;
}

/** Parses a part of a note, such as a table cell, with the note's definitions. */
export function parsePart(parser: Parser, text: string, definitions: Definitions): Tree {
  inherited = definitions;
  try {
    return parser.parse(text);
  } finally {
    inherited = NONE;
  }
}

/** The address of `[text][label]`, `[label][]` or `[label]`, as its definition writes it. */
export function definedAddress(
  doc: { sliceString(from: number, to: number): string },
  link: SyntaxNode,
): string | undefined {
  const [opening, closing] = link.getChildren('LinkMark');
  if (opening === undefined || closing === undefined) return undefined;
  const label = link.getChild('LinkLabel');
  const written = (label && doc.sliceString(label.from + 1, label.to - 1)) || doc.sliceString(opening.to, closing.from);
  let top = link;
  while (top.parent !== null) top = top.parent;
  return definitionsOf(top.toTree()).get(normalizeLabel(written));
}

/** True if the note that is being parsed defines the label. */
export function isDefined(label: string): boolean {
  return current.size > 0 && label.length <= LABEL_CHARS_MAX && current.has(normalizeLabel(label));
}

/** Labels match regardless of case and of the amount of whitespace. */
export function normalizeLabel(label: string): string {
  return label.trim().replaceAll(/\s+/g, ' ').toLowerCase().toUpperCase();
}

/** The first definition of a label wins. */
function definitionsIn(tree: Tree, input: Input): Definitions {
  const found = new Map<string, string>();
  tree.iterate({
    enter(block) {
      const mark = block.name === 'LinkReference' || block.name === 'Footnote' ? block.node.firstChild : null;
      if (mark !== null) {
        const label = normalizeLabel(input.read(mark.from + 1, mark.to).replace(/\]:?$/, ''));
        const address = block.node.getChild('URL');
        if (!found.has(label)) found.set(label, address === null ? '' : input.read(address.from, address.to));
      }
      return block.type.is('BlockContext');
    },
  });
  return found;
}

function haveSameLabels(one: Definitions, other: Definitions): boolean {
  return one === other || (one.size === other.size && [...one.keys()].every((label) => other.has(label)));
}

/** Must be the innermost wrapper, because only the `BlockContext` knows the parser. */
const withDefinitions: ParseWrapper = (inner, input, fragments, ranges) => {
  if (!(inner instanceof BlockContext)) throw new Error('Configure the Markdown dialect before other wrappers.');
  const assumed = fragments[0]?.tree.prop(DEFINITIONS) ?? foundBefore.get(input) ?? inherited;
  const reusable = fragments.filter(({ tree }) => haveSameLabels(definitionsOf(tree), assumed));
  if (reusable.length < fragments.length) return inner.parser.createParse(input, reusable, ranges);
  let parse: PartialParse = inner;
  return {
    get parsedPos() {
      return parse.parsedPos;
    },
    get stoppedAt() {
      return parse.stoppedAt;
    },
    stopAt: (position) => parse.stopAt(position),
    advance() {
      current = assumed;
      const tree = parse.advance();
      current = NONE;
      if (tree === null || parse !== inner) return tree;
      // A partial tree lacks the definitions after its end, so it can only add labels.
      const isPartial = inner.stoppedAt !== null && tree.length < input.length;
      const found = new Map([...(isPartial ? assumed : inherited), ...definitionsIn(tree, input)]);
      if (haveSameLabels(found, assumed)) {
        const isSame = [...found].every(([label, address]) => assumed.get(label) === address);
        return new Tree(tree.type, tree.children, tree.positions, tree.length, [
          [DEFINITIONS, isSame ? assumed : found],
        ]);
      }
      foundBefore.set(input, found);
      parse = inner.parser.createParse(input, [], ranges);
      if (inner.stoppedAt !== null) parse.stopAt(inner.stoppedAt);
      return null;
    },
  };
};

/** An entry of `InlineContext.parts`, which Lezer's types omit. */
interface Part {
  readonly type: unknown;
  readonly to: number;
  /** Lezer discards an opening bracket whose `side` is 0, as it does for a link around a link. */
  side: number;
}

/** Discards the opening bracket that `]` would close, unless an address follows or the label is defined. */
function checkLinkEnd(context: InlineContext, next: number, from: number): number {
  if (next !== CLOSING || !context.hasOpenLink) return -1;
  const after = context.slice(from + 1, Math.min(context.end, from + LABEL_CHARS_MAX + 3));
  if (after.startsWith('(')) return -1;
  const opening = (Reflect.get(context, 'parts') as readonly (Part | null)[]).findLast(
    (part) => part?.type === InlineContext.linkStart || part?.type === InlineContext.imageStart,
  );
  if (!opening) return -1;
  const label = /^\[((?:[^[\]\\]|\\[^])*)\]/.exec(after)?.[1];
  // `[text][^1]` is text followed by a footnote.
  if (label?.startsWith('^') === true || !isDefined(label || context.slice(opening.to, from))) opening.side = 0;
  return -1;
}

export const definedLabels: MarkdownConfig = {
  parseInline: [{ name: 'DefinedLabel', before: 'LinkEnd', parse: checkLinkEnd }],
  wrap: withDefinitions,
};
