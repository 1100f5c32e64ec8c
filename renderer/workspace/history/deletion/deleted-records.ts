/** The undo step for a deleted record. A redo skips the record if it has changed in the meantime. */
import type { KeyName, ReadResult, Sibling } from '../../../../main/contract/index.ts';
import { groupEqual, mergeKindOf } from '../../../../main/shared/merge/versions.ts';
import { runUndo, type Undo, undoOf, type WriteApi } from '../../conflicts/model/saving.ts';
import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
import { displayMessageOf, type Client } from '../../../client/client.ts';
import type { Moves } from '../../../context/moves.svelte.ts';
import { t } from './messages.ts';
import { lastWriteContext } from '../../../client/writing.ts';
import { NOTHING_READ, readKey, hasCode } from '../../../../main/shared/reads.ts';

interface Deleted {
  readonly name: KeyName;
  /** The versions that the deletion replaced. */
  readonly was: readonly Sibling[];
  readonly undo: Undo;
}

type DeletingClient = WriteApi & Pick<Client, 'deleteRecord'>;

interface DeletingPorts {
  readonly client: DeletingClient;
  /** Saves or discards unsaved edits of the record. */
  readonly moves: Pick<Moves, 'settle' | 'abandon'>;
}

interface DeletedPorts extends DeletingPorts {
  /** Called after a redo has deleted the record again. */
  readonly onGone: () => void;
}

/** @param seen The state that the user saw, or `null` if it could not be read. */
export async function deleteSeen(
  { client, moves }: DeletingPorts,
  name: KeyName,
  seen: ReadResult | null,
): Promise<Deleted> {
  // Also delete edits that this window saved after the confirmation dialog opened.
  const ownContext = lastWriteContext(client, name);
  const { write, replaced = seen ?? NOTHING_READ } = await client.deleteRecord({
    ...name,
    ...(seen !== null &&
      seen.context !== '' && { seen: { context: seen.context, dots: seen.siblings.map(({ dot }) => dot) } }),
    ...(ownContext !== undefined && { ownContext }),
    withPictures: true,
  });
  moves.abandon(name);
  return { name, was: replaced.siblings, undo: undoOf(name, replaced, { context: write.context, value: null }) };
}

export function whyNotDeleted(error: unknown): string {
  return hasCode(error, 'QUORUM_UNREACHABLE') ? t('deleteOffline') : displayMessageOf(error);
}

export class DeletedRecord implements RecordStep {
  readonly #ports: DeletedPorts;
  #deleted: Deleted;
  /** `null` while an undo or a redo runs, and after a redo that left the record alone. */
  #state: 'gone' | 'back' | null = 'gone';

  constructor(ports: DeletedPorts, deleted: Deleted) {
    this.#ports = ports;
    this.#deleted = deleted;
  }

  get label(): string {
    return deletedMessage(this.#deleted.name);
  }

  /** Concurrent calls undelete the record only once. */
  async undo(): Promise<StepResult | null> {
    if (this.#state !== 'gone') return null;
    this.#state = null;
    try {
      await runUndo(this.#ports.client, this.#deleted.undo);
      this.#state = 'back';
    } catch {
      this.#state = 'gone';
      return { tone: 'error', text: t('undeleteFailed', { name: visibleTitle(this.#deleted.name.key) }) };
    }
    return null;
  }

  async redo(): Promise<StepResult | null> {
    if (this.#state !== 'back') return null;
    this.#state = null;
    const { client, moves, onGone } = this.#ports;
    const { name, was } = this.#deleted;
    try {
      await moves.settle(name);
      const read = await readKey(client, name);
      // An undo here must not revert another user's deletion.
      if (read.siblings.every(({ deleted }) => deleted)) return null;
      if (!isSame(was, read.siblings)) throw new Error(t('changedSince'));
      this.#deleted = await deleteSeen(this.#ports, name, read);
    } catch (error) {
      return { tone: 'info', text: t('recordStays', { name: visibleTitle(name.key), reason: whyNotDeleted(error) }) };
    }
    this.#state = 'gone';
    onGone();
    return { tone: 'success', text: deletedMessage(name), step: this };
  }
}

function deletedMessage({ key }: KeyName): string {
  return t('deleted', { name: visibleTitle(key) });
}

/** Compares contents only, ignoring authors and order. */
function isSame(was: readonly Sibling[], now: readonly Sibling[]): boolean {
  const kind = mergeKindOf([...was, ...now]);
  const count = (versions: readonly Sibling[]): number => groupEqual(versions, kind).length;
  return count(was) === count(now) && count([...was, ...now]) === count(now);
}

/** An undo step that is not written cell by cell. Both directions return the notice to show. */
export interface RecordStep {
  /** Names the step on the window's undo stack. */
  readonly label?: string;
  /** The member's job that made the change. */
  readonly job?: { readonly id: string } | null | undefined;
  undo(): Promise<StepResult | null>;
  redo(): Promise<StepResult | null>;
}

/** The notice shown after a step. */
export interface StepResult<Step = RecordStep> {
  readonly tone: 'success' | 'info' | 'error';
  readonly text: string;
  /** Present if the step can be undone. */
  readonly step?: Step;
}
