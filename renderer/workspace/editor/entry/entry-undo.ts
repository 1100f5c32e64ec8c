/**
 * Puts each edit of a key on the window's undo stack. The stack decides which step is next, and the text's history
 * computes the result. After the editor has closed, a step is applied to the stored value.
 */
import type { Params, Result } from '../../../../main/contract/index.ts';
import type { Changes } from '../../../../main/shared/merge/changes.ts';
import { specsOf } from '../../../../main/shared/merge/json-merge.ts';
import { readKey } from '../../../../main/shared/reads.ts';
import { isSameKey } from '../../../../main/shared/same-key.ts';
import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
import { visible } from '../../../../main/shared/visible.ts';
import type { EditedText } from '../../../content/text/edited-text.svelte.ts';
import { t as undoText } from '../../../context/undo/messages.ts';
import { changedNotice } from '../../../context/undo/own-writes.ts';
import type { UndoStep } from '../../../context/undo/undo-stack.svelte.ts';
import type { Direction } from '../../../ui/keyboard/undo-command.ts';
import type { ClosedEntries } from '../saving/closed-entries.ts';
import type { EntryContext } from './entry-context.ts';
import { t } from '../messages.ts';
import { titleFieldOf } from '../page/title-field.ts';
import { fieldPatches, keepsDisputed } from '../saving/field-values.ts';
import { IdempotentWriter } from '../saving/saving.ts';
import { splitBom } from '../drafts/was-saved.ts';

interface UndoContext extends EntryContext {
  readonly closedEntries: Pick<ClosedEntries, 'names'>;
  readonly isReadOnly: () => boolean;
  readonly onEdit: (before: string) => void;
  readonly settle: () => Promise<boolean>;
}

/** Identifies a record by a key and the context that it had there. */
type Sighting = Params<'followRecord'>;

export class EntryUndo {
  readonly #context: UndoContext;
  /** The id in the text's history of each step on the window's stack. */
  readonly #ids = new WeakMap<UndoStep, number>();
  /** The history since the editor closed. It is a copy, because a closed editor would save a change of its text. */
  #stored: EditedText | undefined;

  constructor(context: UndoContext) {
    this.#context = context;
  }

  get title(): string {
    const { text, name } = this.#context;
    return visible(titleFieldOf(specsOf(text.declared), text.text)?.text ?? '') || visibleTitle(name().key);
  }

  /** Typing extends a step only while that step is the window's last. */
  edit(change: Changes | string, place: string, typing: boolean): void {
    const { app, text } = this.#context;
    const { last } = app.undo;
    const lastId = last && this.#ids.get(last);
    const id = text.body.edit(change, place, typing && lastId === text.body.nextId('undo'));
    if (id !== undefined) app.undo.push(last !== undefined && id === lastId ? last : this.#stepOf(id));
  }

  /**
   * Applies the window's next step synchronously and without a toast, for the focused editor.
   * @returns the offset of the change, or `undefined` if the keystroke must be left to the window.
   */
  applyNext(direction: Direction): number | undefined {
    const { app, text, isReadOnly, onEdit, settle } = this.#context;
    const step = app.undo.ready(direction);
    const id = step && this.#ids.get(step);
    const before = text.text;
    const at =
      id === undefined || isReadOnly() || !this.#isAllowed(direction, id) ? undefined : text.body[direction](id);
    if (step === undefined || at === undefined) return undefined;
    onEdit(before);
    app.undo.markApplied(step, direction, text.body.nextId(direction) === id);
    const following = app.undo.ready(direction);
    // A step of another editor may change the same record, and must find this result stored.
    if (following !== undefined && !this.#ids.has(following)) void app.undo.expect(settle());
    return at;
  }

  #stepOf(id: number): UndoStep {
    // A new record has no identity until it is saved.
    const edited = this.#context.text.current === null ? undefined : this.#sighting();
    const step = this.#context.app.undo.reversible(
      () => undoText('edited', { title: this.title }),
      async (direction) => ((await this.#apply(direction, id, edited)) ? null : changedNotice(this.title)),
    );
    this.#ids.set(step, id);
    return step;
  }

  /** A step must not change a disputed field. */
  #isAllowed(direction: Direction, id: number): boolean {
    const { text } = this.#context;
    if (text.disputed === undefined) return true;
    const trial = text.body.copy();
    applyWhole(trial, direction, id);
    return text.allows(trial.text);
  }

  #sighting(): Sighting {
    const { name, text } = this.#context;
    return { ...name(), context: text.read?.context ?? '' };
  }

  /** Reads the record wherever it is now, after the member has merged its siblings if it can. */
  async #follow(sighting: Sighting): Promise<Result<'followRecord'>> {
    // The record was never saved.
    if (sighting.context === '') return {};
    const { client } = this.#context.app;
    const result = await client.followRecord(sighting);
    if (result.found === undefined || result.found.read.siblings.length < 2) return result;
    await client.mergeItself(result.found.name).catch(() => undefined);
    return client.followRecord(sighting);
  }

  async #apply(direction: Direction, id: number, edited: Sighting | undefined): Promise<boolean> {
    const { text, isClosed, isReadOnly, refresh, onEdit, settle } = this.#context;
    // The previous undo may have changed the record.
    if (!isClosed()) await refresh();
    if (isClosed()) return this.#applyToStored(direction, id, edited);
    const isOutdated = text.remoteVersion !== null && !text.dirty;
    if (isReadOnly() || isOutdated || !this.#isAllowed(direction, id)) return false;
    const before = text.text;
    if (!applyWhole(text.body, direction, id)) return false;
    onEdit(before);
    await settle();
    return true;
  }

  async #applyToStored(direction: Direction, id: number, edited: Sighting | undefined): Promise<boolean> {
    const { app, text, closedEntries } = this.#context;
    const closedAs = this.#context.name();
    await app.moves.settle(closedAs);
    if (closedEntries.names.some((one) => isSameKey(one, closedAs))) throw new Error(t('newerEditsUnsaved'));
    const { found } = await this.#follow(edited ?? this.#sighting());
    if (found === undefined) return false;
    const isOne = found.read.siblings.length < 2;
    const { siblings, context, merged, disputed } = isOne
      ? found.read
      : await readKey(app.client, found.name, { inConflict: true });
    const [only] = siblings;
    if ((siblings.length > 1 && merged === undefined) || only?.encoding !== 'utf8' || only.value === null) return false;
    const { contentType } = only;
    const [bom, theirs] = splitBom(merged ?? only.value);
    const body = (this.#stored ?? text.body).copy();
    body.receive({ common: body.text, theirs, contentType, declared: text.declared }, theirs);
    if (!applyWhole(body, direction, id)) return false;
    const writer = new IdempotentWriter(app.client);
    if (disputed === undefined)
      await writer.put({ ...found.name, value: bom + body.text, encoding: 'utf8', contentType, context });
    else if (!keepsDisputed(theirs, body.text, disputed)) return false;
    else
      await writer.patch({ ...found.name, fields: fieldPatches(theirs, body.text), seen: { text: theirs, context } });
    this.#stored = body;
    return true;
  }
}

/** Applies all parts of a step that remote changes have split. @returns whether the text changed. */
function applyWhole(body: EditedText, direction: Direction, id: number): boolean {
  let parts = 0;
  while (body[direction](id) !== undefined) parts += 1;
  return parts > 0;
}
