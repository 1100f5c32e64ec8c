/** The undo step for records that were deleted together. Redo skips records that have changed in the meantime. */
import type { KeyName, ReadResult, Sibling } from '../../../main/contract/index.ts';
import { groupEqual, kindOf } from '../../../main/shared/merge/versions.ts';
import { runUndo, undoOfWrite } from './undo.ts';
import type { Undo } from '../conflicts/model/saving.ts';
import { visible } from '../../../main/shared/visible.ts';
import { messageOf, type Client } from '../../client/client.ts';
import { eachBatch } from '../../../main/shared/each-limit.ts';
import type { Moves } from '../../context/moves.svelte.ts';
import { notify } from '../../ui/notices.ts';
import { t } from './messages.ts';
import { lastWriteContext } from '../../client/writing.ts';
import { NOTHING_READ, readKey, hasCode } from '../../../main/shared/reads.ts';

/** Each answer holds a value of up to 1 MiB in base64, and the member queues at most 32 MiB for a window. */
export const DELETED_AT_ONCE = 16;

export interface Deleted {
  readonly name: KeyName;
  /** The versions that the deletion replaced. */
  readonly was: readonly Sibling[];
  readonly undo: Undo;
}

type DeletingClient = Pick<Client, 'get' | 'put' | 'delete' | 'deleteRecord'>;

interface DeletingPorts {
  readonly client: DeletingClient;
  /** Saves or discards unsaved edits of the record. */
  readonly moves: Pick<Moves, 'settle' | 'abandon'>;
}

interface DeletedPorts extends DeletingPorts {
  /** Called after a redo has deleted these records again. */
  readonly onGone: (names: readonly KeyName[]) => void;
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
  });
  moves.abandon(name);
  return { name, was: replaced.siblings, undo: undoOfWrite(name, replaced, write, null) };
}

export function whyNotDeleted(error: unknown): string {
  return hasCode(error, 'QUORUM_UNREACHABLE') ? t('deleteOffline') : messageOf(error);
}

export class DeletedRecords implements RecordStep {
  readonly #ports: DeletedPorts;
  #gone: readonly Deleted[];
  #back: readonly Deleted[] = [];

  constructor(ports: DeletedPorts, gone: readonly Deleted[]) {
    [this.#ports, this.#gone] = [ports, gone];
  }

  /** Concurrent calls undelete each record only once. */
  async undo(): Promise<null> {
    const taking = this.#gone;
    this.#gone = [];
    const failed: Deleted[] = [];
    await eachBatch(taking, DELETED_AT_ONCE, async (one) => {
      await runUndo(this.#ports.client, one.undo).catch(() => failed.push(one));
    });
    // Append, because a redo may have deleted other records in the meantime.
    this.#gone = [...this.#gone, ...failed];
    this.#back = [...this.#back, ...taking.filter((one) => !failed.includes(one))];
    if (failed.length > 0)
      notify('error', t('undeleteFailed', countAndName(failed)), {
        label: t('tryAgain'),
        onClick: () => void this.undo(),
      });
    return null;
  }

  async redo(): Promise<StepResult | null> {
    const taking = this.#back;
    this.#back = [];
    const gone: Deleted[] = [];
    const stayed: string[] = [];
    await eachBatch(taking, DELETED_AT_ONCE, async (one) => {
      await this.#deleteAgain(one).then(
        (deleted) => deleted !== null && gone.push(deleted),
        (error: unknown) =>
          stayed.push(t('recordStays', { name: visible(one.name.key), reason: whyNotDeleted(error) })),
      );
    });
    this.#gone = [...this.#gone, ...gone];
    if (gone.length > 0) this.#ports.onGone(gone.map(({ name }) => name));
    const [first, ...others] = stayed;
    if (first === undefined)
      return gone.length === 0 ? null : { tone: 'success', text: deletedMessage(gone), step: this };
    const more = others.length === 0 ? '' : ` ${t('moreStay', { count: others.length })}`;
    return gone.length === 0
      ? { tone: 'info', text: first + more }
      : { tone: 'info', text: `${deletedMessage(gone)}. ${first}${more}`, step: this };
  }

  /** Returns `null` if another user has already deleted the record, so that an undo here does not revert their deletion. */
  async #deleteAgain({ name, was }: Deleted): Promise<Deleted | null> {
    const { client, moves } = this.#ports;
    await moves.settle(name);
    const read = await readKey(client, name);
    if (read.siblings.every(({ deleted }) => deleted)) return null;
    if (!isSame(was, read.siblings)) throw new Error(t('changedSince'));
    return deleteSeen(this.#ports, name, read);
  }
}

export function deletedMessage(gone: readonly Deleted[]): string {
  return t('deleted', countAndName(gone));
}

function countAndName(records: readonly Deleted[]): { readonly count: number; readonly name: string } {
  return { count: records.length, name: visible(records[0]?.name.key ?? '') };
}

/** Compares contents only, ignoring authors and order. */
function isSame(was: readonly Sibling[], now: readonly Sibling[]): boolean {
  const kind = kindOf([...was, ...now]);
  const count = (versions: readonly Sibling[]): number => groupEqual(versions, kind).length;
  return count(was) === count(now) && count([...was, ...now]) === count(now);
}

/** An undo step that creates or deletes whole records. Both directions return the notice to show. */
export interface RecordStep {
  undo(): Promise<StepResult | null>;
  redo(): Promise<StepResult | null>;
}

/** The notice shown after a step. */
export interface StepResult<Step = RecordStep> {
  readonly tone: 'success' | 'info';
  readonly text: string;
  /** Present if the step can be undone. */
  readonly step?: Step;
}
