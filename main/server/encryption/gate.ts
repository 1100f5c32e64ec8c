/** Keeps calls out while the data folder is converted. */
import { ApiError } from '../../contract/api-error.ts';
import type { CallName } from '../../contract/index.ts';
import { t } from '../../shared/messages/encryption.ts';

/** These calls need neither the store nor a session. */
export const ALWAYS_OPEN: ReadonlySet<string> = new Set<CallName>([
  'status',
  'teams',
  'commandLine',
  'dataEncryption',
  'setDataEncryption',
]);

export class CallGate {
  #running = 0;
  #drained: PromiseWithResolvers<void> | undefined;
  #opened: PromiseWithResolvers<void> | undefined;

  /** Resolves when the gate opens. `undefined` while it is open. */
  get opened(): Promise<void> | undefined {
    return this.#opened?.promise;
  }

  /** Resolves when the calls that are running have ended. */
  close(): Promise<void> {
    this.#drained = Promise.withResolvers();
    this.#opened = Promise.withResolvers();
    if (this.#running === 0) this.#drained.resolve();
    return this.#drained.promise;
  }

  open(): void {
    this.#drained = undefined;
    this.#opened?.resolve();
    this.#opened = undefined;
  }

  /** @throws ApiError `CONVERTING`. */
  check(): void {
    if (this.#drained !== undefined) throw new ApiError('CONVERTING', t.phrase('converting'));
  }

  /** Call `leave` afterwards, even if this throws. @throws ApiError `CONVERTING`. */
  enter(name: CallName): void {
    this.#running += 1;
    if (this.#drained !== undefined && !ALWAYS_OPEN.has(name)) this.check();
  }

  leave(): void {
    this.#running -= 1;
    if (this.#running === 0) this.#drained?.resolve();
  }

  /** Replaces the error of a call that outlasted its session. `CONVERTING` would claim that it had no effect. */
  explain(error: unknown): unknown {
    const isCutOff = this.#drained !== undefined && (!(error instanceof ApiError) || error.code === 'NO_TEAM');
    return isCutOff ? new ApiError('QUORUM_UNREACHABLE', t.phrase('converting')) : error;
  }
}
