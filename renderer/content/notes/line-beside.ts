/**
 * A temporary input line above or below a table at the start or end of a note. The real line is added only when the
 * user types, so moving the cursor never changes the text.
 */
import { runScopeHandlers, type EditorView } from '@codemirror/view';
import { runShortcut } from './table-cell.ts';
import { t } from './messages.ts';

export class LineBeside {
  readonly field = document.createElement('textarea');
  readonly #view: EditorView;

  /**
   * @param write Inserts a line with this text and puts the cursor after it.
   * @param goBack Returns the focus to the table.
   */
  constructor(view: EditorView, where: 'above' | 'below', write: (words: string) => void, goBack: () => void) {
    const { field } = this;
    this.#view = view;
    field.className = 'note-beside';
    field.rows = 1;
    field.hidden = true;
    field.ariaLabel = t(where === 'above' ? 'lineAboveTable' : 'lineBelowTable');
    const take = (): void => {
      const words = field.value;
      field.value = '';
      if (words !== '') write(words);
    };
    field.addEventListener('input', (event) => {
      if (!(event instanceof InputEvent && event.isComposing)) take();
    });
    field.addEventListener('compositionend', take);
    field.addEventListener('blur', () => this.#show(false));
    field.addEventListener('paste', (event) => {
      // Forward the paste to the editor, which handles formatted text and pictures.
      event.preventDefault();
      event.stopPropagation();
      write('');
      view.contentDOM.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData: event.clipboardData, bubbles: true, cancelable: true }),
      );
    });
    const back = where === 'above' ? ['ArrowDown', 'ArrowRight', 'Delete'] : ['ArrowUp', 'ArrowLeft', 'Backspace'];
    field.addEventListener('keydown', (event) => {
      if (event.isComposing) return;
      const isBack = back.includes(event.key);
      if (isBack) goBack();
      const isDone =
        isBack ||
        (event.key === 'Escape' && runScopeHandlers(view, event, 'editor')) ||
        ((event.ctrlKey || event.metaKey) && runShortcut(view, event));
      if (!isDone) return;
      event.preventDefault();
      event.stopPropagation();
    });
  }

  focus(): void {
    this.#show(true);
    this.field.focus();
  }

  /** The field changes the height of the table widget, so the editor has to measure again. */
  #show(isShown: boolean): void {
    this.field.hidden = !isShown;
    this.#view.requestMeasure();
  }
}
