/**
 * Deleting asks once, with the titles in view, and covers what was there then: what others write before the answer
 * stays beside the deletion. All of it can be taken back at once.
 */
import type { KeyName, ReadResult } from '../../../main/contract/index.ts';
import type { App } from '../../context/app.svelte.ts';
import { deletedWords, DeletedRecords, deleteRead, whyNotDeleted, type Deleted } from './deleted-records.ts';
import { eachLimit } from '../../../main/shared/each-limit.ts';
import { notify } from '../../ui/notices.ts';
import { readKey } from '../../client/reading.ts';
import { isWrittenHere } from '../../client/writing.ts';

const AT_ONCE = 8;

/** Where the question was asked, something else may be meant, or done afterwards. */
export interface AskedThere {
  readonly instead?: { readonly label: string; readonly run: () => void };
  /** Some are gone, perhaps not for the first time. */
  readonly onGone?: (names: readonly KeyName[]) => void;
  /** Some are deleted. @returns what the notice does that offers to take it back. */
  readonly onDeleted?: (step: DeletedRecords) => () => void;
}

export class Deletion {
  readonly #app: App;
  #there: AskedThere = {};
  /** What was there when it asked; `null` where that could not be read. */
  #seen: Promise<ReadonlyMap<KeyName, ReadResult | null>> = Promise.resolve(new Map());
  #isStopped = false;
  /** Those that are still to go; `null`: nobody is asked. */
  asked = $state.raw<readonly KeyName[] | null>(null);
  instead = $state.raw<AskedThere['instead']>(undefined);
  busy = $state(false);
  done = $state(0);
  error = $state<string | null>(null);

  constructor(app: App) {
    this.#app = app;
  }

  ask(name: KeyName): void {
    this.askAll([name]);
  }

  askAll(names: readonly KeyName[], there: AskedThere = {}): void {
    if (this.busy || names.length === 0) return;
    [this.error, this.done, this.asked, this.#there, this.instead, this.#isStopped] = [
      null,
      0,
      names,
      there,
      there.instead,
      false,
    ];
    this.#seen = this.#look(names);
  }

  /** While some are being deleted, the others stay. */
  cancel(): void {
    if (this.busy) this.#isStopped = true;
    else this.asked = null;
  }

  /** What else the question could have meant. */
  doInstead(): void {
    if (this.busy) return;
    this.asked = null;
    this.instead?.run();
  }

  async confirm(onDone: (name: KeyName) => void): Promise<void> {
    const names = this.asked;
    if (names === null || this.busy) return;
    [this.busy, this.#isStopped, this.error, this.done] = [true, false, null, 0];
    const seen = await this.#seen;
    const deleted = new Map<KeyName, Deleted>();
    const stayed: { readonly name: KeyName; readonly why: string }[] = [];
    await eachLimit(names, AT_ONCE, async (name) => {
      if (this.#isStopped) return;
      await this.#delete(name, seen.get(name) ?? null).then(
        (one) => deleted.set(name, one),
        (error: unknown) => stayed.push({ name, why: whyNotDeleted(error) }),
      );
      this.done += 1;
    });
    const [first] = stayed;
    // Those that somebody has stopped are asked about no more.
    this.asked = first === undefined ? null : stayed.map(({ name }) => name);
    this.error =
      first === undefined
        ? null
        : names.length === 1
          ? first.why
          : `${stayed.length.toLocaleString()} of ${names.length.toLocaleString()} ${stayed.length === 1 ? 'is' : 'are'} still there. ${first.why}`;
    this.busy = false;
    if (deleted.size === 0) return;
    for (const name of names) if (deleted.has(name)) onDone(name);
    this.#announce([...deleted.values()]);
  }

  async #look(names: readonly KeyName[]): Promise<ReadonlyMap<KeyName, ReadResult | null>> {
    const seen = new Map<KeyName, ReadResult | null>();
    await eachLimit(names, AT_ONCE, async (name) => {
      if (this.asked === names && !this.#isStopped)
        seen.set(name, await readKey(this.#app.client, name).catch(() => null));
    });
    return seen;
  }

  /** The last letters that were typed here are saved after it has asked, and go along. */
  #covered(name: KeyName, seen: ReadResult | null, now: ReadResult): ReadResult {
    if (seen === null || seen.context === '' || isWrittenHere(this.#app.client, name, now)) return now;
    return now.siblings.every(({ dot }) => seen.siblings.some((one) => one.dot === dot)) ? now : seen;
  }

  async #delete(name: KeyName, seen: ReadResult | null): Promise<Deleted> {
    await this.#app.moves.settle(name);
    return deleteRead(this.#app, name, this.#covered(name, seen, await readKey(this.#app.client, name)));
  }

  #announce(gone: readonly Deleted[]): void {
    const { client, moves } = this.#app;
    const { onGone = () => undefined, onDeleted } = this.#there;
    const step = new DeletedRecords({ client, moves, onGone }, gone);
    const undo = onDeleted?.(step) ?? (() => void step.undo());
    notify('success', deletedWords(gone), { label: 'Undo', onClick: undo });
    onGone(gone.map(({ name }) => name));
  }
}
