/** Gives a passage that is typed into a plain field the escapes of the note editor. The field hides their backslashes. */
import { ensureSyntaxTree } from '@codemirror/language';
import { countColumn, EditorState } from '@codemirror/state';
import { markdownSupport } from '../../../content/notes/editor-syntax.ts';
import { escapesIn, typedText } from '../../../content/notes/typed-text.ts';
import { typedSplices } from '../../../content/text/unsaved.ts';
import type { Enclosure } from './note-structure.ts';

export class TypedPassage {
  /** The lines that the passage needs above it in order to parse. */
  readonly #head: string;
  readonly #state: EditorState;
  /** The offsets of the hidden backslashes in `source`. */
  readonly #escapes: readonly number[];
  readonly source: string;
  readonly shown: string;

  private constructor(head: string, state: EditorState) {
    ensureSyntaxTree(state, state.doc.length, Infinity);
    this.#head = head;
    this.#state = state.update({}).state;
    this.source = state.sliceDoc(head.length);
    const escapes = escapesIn(this.#state, { from: head.length, to: state.doc.length }, true);
    // In a table, the backslash tells a bar from the end of a cell.
    this.#escapes = escapes.map((at) => at - head.length).filter((at) => this.source[at + 1] !== '|');
    const starts = [0, ...this.#escapes.map((at) => at + 1)];
    this.shown = starts.map((from, index) => this.source.slice(from, this.#escapes[index])).join('');
  }

  /** Returns `undefined` unless the passage is Markdown. */
  static of(source: string, enclosure: Enclosure | undefined): TypedPassage | undefined {
    if (enclosure === undefined || enclosure.is === 'csv' || enclosure.is === 'properties') return undefined;
    const head = 'head' in enclosure ? enclosure.head : enclosure.is === 'list' ? parentsOf(source) : '';
    return new TypedPassage(
      head,
      EditorState.create({ doc: head + source, extensions: [markdownSupport(), typedText] }),
    );
  }

  /** The passage after the field's text has changed. */
  edited(shown: string, cursor: number): TypedPassage {
    const changes = typedSplices(this.shown, shown, cursor).map(({ from, to, insert }) => ({
      from: this.#sourceOffset(from),
      to: this.#sourceOffset(to),
      insert,
    }));
    return new TypedPassage(this.#head, this.#state.update({ changes, userEvent: 'input.type' }).state);
  }

  /** An escaped sign begins at its backslash. */
  #sourceOffset(offset: number): number {
    return this.#head.length + offset + this.#escapes.filter((at, index) => at - index < offset).length;
  }
}

/** Without its parents, an indented item would parse as code. */
function parentsOf(source: string): string {
  const indent = countColumn(/^\n*([ \t]*)/.exec(source)?.[1] ?? '', 4);
  return Array.from({ length: indent >> 1 }, (_, depth) => `${'  '.repeat(depth)}- x\n`).join('');
}
