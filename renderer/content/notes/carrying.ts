/**
 * Carries pictures, files and links along with text that is cut, copied or dragged into a note of another folder. The
 * clipboard names the note that the text came from. Any program can write that, so it counts only with this team's id.
 */
import { Prec, type EditorState, type Extension } from '@codemirror/state';
import { EditorView, ViewPlugin } from '@codemirror/view';
import type { KeyName } from '../../../main/contract/index.ts';
import { toWritten } from '../../../main/shared/markdown-table.ts';
import type { Client } from '../../client/client.ts';
import type { PendingUploads } from '../../context/pending-uploads.svelte.ts';
import { OWN } from '../../ui/platform/clipboard-source.ts';
import { putWhenReady, waiting, type Attach } from './attaching.ts';
import { carryLinks, linksToCarry } from './carry-links.ts';
import { isInCell } from './commands.ts';
import { lineSyntaxOf } from './line-syntax.ts';
import { isLiteralPaste } from './clipboard/literal-paste.ts';
import { t } from './clipboard/messages.ts';

const ORIGIN = 'application/x-ringleaf-origin';
/** Text without this has no link, and needs no origin. */
const LINK = /\]\(|\[\[|\]:/;

interface Origin extends KeyName {
  readonly teamId: string;
}

interface CarryingParts {
  readonly client: Client;
  /** The note or record that is being edited. */
  readonly home: () => KeyName;
  readonly teamId: () => string | undefined;
  readonly attach: Attach;
  readonly uploads: Pick<PendingUploads, 'track'>;
}

export function carrying({ client, home, teamId, attach, uploads }: CarryingParts): {
  readonly extension: Extension;
  /** Whether the text was copied in another team. */
  readonly isForeign: (data: DataTransfer | null) => boolean;
} {
  const writeOrigin = (event: ClipboardEvent | DragEvent): void => {
    const data = event instanceof DragEvent ? event.dataTransfer : event.clipboardData;
    if (event instanceof ClipboardEvent && !event.defaultPrevented) copyFromCell(event);
    // The source view, a cell and a copy without a selection write only plain text, which is their Markdown.
    if (textOf(data) !== '') data?.setData(OWN, textOf(data));
    if (LINK.test(textOf(data))) data?.setData(ORIGIN, JSON.stringify({ teamId: teamId(), ...home() }));
  };
  const take = (view: EditorView, data: DataTransfer | null, { from, to }: { from: number; to: number }): boolean => {
    const { state } = view;
    const [origin, text, note] = [originOf(data), textOf(data), home()];
    if (origin === undefined || origin.teamId !== teamId() || state.readOnly || isLiteralPaste(data)) return false;
    const isCode = lineSyntaxOf(state, state.doc.lineAt(from)).block === 'code';
    if (isCode || linksToCarry(text, origin, note).length === 0) return false;
    view.dispatch({ changes: { from, to }, selection: { anchor: from }, userEvent: 'input.paste' });
    const markdown = uploads.track(carryLinks(client, text, origin, note)).catch(() => text);
    void putWhenReady(view, from, { label: t('pasting'), markdown, fit }, attach);
    return true;
  };
  return {
    isForeign: (data) => ![undefined, teamId()].includes(originOf(data)?.teamId),
    extension: [
      waiting,
      // These listeners run after the editor's own, which replace the clipboard's data.
      ViewPlugin.define(({ dom }) => {
        const attached = new AbortController();
        for (const type of ['copy', 'cut', 'dragstart'] as const)
          dom.addEventListener(type, writeOrigin, { signal: attached.signal });
        return { destroy: () => attached.abort() };
      }),
      Prec.high(
        EditorView.domEventHandlers({
          paste: (event, view) => take(view, event.clipboardData, view.state.selection.main),
          drop(event, view) {
            const at = view.posAtCoords({ x: event.clientX, y: event.clientY }, false);
            const isTaken = take(view, event.dataTransfer, { from: at, to: at });
            if (isTaken) view.focus();
            return isTaken;
          },
        }),
      ),
    ],
  };
}

/** A table's cell is a textarea, and the browser's own copy would drop the other types. */
function copyFromCell(event: ClipboardEvent): void {
  const field = event.target;
  if (!(field instanceof HTMLTextAreaElement)) return;
  const text = field.value.slice(field.selectionStart, field.selectionEnd);
  if (text === '') return;
  event.preventDefault();
  event.clipboardData?.setData('text/plain', text);
  if (event.type !== 'cut' || field.readOnly) return;
  field.setRangeText('');
  field.dispatchEvent(new InputEvent('input', { bubbles: true, inputType: 'deleteByCut' }));
}

function fit(state: EditorState, at: number, markdown: string): string {
  if (isInCell(state, { from: at, to: at })) return toWritten(markdown);
  return lineSyntaxOf(state, state.doc.lineAt(at)).block === 'table' ? `\n\n${markdown}` : markdown;
}

function textOf(data: DataTransfer | null): string {
  return data === null ? '' : (data.getData(OWN) || data.getData('text/plain')).replaceAll(/\r\n?/g, '\n');
}

function originOf(data: DataTransfer | null): Origin | undefined {
  try {
    const { teamId, bucket, key } = JSON.parse(data?.getData(ORIGIN) ?? '') as Record<string, unknown>;
    const isValid = typeof teamId === 'string' && typeof bucket === 'string' && typeof key === 'string';
    return isValid ? { teamId, bucket, key } : undefined;
  } catch {
    return undefined;
  }
}
