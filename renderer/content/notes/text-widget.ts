import { WidgetType } from '@codemirror/view';

/** Shows a text in place of its Markdown, such as a bullet or a decoded entity. A line feed alone is a line break. */
export class TextWidget extends WidgetType {
  readonly #text: string;
  readonly #className: string;

  constructor(text: string, className = '') {
    super();
    this.#text = text;
    this.#className = className;
  }

  override toDOM(): HTMLElement {
    const span = document.createElement('span');
    span.className = this.#className;
    span.append(this.#text === '\n' ? document.createElement('br') : this.#text);
    return span;
  }

  override eq(other: TextWidget): boolean {
    return this.#text === other.#text && this.#className === other.#className;
  }

  override get lineBreaks(): number {
    return this.#text === '\n' ? 1 : 0;
  }

  /** A click places the cursor, as it does in text. */
  override ignoreEvent(): boolean {
    return false;
  }
}
