/**
 * Tracks the keys that one client has open. The client receives typing events only for these, and they are closed when
 * it disconnects.
 */
import { ALL_KEYS } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import type { Dispatch } from '../dispatch.ts';
import { checkParams } from '../../formats/schemas.ts';
import { CALLS } from '../calls.ts';

interface OpenKey extends KeyName {
  readonly window: string;
}

export class OpenKeys {
  readonly #call: Dispatch['call'];
  readonly #windows = new Map<string, OpenKey>();

  constructor({ call }: Pick<Dispatch, 'call'>) {
    this.#call = call;
  }

  /** Whether the client should receive typing events for this key. */
  has({ bucket, key }: KeyName): boolean {
    for (const one of this.#windows.values())
      if (one.bucket === bucket && (one.key === key || one.key === ALL_KEYS || key === ALL_KEYS)) return true;
    return false;
  }

  /** Records a `sayTyping` call before it runs, so that no event is missed. @throws ApiError `BAD_REQUEST`. */
  take(params: unknown): void {
    const { bucket, key, window, unsaved } = checkParams(CALLS.sayTyping.params, params);
    const id = JSON.stringify([bucket, key, window]);
    if (unsaved === null) this.#windows.delete(id);
    else this.#windows.set(id, { bucket, key, window });
  }

  close(): void {
    // The call fails without a team, which is harmless.
    for (const one of this.#windows.values()) this.#call('sayTyping', { ...one, unsaved: null }).catch(() => undefined);
    this.#windows.clear();
  }
}
