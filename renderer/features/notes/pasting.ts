/** The clipboard of a page: formatted text comes in as Markdown and goes out formatted, all other text stays as it is. */
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { putFile, type Attach } from './attaching.ts';
import { fromHtml, type Pasted } from './from-html.ts';
import { onPaper } from './paper.ts';
import { lookOf } from './line-look.ts';
import { t } from './messages.ts';

/** Longer texts are taken as they are: nobody waits for their format. Pictures in them are no text. */
const HTML_CHARS_MAX = 4_000_000;
const PICTURES = /data:image\/[\w.+-]+;base64,[\w+/=]+/g;

/** Says that the plain text is the Markdown of a note: nothing has to be read from its HTML. */
const OWN = 'text/markdown';

/** @param tell Says what became of pictures that are not in the note. */
export const pasting = (attach: Attach, tell: (words: string) => void): Extension =>
  EditorView.domEventHandlers({
    copy(event, { state }) {
      const text = state.selection.ranges.map(({ from, to }) => state.sliceDoc(from, to)).join('\n');
      if (text === '' || event.clipboardData === null) return false;
      const page = document.createElement('div');
      page.append(...onPaper(text, () => null));
      event.clipboardData.setData('text/plain', text);
      event.clipboardData.setData(OWN, text);
      event.clipboardData.setData('text/html', page.innerHTML);
      event.preventDefault();
      return true;
    },
    paste(event, view) {
      const { state } = view;
      const data = event.clipboardData;
      const html = data?.getData('text/html') ?? '';
      const line = state.doc.lineAt(state.selection.main.from);
      const isCode = lookOf(state, line).block === 'code';
      // Editors of source put coloured words on the clipboard: those are text.
      const isText = ['vscode-editor-data', OWN].some((type) => data?.types.includes(type) === true);
      if (state.readOnly || isCode || html === '' || isText || html.replaceAll(PICTURES, '').length > HTML_CHARS_MAX)
        return false;
      const pasted = fromHtml(html, data?.getData('text/rtf'));
      if (pasted === null) return false;
      event.preventDefault();
      const { from, to } = state.selection.main;
      const last = state.doc.lineAt(to);
      const next = last.number < state.doc.lines ? state.doc.line(last.number + 1).text : '';
      const [text, behind] = fitted(pasted.markdown, {
        before: state.sliceDoc(line.from, from),
        behind: state.sliceDoc(to, last.to),
        next,
      });
      view.dispatch({
        changes: { from, to, insert: text + behind },
        selection: { anchor: from + text.length },
        userEvent: 'input.paste',
        scrollIntoView: true,
      });
      const start = from + text.length - pasted.markdown.length;
      // Named as any picture that brings no name.
      for (const { at, type, bytes } of pasted.pictures)
        void putFile(view, new File([bytes], `image.${type.slice('image/'.length)}`, { type }), start + at, attach);
      const words = absentWords(pasted);
      if (words !== '') tell(words);
      return true;
    },
  });

/** Of pictures that did not come along with their text; empty when all did. */
export function absentWords({ linked, missing }: Pick<Pasted, 'linked' | 'missing'>): string {
  if (linked + missing === 0) return '';
  return [
    ...(linked > 0 ? [t('picturesLinked', { count: linked })] : []),
    ...(missing > 0 ? [t('picturesMissing', { count: missing })] : []),
    t('copyPictureAlone', { count: linked + missing }),
  ].join(' ');
}

interface Around {
  /** In the line. */
  readonly before: string;
  readonly behind: string;
  /** The line below. */
  readonly next: string;
}

const BLOCK = /^(?:#{1,6} |- |\d+\. |\||> |```|---)/;

/** Lists, tables and the like stand on lines of their own, or the words beside them would be of them. @returns the text, and what comes between it and the words behind. */
export function fitted(markdown: string, { before, behind, next }: Around): readonly [text: string, behind: string] {
  const text = BLOCK.test(markdown) && before.trim() !== '' ? `\n\n${markdown}` : markdown;
  const last = markdown.slice(markdown.lastIndexOf('\n\n') + 1).trimStart();
  const isBlock = BLOCK.test(last) || markdown.endsWith('\n```');
  if (!isBlock) return [text, ''];
  return [text, behind.trim() !== '' ? '\n\n' : next.trim() !== '' ? '\n' : ''];
}
