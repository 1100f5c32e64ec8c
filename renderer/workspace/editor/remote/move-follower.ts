/**
 * Keeps a note open when someone else renames or moves it.
 *
 * The editor never adopts the context of the old key's deletion, because a save with it would create a second note.
 * Until it has followed, it saves with the context from before the move, and the member carries those saves over.
 */
import type { KeyName, ReadResult } from '../../../../main/contract/index.ts';
import { readHistory, readKey } from '../../../../main/shared/reads.ts';
import { isSameKey } from '../../../../main/shared/same-key.ts';
import { merged } from '../../../client/reading.ts';
import { moverName } from '../../../client/writer.ts';
import type { EntryContext } from '../entry/entry-context.ts';
import { t } from '../messages.ts';

export interface FoundMove {
  readonly to: KeyName;
  readonly by: string;
  /** The note at its new key. `null` until the note and all its late edits have arrived there. */
  readonly read: ReadResult | null;
}

interface FollowerContext extends EntryContext {
  readonly saving: { readonly mustExist: boolean };
  /** Replaces the text with a version. */
  readonly show: (read: ReadResult) => void;
  readonly onMoved: (to: KeyName) => void;
}

export class MoveFollower {
  readonly #context: FollowerContext;
  #destination: KeyName | undefined;

  constructor(context: FollowerContext) {
    this.#context = context;
  }

  /** Whether the editor is waiting to follow its note to this key. */
  isDestination(name: KeyName): boolean {
    return this.#destination !== undefined && isSameKey(this.#destination, name);
  }

  /** Returns `null` unless the note of `read` has moved. */
  async find({ movedTo: to, siblings }: ReadResult): Promise<FoundMove | null> {
    this.#destination = to;
    if (to === undefined) return null;
    const { client } = this.#context.app;
    const hasLateEdit = siblings.some(({ deleted }) => !deleted);
    const read = hasLateEdit
      ? null
      : await readKey(client, to)
          .then((found) => merged(this.#context.app, to, found))
          .catch(() => null);
    // The new key may still hold the deletion of an earlier move.
    const hasArrived = read !== null && read.siblings.length > 0 && read.movedTo === undefined;
    if (!hasArrived) return { to, by: '', read: null };
    const history = await readHistory(client, to, { parents: true }).catch(() => null);
    return { to, by: moverName(history?.moves?.[0]) ?? t('somebody'), read };
  }

  /** Switches to the new key. Edits that cannot be merged there keep the editor at the old key until they are saved. */
  follow({ to, by, read }: FoundMove): void {
    const { app, name, text, merge, show, onMoved } = this.#context;
    if (read === null || this.#isNewNote || app.moves.isMoving(name())) return;
    if (!merge(read)) {
      if (text.dirty) return;
      show(read);
    }
    app.moves.follow(name(), to, by);
    this.#destination = undefined;
    onMoved(to);
  }

  /** Call when edits were discarded, since they may have kept the editor at the old key. */
  retry(): void {
    if (this.#destination !== undefined) void this.#context.refresh();
  }

  /** Whether the text may be a new note with the old title. The member tells by the context of its save. */
  get #isNewNote(): boolean {
    const { text, saving } = this.#context;
    return text.current === null && text.savedText === '' && (text.dirty || saving.mustExist);
  }
}
