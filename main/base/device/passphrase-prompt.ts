import { StartError } from '../engine/start-error.ts';

/** Asks the desktop app's user for the device key's passphrase, through the main process. */
export class PassphrasePrompt {
  readonly #send: (message: { readonly type: 'locked'; readonly wasWrong: boolean }) => void;
  #asked: PromiseWithResolvers<string> | undefined;

  constructor(tellParent: (message: { readonly type: 'locked'; readonly wasWrong: boolean }) => void) {
    this.#send = tellParent;
  }

  ask(wasWrong: boolean): Promise<string> {
    this.#asked = Promise.withResolvers<string>();
    this.#send({ type: 'locked', wasWrong });
    return this.#asked.promise;
  }

  /** Handles `unlock` and `stop` messages from the main process, and ignores all others. */
  receive(message: { readonly type: unknown; readonly passphrase?: unknown }): void {
    if (message.type === 'unlock' && typeof message.passphrase === 'string') this.#asked?.resolve(message.passphrase);
    if (message.type === 'unlock' && message.passphrase === null)
      this.#asked?.reject(new StartError(5, 'No passphrase was entered.'));
    if (message.type === 'stop')
      this.#asked?.reject(new StartError(5, 'Ringleaf was stopped before its key was unlocked.'));
  }
}
