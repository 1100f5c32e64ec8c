/** The phone's side of `phone-protocol.ts`: a WebSocket that encrypts its texts, and opens after the handshake. */
import type { Handshake } from '../../main/shared/noise/handshake.ts';
import {
  HANDSHAKE_TIMEOUT_MS,
  hashSecret,
  PHONE_PROTOCOL,
  startHandshake,
} from '../../main/shared/noise/phone-protocol.ts';
import { TextChannel } from '../../main/shared/noise/text-channel.ts';
import type { TextSocket } from './text-socket.ts';

/** The close code of a lost connection. */
const ABNORMAL_CLOSURE = 1_006;

export class NoiseSocket implements TextSocket {
  onopen: TextSocket['onopen'] = null;
  onmessage: TextSocket['onmessage'] = null;
  onclose: TextSocket['onclose'] = null;
  readonly #socket: WebSocket;
  #channel: TextChannel | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param secret A code or a key. @param proof The first text, which `phone-protocol.ts` describes. */
  constructor(url: string, secret: string, proof: string) {
    const handshake = startHandshake(hashSecret(secret));
    const socket = new WebSocket(url, PHONE_PROTOCOL);
    socket.binaryType = 'arraybuffer';
    socket.onopen = () => {
      socket.send(handshake.write());
      this.#timer = setTimeout(() => this.#end(ABNORMAL_CLOSURE), HANDSHAKE_TIMEOUT_MS);
    };
    socket.onmessage = ({ data }: MessageEvent<ArrayBuffer>) => {
      if (this.#channel === undefined) this.#finishHandshake(handshake, data, proof);
      else this.#receive(this.#channel, data);
    };
    socket.onclose = ({ code }) => this.#end(code);
    this.#socket = socket;
  }

  get readyState(): number {
    const { readyState } = this.#socket;
    return readyState === WebSocket.OPEN && this.#channel === undefined ? WebSocket.CONNECTING : readyState;
  }

  send(text: string): void {
    if (this.#channel === undefined) throw new DOMException('', 'InvalidStateError');
    for (const message of this.#channel.encrypt(text)) this.#socket.send(message);
  }

  close(): void {
    this.#socket.close();
  }

  #finishHandshake(handshake: Handshake, reply: ArrayBuffer, proof: string): void {
    try {
      handshake.read(new Uint8Array(reply));
    } catch {
      return this.#end(ABNORMAL_CLOSURE);
    }
    clearTimeout(this.#timer);
    this.#channel = new TextChannel(handshake.split());
    this.send(proof);
    this.onopen?.(new Event('open'));
  }

  #receive(channel: TextChannel, message: ArrayBuffer): void {
    let data: string | undefined;
    try {
      data = channel.decrypt(new Uint8Array(message));
    } catch {
      return this.#end(ABNORMAL_CLOSURE);
    }
    if (data !== undefined) this.onmessage?.(new MessageEvent('message', { data }));
  }

  /** Reports the end at once, because a dead socket takes minutes to close. */
  #end(code: number): void {
    clearTimeout(this.#timer);
    this.#socket.onmessage = null;
    this.#socket.onclose = null;
    this.#socket.close();
    this.onclose?.(new CloseEvent('close', { code }));
  }
}
