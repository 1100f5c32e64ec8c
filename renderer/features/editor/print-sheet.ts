/**
 * What goes on paper: the whole value and nothing beside it. The page itself holds only the lines
 * that are in sight, so a sheet of its own is put beside it while the system prints.
 */
import type { Shape } from '../forms/shape.ts';
import { textOf } from '../../../main/shared/fields/record.ts';
import { visible } from '../../../main/shared/visible.ts';

/** The styles of `[data-print-sheet]` are in base.css. */
export function printSheet(key: string, body: readonly (HTMLElement | string)[]): HTMLElement {
  const sheet = element('article', '', element('header', visible(key)), ...body);
  sheet.dataset['printSheet'] = '';
  for (const cell of sheet.querySelectorAll<HTMLElement>('td, th'))
    cell.toggleAttribute('data-whole', hasShortWords(cell.textContent));
  return sheet;
}

/** A column is not made so narrow that such a word, or a price, is cut in two; an address may be. */
const WHOLE_WORD_CHARS_MAX = 16;

function hasShortWords(text: string): boolean {
  return text.split(/\s+/).every((word) => word.length <= WHOLE_WORD_CHARS_MAX);
}

export function bodyOf(text: string, shape: Shape | null): readonly HTMLElement[] {
  if (shape === null || shape.form === 'none') {
    const plain = element('pre', text);
    plain.dataset['plain'] = '';
    return [plain];
  }
  const fields = shape.fields.flatMap((field) => [element('dt', visible(field.name)), element('dd', textOf(field))]);
  const record = element('dl', '', ...fields);
  if (shape.form === 'record') return [record];
  const items = shape.items.map((item) => {
    const line = element('li', `${item.done ? '☑' : '☐'} ${item.text}`);
    line.dataset['done'] = String(item.done);
    return line;
  });
  return fields.length === 0 ? [element('ul', '', ...items)] : [element('ul', '', ...items), record];
}

function element(name: string, text: string, ...children: readonly (HTMLElement | string)[]): HTMLElement {
  const made = document.createElement(name);
  made.append(text, ...children);
  return made;
}
