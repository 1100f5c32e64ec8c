import { type Keychain, KeychainError } from './key-secrets.ts';
import { parseKeychainResponse, type KeychainRequest } from './keychain-messages.ts';

/** The keychain for a utility process. It forwards each request to the main process. */
export class KeychainProxy implements Keychain {
  readonly #send: (message: KeychainRequest) => void;
  readonly #asked = new Map<number, PromiseWithResolvers<Uint8Array>>();
  #lastId = 0;

  constructor(tellParent: (message: KeychainRequest) => void) {
    this.#send = tellParent;
  }

  seal(secret: Uint8Array): Promise<Uint8Array> {
    return this.#ask('seal', secret);
  }

  open(sealed: Uint8Array): Promise<Uint8Array> {
    return this.#ask('open', sealed);
  }

  /** Handles a message from the main process. Anything but a keychain response is ignored. */
  receive(message: unknown): void {
    const answer = parseKeychainResponse(message);
    const asked = answer === null ? undefined : this.#asked.get(answer.id);
    if (answer === null || asked === undefined) return;
    this.#asked.delete(answer.id);
    if ('bytes' in answer) asked.resolve(answer.bytes);
    else asked.reject(new KeychainError(answer.refusal, answer.isLocked));
  }

  #ask(verb: KeychainRequest['verb'], bytes: Uint8Array): Promise<Uint8Array> {
    this.#lastId += 1;
    const asked = Promise.withResolvers<Uint8Array>();
    this.#asked.set(this.#lastId, asked);
    this.#send({ type: 'keychain', id: this.#lastId, verb, bytes });
    return asked.promise;
  }
}
