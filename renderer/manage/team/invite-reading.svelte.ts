/** Parses an invitation as it is typed, pasted or scanned. */
import type { InviteFacts } from '../../../main/contract/index.ts';
import { CallError, displayMessageOf, type Client } from '../../client/client.ts';
import { t } from './messages.ts';

/** Debounces parsing, so that a half-typed code shows no error. */
const PAUSE_MS = 250;

export class InviteReading {
  readonly #client: Pick<Client, 'readInvite'>;
  facts = $state.raw<InviteFacts | null>(null);
  error = $state<string | null>(null);
  #turn = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(client: Pick<Client, 'readInvite'>) {
    this.#client = client;
  }

  /** Only the result for the latest text is kept. */
  read(text: string): void {
    this.#turn += 1;
    clearTimeout(this.#timer);
    this.facts = null;
    this.error = null;
    const turn = this.#turn;
    if (text.trim() !== '') this.#timer = setTimeout(() => void this.#ask(text, turn), PAUSE_MS);
  }

  async #ask(invite: string, turn: number): Promise<void> {
    try {
      const facts = await this.#client.readInvite({ invite });
      if (turn === this.#turn) this.facts = facts;
    } catch (error) {
      if (turn !== this.#turn) return;
      const isTooLong = error instanceof CallError && error.code === 'BAD_REQUEST';
      this.error = isTooLong ? t('inviteTooLong') : displayMessageOf(error);
    }
  }
}
