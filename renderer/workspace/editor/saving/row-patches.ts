/**
 * Patches of the open record, from a table or a count of the same window. They share the page's save queue, and the
 * page continues from their result. Of two edits of one field, the user's later one wins.
 */
import type { Api, FieldPatch, Params, PatchResult } from '../../../../main/contract/index.ts';
import type { EntryContext } from '../entry/entry-context.ts';
import type { EntrySaving } from './entry-saving.svelte.ts';
import { changedFields, fieldValuesOf } from './field-values.ts';

/** An edit's position among the page's edits. It is taken when the user makes the edit, which may be sent later. */
export interface RowTurn {
  patch(params: Params<'patch'>, send: Api['patch']): Promise<PatchResult>;
  readonly end: () => void;
}

interface PatchContext extends EntryContext {
  readonly saving: Readonly<EntrySaving>;
}

interface Turn {
  /** The page's text when the turn was taken. */
  readonly shown: string;
  /** The texts that the record may have because of this window's earlier edits. */
  readonly own: string[];
  /** The fields that the user has edited on the page since. */
  readonly edited: Set<string>;
}

export class RowPatches {
  readonly #context: PatchContext;
  readonly #turns = new Set<Turn>();

  constructor(context: PatchContext) {
    this.#context = context;
  }

  takeTurn(): RowTurn {
    const { text, saving } = this.#context;
    const own = [text.savedText, saving.unconfirmed?.text ?? text.savedText];
    const turn = { shown: text.text, own, edited: new Set<string>() };
    this.#turns.add(turn);
    return { patch: (params, send) => this.#patch(turn, params, send), end: () => void this.#turns.delete(turn) };
  }

  /** Call after each edit on the page. */
  onEdit(): void {
    const { text, savedText } = this.#context.text;
    for (const { shown, edited } of this.#turns) {
      const unsaved = changedFields(savedText, text);
      for (const field of changedFields(shown, text).keys()) if (unsaved.has(field)) edited.add(field);
    }
  }

  #patch(turn: Turn, params: Params<'patch'>, send: Api['patch']): Promise<PatchResult> {
    const { text, saving, isClosed } = this.#context;
    if (!text.isEditable || (isClosed() && !saving.needsSave && !saving.isRunning)) return send(params);
    return saving.runAfterEdits(async () => {
      const sent = this.#rebased(turn, params);
      const result = await send(sent);
      this.#continueFrom(turn, sent, result);
      return result;
    });
  }

  /** A condition on a value that the page showed also accepts the values that the page was about to replace. */
  #rebased({ shown, own, edited }: Turn, params: Params<'patch'>): Params<'patch'> {
    const { savedText, read } = this.#context.text;
    const [before, saved] = [fieldValuesOf(shown), fieldValuesOf(savedText)];
    if (before === undefined || saved === undefined) return params;
    const ownValues = own.map(fieldValuesOf);
    const widened = (patch: FieldPatch): FieldPatch => {
      const { field, ifOneOf } = patch;
      if (ifOneOf?.includes(before.get(field) ?? null) !== true) return patch;
      return { ...patch, ifOneOf: [...new Set([...ifOneOf, ...ownValues.map((one) => one?.get(field) ?? null)])] };
    };
    const fields = params.fields.filter(({ field }) => !edited.has(field)).map(widened);
    const followsPage = fields.every(({ field, ifOneOf }) => ifOneOf?.includes(saved.get(field) ?? null));
    // A sibling must replace what the page has just saved.
    const seen = params.seen && followsPage && read ? { text: savedText, context: read.context } : params.seen;
    return { ...params, fields, ...(seen && { seen }) };
  }

  #continueFrom({ edited }: Turn, { fields, add }: Params<'patch'>, result: PatchResult): void {
    const { app, text, merge } = this.#context;
    const { text: value, context, write, disputed } = result;
    if (value === null) return;
    if (add !== undefined) for (const { own } of this.#turns) own.push(value);
    for (const { field, to } of fields)
      if (result.applied.includes(field)) text.markFieldSaved(field, to ?? undefined, edited.has(field));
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
