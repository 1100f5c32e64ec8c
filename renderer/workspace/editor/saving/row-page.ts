/** An open key as its folder's writer sees it. The page continues from each patch, so own edits never conflict. */
import type { KeyName, PatchResult } from '../../../../main/contract/index.ts';
import { toTableRow, type TableRow } from '../../../../main/shared/table/rows.ts';
import type { EntryContext } from '../entry/entry-context.ts';
import type { EntrySaving } from './entry-saving.svelte.ts';
import type { FieldEdit, FieldValue } from './field-edit.svelte.ts';
import { fieldValuesOf } from './field-values.ts';

export class RowPage {
  readonly #context: EntryContext;
  readonly text: EntryContext['text'];
  readonly saving: Readonly<EntrySaving>;

  constructor(context: EntryContext, saving: Readonly<EntrySaving>) {
    this.#context = context;
    this.text = context.text;
    this.saving = saving;
  }

  get name(): KeyName {
    return this.#context.name();
  }

  /** Whether the page has closed and has nothing left to save. */
  get isFinished(): boolean {
    return this.#context.isClosed() && !this.saving.needsSave && !this.saving.isRunning;
  }

  get savedRow(): TableRow | undefined {
    const { savedText: text, read } = this.text;
    return toTableRow({ key: this.name.key, text, context: read?.context ?? '', siblings: 1 });
  }

  /** The field's possible stored values, if the edit replaces the value on this page. */
  storedValues({ column, before }: FieldEdit): readonly FieldValue[] {
    const { text, savedText } = this.text;
    const sent = this.saving.unconfirmed?.text ?? savedText;
    if (text === savedText && sent === savedText) return [];
    const [shown, ...stored] = [text, savedText, sent].map(fieldValuesOf);
    return shown !== undefined && shown.get(column) === before ? stored.map((values) => values?.get(column)) : [];
  }

  /** @param applied The values that the patch has set. */
  continueFrom({ text: value, context, write, disputed }: PatchResult, applied: readonly FieldEdit[]): void {
    const { app, text, merge } = this.#context;
    if (value === null) return;
    for (const { column, written, replacedIn } of applied) text.markFieldSaved(column, written, replacedIn === 'page');
    const { read, current } = text;
    if (read === null || current === null) return;
    if (disputed !== undefined && text.inConflict) merge({ ...read, disputed, merged: value });
    if (disputed !== undefined || write?.siblings !== 1) return;
    // The read that follows may fail, and the next save needs this context. That read also supplies the real dot.
    const { contentType } = current;
    const author = { writtenBy: app.status?.memberId ?? '', writtenByName: '', writtenByPerson: null };
    const version = { value, contentType, encoding: 'utf8', deleted: false, dot: context } as const;
    const { replies, needed, acks } = read;
    const siblings = [{ ...version, ...author, writtenAt: new Date().toISOString() }];
    merge({ context, siblings, replies, needed, acks });
  }
}
