/**
 * Where one writes above or below a table that begins or ends a note. There is no line for it in the text:
 * the text gets one once something is written, so that the arrow keys alone change nothing.
 */
import { runScopeHandlers, type EditorView } from '@codemirror/view';
import { t } from './messages.ts';

export class LineBeside {
  readonly field = document.createElement('textarea');
  readonly #view: EditorView;

  /**
   * @param write Makes the line with these words in it, and puts the cursor behind them.
   * @param goBack Into the table.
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
      // What is formatted, or a picture, is for the page to take.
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
      if (
        !isBack &&
        !(event.key === 'Escape' || event.ctrlKey || event.metaKey ? runScopeHandlers(view, event, 'editor') : false)
      )
        return;
      event.preventDefault();
      event.stopPropagation();
    });
  }

  focus(): void {
    this.#show(true);
    this.field.focus();
  }

  /** The table is higher by it. */
  #show(isShown: boolean): void {
    this.field.hidden = !isShown;
    this.#view.requestMeasure();
  }
}
