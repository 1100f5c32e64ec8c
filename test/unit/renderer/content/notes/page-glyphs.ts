/** Reads what the note page shows from its decorations, without a DOM and with the cursor outside. */
import { EditorState } from '@codemirror/state';
import type { WidgetType } from '@codemirror/view';
import { markdownSupport } from '../../../../../renderer/content/notes/editor-syntax.ts';
import { pageDecorations } from '../../../../../renderer/content/notes/marks.ts';
import { parsed } from './notes.ts';

/** A visible character, list marker, rule or picture, with its format. */
export interface Glyph {
  readonly text: string;
  /** `text`, `code`, `rule`, `markup`, or `h1` to `h6`. */
  readonly block: string;
  readonly lists: number;
  readonly quotes: number;
  readonly styles: readonly string[];
  readonly target: string | undefined;
  readonly isMarker?: boolean;
  /** A list marker with its punctuation. */
  readonly marker?: string;
}

interface Spec {
  readonly class?: string;
  readonly widget?: WidgetType;
  readonly attributes?: { readonly title?: string };
}

interface Drawn extends Spec {
  readonly from: number;
  readonly to: number;
}

/** The part of a DOM element that widgets use. */
class FakeElement {
  className = '';
  textContent = '';
  target: string | undefined;

  append(child: FakeElement | string): void {
    if (typeof child === 'string') this.textContent += child;
    else Object.assign(this, { textContent: this.textContent + child.textContent, target: child.target });
  }

  setAttribute(): void {}

  addEventListener(): void {}
}

const SUPPORT = markdownSupport();

function elementOf(widget: WidgetType): FakeElement {
  const createElement = (tag: string): FakeElement =>
    Object.assign(new FakeElement(), { textContent: tag === 'br' ? '\n' : '' });
  Object.assign(globalThis, { document: { createElement } });
  try {
    return widget.toDOM(undefined as never) as unknown as FakeElement;
  } finally {
    Reflect.deleteProperty(globalThis, 'document');
  }
}

export function glyphsOf(doc: string): readonly Glyph[] {
  const state = parsed(EditorState.create({ doc, extensions: SUPPORT }));
  const drawn: Drawn[] = [];
  pageDecorations({
    state,
    from: 0,
    to: doc.length,
    hasFocus: false,
    picture: ({ target }, words) => Object.assign(new FakeElement(), { textContent: `▢${words}`, target }) as never,
  }).between(0, doc.length, (from, to, { spec }) => void drawn.push({ from, to, ...(spec as Spec) }));
  return doc.split('\n').flatMap((_, index) => lineGlyphs(doc, state.doc.line(index + 1), drawn));
}

function lineGlyphs(
  doc: string,
  line: { readonly from: number; readonly to: number },
  drawn: readonly Drawn[],
): readonly Glyph[] {
  const classes = drawn
    .flatMap((one) => (one.from === line.from && one.to === line.from ? (one.class ?? []) : []))
    .join(' ');
  const format = {
    block: /note-(h\d|code|rule|markup)\b/.exec(classes)?.[1] ?? 'text',
    lists: Number(/note-depth(\d)/.exec(classes)?.[1] ?? 0),
    quotes: Number(/note-quotes(\d)/.exec(classes)?.[1] ?? classes.includes('note-quote')),
  };
  const glyphs: Glyph[] = [];
  for (let at = line.from; at < line.to;) {
    const around = drawn.filter(({ from, to }) => from <= at && at < to);
    const having = (name: string): Drawn | undefined => around.find((one) => one.class?.split(' ').includes(name));
    const styles = ['code', 'em', 'strong', 'highlight', 'footnote'].filter((style) => having(`note-${style}`));
    const glyph = { ...format, styles, target: having('note-link')?.attributes?.title };
    const replaced = around.filter((one) => one.class === undefined).toSorted((a, b) => b.to - a.to)[0];
    const number = having('note-number');
    if (replaced?.widget !== undefined) {
      const { className, textContent, target } = elementOf(replaced.widget);
      if (/note-(?:bullet|number)/.test(className))
        glyphs.push({ ...glyph, text: markerOf(textContent), isMarker: true, marker: textContent.trim() });
      else if (target !== undefined) glyphs.push({ ...glyph, text: textContent, target });
      else glyphs.push(...Array.from(textContent, (text) => ({ ...glyph, text })));
    }
    if (replaced !== undefined) at = replaced.to;
    else if (number !== undefined) {
      glyphs.push({
        ...glyph,
        text: markerOf(doc.slice(at, number.to)),
        isMarker: true,
        marker: doc.slice(at, number.to),
      });
      at = number.to;
    } else {
      const text = String.fromCodePoint(doc.codePointAt(at) ?? 0);
      glyphs.push({ ...glyph, text });
      at += text.length;
    }
  }
  const plain = { ...format, styles: [], target: undefined };
  return [...glyphs, ...(format.block === 'rule' ? [{ ...plain, text: '―' }] : []), { ...plain, text: '\n' }];
}

/** The bullet or the number, without the punctuation after it. */
function markerOf(text: string): string {
  return text.trim().replace(/[.)]$/, '');
}
