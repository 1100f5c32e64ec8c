/**
 * The unsent comment, unsent replies and unsaved edit of one record. They outlast the page and the window, and are
 * stored under the record's origin, because its key can change and be reused.
 */
import type { QuoteContext, ThreadComment } from '../../../../main/contract/index.ts';
import { DraftSlot } from '../drafts/draft-slot.svelte.ts';
import { hasStrings, readStoredItems, type DraftFormat, type DraftStorage } from '../drafts/drafts.ts';
import type { WindowPresence } from '../../../client/window-presence.ts';

interface ReplyDraft {
  readonly text: string;
  readonly writeId: string;
}

export interface FreshDraft {
  readonly text: string;
  readonly quote: string;
  readonly context?: QuoteContext | undefined;
  readonly writeId: string;
}

interface Drafts {
  /** `writeId` changes with the content, so only a retry of the same comment is deduplicated. */
  readonly fresh?: FreshDraft | undefined;
  /** `base` is the comment as it was when editing began. */
  readonly edit?: { readonly text: string; readonly base: ThreadComment } | undefined;
  /** By the id of the thread. */
  readonly replies?: Readonly<Record<string, ReplyDraft>>;
}

interface Options {
  readonly storage: DraftStorage;
  readonly life: Pick<WindowPresence, 'id' | 'openWindowIds'>;
  readonly team: string;
}

/** Version 1 has no `version` and no `replies`, and version 2 no `context`. */
const FORMAT: DraftFormat<Drafts> = {
  encode: (drafts) => [JSON.stringify({ version: 3, ...drafts })],
  decode(json) {
    const { fresh, edit, replies } = (json ?? {}) as Drafts;
    const hasEdit =
      hasStrings(edit, ['text']) &&
      hasStrings(edit.base, ['record', 'id', 'text', 'by', 'at']) &&
      Array.isArray(edit.base.mentions);
    const typed = Object.entries(replies ?? {}).filter(
      ([, reply]) => hasStrings(reply, ['text', 'writeId']) && reply.text !== '',
    );
    return {
      ...(hasStrings(fresh, ['text', 'quote', 'writeId']) && { fresh }),
      ...(hasEdit && { edit }),
      ...(typed.length > 0 && { replies: Object.fromEntries(typed) }),
    };
  },
};

export class CommentDrafts {
  readonly #options: Options;
  #slot: DraftSlot<Drafts> | undefined;
  /** The record that the drafts belong to. `undefined` until the thread has been read. */
  origin: string | undefined;
  value = $state.raw<Drafts>({});
  isOutOfSpace = $state(false);

  constructor(options: Options) {
    this.#options = options;
  }

  get isEmpty(): boolean {
    const { fresh, edit, replies = {} } = this.value;
    return edit === undefined && [fresh, ...Object.values(replies)].every((draft) => !draft?.text);
  }

  /** Loads a record's drafts: this window's, or else a closed window's. The previous record's drafts stay stored. */
  async open(origins: readonly string[]): Promise<void> {
    if (origins.length === 0 || origins.some((origin) => origin === this.origin)) return;
    const { storage, team } = this.#options;
    const prefixOf = (origin?: string): string => `ringleaf.comment:${JSON.stringify([team, origin])}`;
    if (this.origin !== undefined) this.value = {};
    this.origin = origins.find((origin) => readStoredItems(storage, prefixOf(origin)).length > 0) ?? origins[0];
    const slot = new DraftSlot({ ...this.#options, format: FORMAT, prefix: prefixOf(this.origin) });
    this.#slot = slot;
    this.#restore(slot.read() ?? {});
    const [left] = this.isEmpty ? await slot.adopt(1) : [];
    if (left !== undefined && slot === this.#slot) this.#restore(left);
  }

  change(part: Drafts): void {
    this.value = { ...this.value, ...part };
    this.#slot?.flush(this.isEmpty ? null : this.value);
    this.isOutOfSpace = this.#slot?.isOutOfSpace === true;
  }

  /** `undefined` discards the reply. */
  changeReply(id: string, reply: ReplyDraft | undefined): void {
    const { [id]: _previous, ...others } = this.value.replies ?? {};
    this.change({ replies: reply === undefined ? others : { ...others, [id]: reply } });
  }

  /** Text that was typed while the stored draft was loading is appended to it. */
  #restore(stored: Drafts): void {
    const typed = this.value.fresh;
    const replies = { ...stored.replies };
    for (const [id, reply] of Object.entries(this.value.replies ?? {}))
      replies[id] = { ...reply, text: [replies[id]?.text, reply.text].filter(Boolean).join('\n') };
    const joined = Object.keys(replies).length === 0 ? stored : { ...stored, replies };
    const { fresh } = stored;
    if (fresh === undefined || !typed?.text) return this.change(joined);
    const quoting = typed.quote === '' ? fresh : typed;
    this.change({ ...joined, fresh: { ...quoting, text: `${fresh.text}\n${typed.text}`, writeId: typed.writeId } });
  }
}
