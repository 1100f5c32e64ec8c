/** The unsent comment and the unsaved edit of one thread. They outlast the page and the window. */
import type { KeyName, RecordComment } from '../../../../main/contract/index.ts';
import { DraftSlot } from '../draft-slot.svelte.ts';
import { hasStrings, type DraftFormat, type DraftStorage } from '../drafts.ts';
import type { WindowPresence } from '../../../client/window-presence.ts';

interface Drafts {
  /** `writeId` changes with the content, so only a retry of the same comment is deduplicated. */
  readonly fresh?: { readonly text: string; readonly quote: string; readonly writeId: string } | undefined;
  /** `base` is the comment as it was when editing began. */
  readonly edit?: { readonly text: string; readonly base: RecordComment } | undefined;
}

interface Options {
  readonly storage: DraftStorage;
  readonly life: Pick<WindowPresence, 'id' | 'openWindowIds'>;
  readonly team: string;
}

const FORMAT: DraftFormat<Drafts> = {
  encode: (drafts) => [JSON.stringify(drafts)],
  decode(json) {
    const { fresh, edit } = (json ?? {}) as Drafts;
    const hasEdit =
      hasStrings(edit, ['text']) &&
      hasStrings(edit.base, ['record', 'id', 'text', 'by', 'at']) &&
      Array.isArray(edit.base.mentions);
    return { ...(hasStrings(fresh, ['text', 'quote', 'writeId']) && { fresh }), ...(hasEdit && { edit }) };
  },
};

export class CommentDrafts {
  readonly #options: Options;
  #slot: DraftSlot<Drafts>;
  value = $state.raw<Drafts>({});
  isOutOfSpace = $state(false);

  constructor(options: Options, name: KeyName) {
    this.#options = options;
    this.#slot = this.#slotOf(name);
    this.value = this.#slot.read() ?? {};
  }

  get #isEmpty(): boolean {
    return (this.value.fresh?.text ?? '') === '' && this.value.edit === undefined;
  }

  /** Takes over the drafts of a closed window, unless this window has its own. Resolves with whether any exist. */
  async adopt(): Promise<boolean> {
    const [left] = this.#isEmpty ? await this.#slot.adopt(1) : [];
    if (left !== undefined) this.change(left);
    return !this.#isEmpty;
  }

  change(part: Drafts): void {
    this.value = { ...this.value, ...part };
    this.#slot.flush(this.#isEmpty ? null : this.value);
    this.isOutOfSpace = this.#slot.isOutOfSpace;
  }

  moveTo(name: KeyName): void {
    this.#slot.flush(null);
    this.#slot = this.#slotOf(name);
    this.change({});
  }

  #slotOf({ bucket, key }: KeyName): DraftSlot<Drafts> {
    const prefix = `ringleaf.comment:${JSON.stringify([this.#options.team, bucket, key])}`;
    return new DraftSlot({ ...this.#options, format: FORMAT, prefix });
  }
}
