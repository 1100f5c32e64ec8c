/**
 * Clipboard handling for the formatted view. Pasted HTML becomes Markdown, plain text reads as if it were typed, and
 * copied Markdown also gets an HTML version.
 */
import type { EditorState, Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { putFile, type Attach } from './attaching.ts';
import { toWritten } from '../../../main/shared/markdown-table.ts';
import { picturesIn } from '../../../main/shared/links/pictures-in.ts';
import type { Pictures } from '../files/picture-store.ts';
import { readBlock } from '../../ui/platform/clipboard-cells.ts';
import { OWN } from '../../ui/platform/clipboard-source.ts';
import { isInCell } from './commands.ts';
import { convertPastedHtml, type Pasted } from './from-html.ts';
import { renderForPrint } from './print.ts';
import { copiedText } from './typed-text.ts';
import { cellText, insertPlainText, isInCode } from './plain-text.ts';
import { isLiteralPaste, literalPastes } from './clipboard/literal-paste.ts';
import { inlinePicture } from './clipboard/inline-picture.ts';
import { t } from './clipboard/messages.ts';

/** Longer HTML is pasted as plain text, because converting it takes too long. Embedded pictures do not count. */
const HTML_CHARS_MAX = 4_000_000;
/** Further pictures are copied as their names, because encoding them blocks the window. */
const COPIED_PICTURES_MAX = 100;
const ADDRESS = /^(?:https?:\/\/|mailto:|xmpp:|www\.)\S*\s*$/;
const PICTURES = /data:image\/[\w.+-]+;base64,[\w+/=]+/g;

/** The pictures that the HTML of copied text contains. */
export type CopiedPictures = Pick<Pictures, 'imagesOf' | 'ready'>;

/** @param tell Shows a notice about pictures that were not copied. */
export function copying(pictures: CopiedPictures, tell: (words: string) => void): Extension {
  const write = (data: DataTransfer | null, state: EditorState): boolean => {
    const text = selectedText(state);
    if (text === '' || data === null) return false;
    const inlined: ReturnType<typeof inlinePicture>[] = [];
    const page = document.createElement('div');
    page.append(
      ...renderForPrint(text, (target, words) => {
        const picture = inlined.length < COPIED_PICTURES_MAX ? inlinePicture(pictures, target, words) : null;
        inlined.push(picture);
        return picture === 'loading' ? null : picture;
      }),
    );
    data.setData('text/plain', state.selection.ranges.map((range) => copiedText(state, range)).join('\n'));
    data.setData(OWN, text);
    data.setData('text/html', page.innerHTML);
    if (inlined.includes('loading')) tell(t('picturesLoading'));
    return true;
  };
  return [
    // The editor loads only visible pictures, and a copy event cannot wait for the others.
    EditorView.updateListener.of(({ selectionSet, state }) => {
      const targets = selectionSet ? picturesIn(selectedText(state)) : [];
      if (targets.length > 0) void pictures.ready(targets.slice(0, COPIED_PICTURES_MAX));
    }),
    EditorView.domEventHandlers({
      copy: (event, { state }) => write(event.clipboardData, state),
      cut(event, view) {
        if (!write(event.clipboardData, view.state)) return false;
        if (!view.state.readOnly)
          view.dispatch(view.state.replaceSelection(''), { userEvent: 'delete.cut', scrollIntoView: true });
        return true;
      },
      dragstart: (event, { state }) => void write(event.dataTransfer, state),
    }),
  ];
}

function selectedText(state: EditorState): string {
  const ranges = state.selection.ranges.filter(({ empty }) => !empty);
  return ranges.map(({ from, to }) => state.sliceDoc(from, to)).join('\n');
}

/**
 * @param tell Shows a notice about pictures that were not pasted.
 * @param isForeign Whether the text was copied in another team.
 */
export const pasting = (
  attach: Attach,
  tell: (words: string) => void,
  isForeign: (data: DataTransfer | null) => boolean,
): Extension => [
  literalPastes,
  EditorView.domEventHandlers({
    paste({ clipboardData: data }, view) {
      const { state } = view;
      const { main } = state.selection;
      if (state.readOnly) return false;
      const isCell = isInCell(state, main);
      const plain = textIn(data, 'text/plain');
      const isLiteral = isLiteralPaste(data);
      const isText = isLiteral || isInCode(state, main);
      // The plain text of a copy may lack the escapes of its Markdown.
      const own = isText ? '' : ownMarkdown(data, isForeign(data));
      if (own !== '') return insertSource(view, own, plain);
      const html = textIn(data, 'text/html');
      const pasted = !isText && isConvertible(data, html) ? convertPastedHtml(html, data?.getData('text/rtf')) : null;
      // A spreadsheet copies even one cell as a table, which a cell cannot hold.
      if (pasted !== null && !(isCell && pasted.markdown.startsWith('|'))) {
        insertConverted(view, pasted, attach);
        const words = skippedPicturesText(pasted);
        if (words !== '') tell(words);
        return true;
      }
      // The editor's own paste makes the selection a link to a pasted address.
      const isLinking = !isText && !isCell && !main.empty && ADDRESS.test(plain);
      if (plain === '' || isLinking) return false;
      view.dispatch(insertPlainText(state, main, isCell ? withoutLastBreak(plain) : plain, isLiteral));
      return true;
    },
    drop({ dataTransfer: data, clientX: x, clientY: y }, view) {
      const plain = textIn(data, 'text/plain');
      if (view.state.readOnly || plain === '' || textIn(data, OWN) !== '') return false;
      const at = view.posAtCoords({ x, y }, false);
      view.focus();
      view.dispatch(insertPlainText(view.state, { from: at, to: at }, plain, false));
      return true;
    },
  }),
];

/** @returns false to leave the paste to the editor, which puts a line that was copied whole above the cursor's line. */
function insertSource(view: EditorView, own: string, plain: string): boolean {
  const { state } = view;
  const isCell = isInCell(state, state.selection.main);
  if (own === plain && !isCell) return false;
  const markdown = isCell ? toWritten(withoutLastBreak(own)) : own;
  view.dispatch(state.replaceSelection(markdown), { userEvent: 'input.paste', scrollIntoView: true });
  return true;
}

function insertConverted(view: EditorView, pasted: Pasted, attach: Attach): void {
  const { state } = view;
  const { from, to } = state.selection.main;
  const isCell = isInCell(state, { from, to });
  const last = state.doc.lineAt(to);
  const next = last.number < state.doc.lines ? state.doc.line(last.number + 1).text : '';
  const written = (markdown: string): string => (isCell ? toWritten(markdown) : markdown);
  const markdown = written(pasted.markdown);
  const [text, behind] = isCell
    ? [markdown, '']
    : separateBlocks(markdown, {
        before: state.sliceDoc(state.doc.lineAt(from).from, from),
        behind: state.sliceDoc(to, last.to),
        next,
      });
  view.dispatch({
    changes: { from, to, insert: text + behind },
    selection: { anchor: from + text.length },
    userEvent: 'input.paste',
    scrollIntoView: true,
  });
  const start = from + text.length - markdown.length;
  // The generic name `image` gets a generated title on upload.
  for (const { at, type, bytes } of pasted.pictures) {
    const file = new File([bytes], `image.${type.slice('image/'.length)}`, { type });
    void putFile(view, file, start + written(pasted.markdown.slice(0, at)).length, attach);
  }
}

/** The Markdown for each cell of a block that is pasted into a table. */
export function pastedCells(data: DataTransfer | null): readonly (readonly string[])[] {
  const isLiteral = isLiteralPaste(data);
  const own = isLiteral ? '' : textIn(data, OWN);
  if (own !== '') return readBlock(own);
  return readBlock(textIn(data, 'text/plain')).map((row) => row.map((cell) => cellText(cell, isLiteral)));
}

/** Empty for another team's text with pictures, because only its HTML has their bytes. */
function ownMarkdown(data: DataTransfer | null, isForeign: boolean): string {
  return isForeign && textIn(data, 'text/html').search(PICTURES) >= 0 ? '' : textIn(data, OWN);
}

function textIn(data: DataTransfer | null, type: string): string {
  return data?.getData(type) ?? '';
}

/** Code editors add HTML with syntax colours, so their plain text is used. */
function isConvertible(data: DataTransfer | null, html: string): boolean {
  const isText = data?.types.includes('vscode-editor-data') === true;
  return !isText && html !== '' && html.replaceAll(PICTURES, '').length <= HTML_CHARS_MAX;
}

/** Removes the line break that ends a copied line or cell. */
function withoutLastBreak(text: string): string {
  return text.replace(/\r?\n$/, '');
}

/** The notice about pictures that were not pasted with their text; empty if there are none. */
export function skippedPicturesText({ linked, missing }: Pick<Pasted, 'linked' | 'missing'>): string {
  if (linked + missing === 0) return '';
  return [
    ...(linked > 0 ? [t('picturesLinked', { count: linked })] : []),
    ...(missing > 0 ? [t('picturesMissing', { count: missing })] : []),
    t('copyPictureAlone', { count: linked + missing }),
  ].join(' ');
}

interface Around {
  /** The text before the selection on its line. `behind` is the text after it. */
  readonly before: string;
  readonly behind: string;
  /** The next line. */
  readonly next: string;
}

const BLOCK = /^(?:#{1,6} |- |\d+\. |\||> |```|---)/;

/**
 * Separates pasted blocks, such as lists and tables, from adjacent text that would otherwise become part of them.
 * @returns The text to insert, and the separator to put after it.
 */
export function separateBlocks(
  markdown: string,
  { before, behind, next }: Around,
): readonly [text: string, behind: string] {
  const text = BLOCK.test(markdown) && before.trim() !== '' ? `\n\n${markdown}` : markdown;
  const last = markdown.slice(markdown.lastIndexOf('\n\n') + 1).trimStart();
  const isBlock = BLOCK.test(last) || markdown.endsWith('\n```');
  if (!isBlock) return [text, ''];
  return [text, behind.trim() !== '' ? '\n\n' : next.trim() !== '' ? '\n' : ''];
}
