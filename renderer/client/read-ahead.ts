/**
 * A record is asked for when the mouse button goes down on its row: once the button is up and the page is made, the
 * answer is there. A press takes some 80 ms, the answer less.
 */
import type { KeyName, ReadResult } from '../../main/contract/index.ts';
import type { Client } from './client.ts';

/** A press that leads nowhere. Changes are told only of what this device keeps, so an older answer may miss one. */
const FRESH_MS = 1_000;

export class ReadAhead {
  #asked: { readonly name: KeyName; readonly answer: Promise<ReadResult>; readonly atMs: number } | undefined;

  begin(client: Pick<Client, 'get'>, { bucket, key }: KeyName, nowMs: number): void {
    const answer = client.get({ bucket, key, here: true });
    // Whoever opens the record hears why it could not be read.
    answer.catch(() => undefined);
    this.#asked = { name: { bucket, key }, answer, atMs: nowMs };
  }

  /** Something was written since. */
  drop(): void {
    this.#asked = undefined;
  }

  /** To read a record with, which is about to open: its first question may have been asked already. */
  reader(client: Pick<Client, 'get'>, { bucket, key }: KeyName, nowMs: number): Pick<Client, 'get'> {
    const asked = this.#asked;
    this.#asked = undefined;
    if (asked?.name.bucket !== bucket || asked.name.key !== key || nowMs - asked.atMs > FRESH_MS) return client;
    let first: Promise<ReadResult> | undefined = asked.answer;
    return {
      get(params) {
        const answer = first ?? client.get(params);
        first = undefined;
        return answer;
      },
    };
  }
}
