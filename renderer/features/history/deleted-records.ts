/** Records that were deleted together. They come back, and go again, as often as somebody likes; what has changed in between stays. */
import type { KeyName, ReadResult, Sibling } from '../../../main/contract/index.ts';
import { alike, kindOf } from '../../../main/shared/merge/versions.ts';
import { takeBack, undoOfWrite } from './restoring.ts';
import type { Undo } from '../conflicts/model/saving.ts';
import { visible } from '../../../main/shared/visible.ts';
import { isCode, messageOf, type Client } from '../../client/client.ts';
import { eachLimit } from '../../../main/shared/each-limit.ts';
import type { Moves } from '../../context/moves.svelte.ts';
import { notify } from '../../ui/notices.ts';
import { readKey } from '../../client/reading.ts';
import { deleteOrHere } from '../../client/writing.ts';

const ELSEWHERE =
  'It cannot be deleted now: the devices that have it are off or out of reach. Try again when one of them is back.';
const AT_ONCE = 8;

export interface Deleted {
  readonly name: KeyName;
  /** What stood there. */
  readonly was: readonly Sibling[];
  readonly undo: Undo;
}

type DeletingClient = Pick<Client, 'get' | 'put' | 'delete'>;

interface DeletingPorts {
  readonly client: DeletingClient;
  /** Knows what is typed in records here. */
  readonly moves: Pick<Moves, 'settle' | 'abandon'>;
}

interface DeletedPorts extends DeletingPorts {
  /** They are gone once more. */
  readonly onGone: (names: readonly KeyName[]) => void;
}

/** @param read What the deletion covers. @throws Error where it would cover nothing. */
export async function deleteRead({ client, moves }: DeletingPorts, name: KeyName, read: ReadResult): Promise<Deleted> {
  // A deletion without a context covers nothing: the record would be back with the device that has it.
  if (read.context === '' && read.maybeStale === true) throw new Error(ELSEWHERE);
  const deleted = await deleteOrHere(client, { ...name, context: read.context });
  moves.abandon(name);
  return { name, was: read.siblings, undo: undoOfWrite(name, read, deleted, null) };
}

export function whyNotDeleted(error: unknown): string {
  return isCode(error, 'QUORUM_UNREACHABLE') ? ELSEWHERE : messageOf(error);
}

export class DeletedRecords implements RecordStep {
  readonly #ports: DeletedPorts;
  #gone: readonly Deleted[];
  #back: readonly Deleted[] = [];

  constructor(ports: DeletedPorts, gone: readonly Deleted[]) {
    [this.#ports, this.#gone] = [ports, gone];
  }

  /** Once, however often it is called. */
  async undo(): Promise<null> {
    const taking = this.#gone;
    this.#gone = [];
    const failed: Deleted[] = [];
    await eachLimit(taking, AT_ONCE, async (one) => {
      await takeBack(this.#ports.client, one.undo).catch(() => failed.push(one));
    });
    // The notice offers another try at any time: others may have gone again meanwhile.
    this.#gone = [...this.#gone, ...failed];
    this.#back = [...this.#back, ...taking.filter((one) => !failed.includes(one))];
    if (failed.length > 0)
      notify('error', `Could not bring ${countWords(failed)} back.`, {
        label: 'Try again',
        onClick: () => void this.undo(),
      });
    return null;
  }

  async redo(): Promise<StepResult | null> {
    const taking = this.#back;
    this.#back = [];
    const gone: Deleted[] = [];
    const stayed: string[] = [];
    await eachLimit(taking, AT_ONCE, async (one) => {
      await this.#deleteAgain(one).then(
        (deleted) => deleted !== null && gone.push(deleted),
        (error: unknown) => stayed.push(`${visible(one.name.key)} stays: ${whyNotDeleted(error)}`),
      );
    });
    this.#gone = [...this.#gone, ...gone];
    if (gone.length > 0) this.#ports.onGone(gone.map(({ name }) => name));
    const [first, ...others] = stayed;
    if (first === undefined)
      return gone.length === 0 ? null : { tone: 'success', text: deletedWords(gone), step: this };
    const more =
      others.length === 0 ? '' : ` ${others.length.toLocaleString()} more ${others.length === 1 ? 'stays' : 'stay'}.`;
    return gone.length === 0
      ? { tone: 'info', text: first + more }
      : { tone: 'info', text: `${deletedWords(gone)}. ${first}${more}`, step: this };
  }

  /** @returns `null` where somebody else has deleted it: that is theirs to take back. */
  async #deleteAgain({ name, was }: Deleted): Promise<Deleted | null> {
    const { client, moves } = this.#ports;
    await moves.settle(name);
    const read = await readKey(client, name);
    if (read.siblings.every(({ deleted }) => deleted)) return null;
    if (!isSame(was, read.siblings)) throw new Error('it has been changed since.');
    return deleteRead(this.#ports, name, read);
  }
}

export function deletedWords(gone: readonly Pick<Deleted, 'name'>[]): string {
  return `Deleted ${countWords(gone)}`;
}

function countWords(records: readonly Pick<Deleted, 'name'>[]): string {
  const [only, ...others] = records;
  return only !== undefined && others.length === 0
    ? visible(only.name.key)
    : `${records.length.toLocaleString()} records`;
}

/** The same versions, whoever wrote them, and in whatever order. */
function isSame(was: readonly Sibling[], now: readonly Sibling[]): boolean {
  const kind = kindOf([...was, ...now]);
  const count = (versions: readonly Sibling[]): number => alike(versions, kind).length;
  return count(was) === count(now) && count([...was, ...now]) === count(now);
}

/** Records that came or went as a whole. Each direction says what there is to say of it. */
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
