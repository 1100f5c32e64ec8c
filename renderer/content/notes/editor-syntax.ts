/** The editor's Markdown language, and lookups in its syntax tree. */
import { commonmarkLanguage, insertNewlineContinueMarkupCommand, markdown } from '@codemirror/lang-markdown';
import { Language, syntaxTree, type LanguageSupport } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import type { MarkdownParser } from '@lezer/markdown';
import { linkOfSyntaxNode, pictureOf, type FoundLink, type FoundPicture } from '../../../main/shared/links/link-at.ts';
import { MARKDOWN_EXTENSIONS } from '../../../main/shared/links/markdown.ts';

/** How long a command waits for the parser, which lags behind on a busy computer. */
export const PARSING_MS_MAX = 500;

/** Enter, continuing a list or a quote. */
export const continueMarkup = insertNewlineContinueMarkupCommand({ nonTightLists: false });

/** Markdown support without its keymap, because the formatted view and the source view bind different keys. */
export function markdownSupport(): LanguageSupport {
  const { data, parser } = commonmarkLanguage;
  const base = new Language(data, (parser as MarkdownParser).configure(MARKDOWN_EXTENSIONS));
  return markdown({ base, completeHTMLTags: false, addKeymap: false });
}

/** The picture that ends at `at` (`side` -1) or starts there (`side` 1). */
export function pictureBeside(state: EditorState, at: number, side: -1 | 1): FoundPicture | null {
  for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, side); node !== null; node = node.parent) {
    const picture = pictureOf(state, node);
    if (picture !== null) return (side === -1 ? picture.to : picture.from) === at ? picture : null;
  }
  return null;
}

/** The link that contains `at`, including both of its ends. */
export function linkAt(state: EditorState, at: number): FoundLink | null {
  for (const side of [1, -1] as const) {
    for (let node: SyntaxNode | null = syntaxTree(state).resolveInner(at, side); node !== null; node = node.parent) {
      const link = linkOfSyntaxNode(state, node);
      if (link !== null) return link;
    }
  }
  return null;
}
