/**
 * Collects the effects of one step, and merges those about single keys: one `batch` message for each peer and lane, and
 * one commit. The coordinators therefore handle one key each, whether it came alone or with a thousand others.
 *
 * Invariants: messages to a peer keep their order on each lane; commits keep their order; nothing outlasts the step.
 */
import type { Lane, Mutation } from '../ports.ts';
import type { MemberId } from '../types.ts';
import { BATCH_BYTES, MESSAGES_IN_BATCH } from '../wire/limits.ts';
import type { KeyMessage, Message } from '../wire/message.ts';
import { isBatchable, payloadBytes } from '../wire/message.ts';
import type { Effect } from './events.ts';

/** The messages that may still be joined by others. The first is at `index` in the effects. */
interface OpenMessages {
  readonly index: number;
  readonly messages: KeyMessage[];
  bytes: number;
}

/** A commit of the current step that further keys may join. */
export interface OpenCommit<Done> {
  readonly batch: Mutation[];
  readonly dones: Done[];
  bytes: number;
}

export class Outbox<Done> {
  /** Cleared by any other commit, which must not be overtaken. */
  openCommit: OpenCommit<Done> | undefined;
  #effects: Effect[] = [];
  /** Made anew in each step that sends, since a long-lived `Map` retains its former values (`pending-map.ts`). */
  #open: Readonly<Record<Lane, Map<MemberId, OpenMessages>>> | undefined;

  add(effect: Effect): void {
    if (effect.kind === 'commit') this.openCommit = undefined;
    this.#effects.push(effect);
  }

  send(to: MemberId, lane: Lane, message: Message): void {
    this.#open ??= { quorum: new Map(), bulk: new Map() };
    const opened = this.#open[lane];
    if (isBatchable(message)) {
      const bytes = payloadBytes(message);
      const open = opened.get(to);
      if (open !== undefined && hasCapacity(open, bytes)) {
        if (open.messages.length === 1)
          this.#effects[open.index] = { kind: 'send', to, lane, message: { kind: 'batch', messages: open.messages } };
        open.messages.push(message);
        open.bytes += bytes;
        return;
      }
      opened.set(to, { index: this.#effects.length, messages: [message], bytes });
    } else opened.delete(to);
    this.#effects.push({ kind: 'send', to, lane, message });
  }

  /** Returns and clears the effects. */
  take(): Effect[] {
    const effects = this.#effects;
    this.#effects = [];
    this.openCommit = undefined;
    this.#open = undefined;
    return effects;
  }
}

function hasCapacity({ messages, bytes }: OpenMessages, more: number): boolean {
  return messages.length < MESSAGES_IN_BATCH && bytes + more <= BATCH_BYTES;
}
