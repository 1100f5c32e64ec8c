/** The member's side of `phone-protocol.ts`, which authenticates and encrypts a phone's socket over plain HTTP. */
import type { RawData, WebSocket } from 'ws';
import type { Clock } from '../../../base/runtime/clock.ts';
import { HANDSHAKE_BYTES } from '../../../shared/noise/handshake.ts';
import { HANDSHAKE_TIMEOUT_MS, PAIRING_PROOF, startHandshake } from '../../../shared/noise/phone-protocol.ts';
import { TextChannel } from '../../../shared/noise/text-channel.ts';
import { type Challenge, dismiss, type Wire } from '../socket/socket.ts';
import { NO_KEY, type PhoneGate } from './phone-gate.ts';
import type { SecretHash } from './phone-keys.ts';

export interface ChallengeInit {
  readonly clock: Clock;
  readonly gate: PhoneGate;
  readonly frameBytesMax: number;
  /** Called if the socket ends without a proof. */
  readonly onFailure: () => void;
}

interface Answered extends SecretHash {
  readonly channel: TextChannel;
}

export function noiseChallenge({ clock, gate, frameBytesMax, onFailure }: ChallengeInit): Challenge {
  return (client, serve) => {
    let isPending = true;
    const settle = (isProven: boolean): void => {
      if (isPending && !isProven) onFailure();
      isPending = false;
      cancelTimeout();
    };
    const refuse = (): void => {
      settle(false);
      dismiss(client, NO_KEY);
    };
    const checkProof = ({ phoneId, hash, channel }: Answered, message: RawData): void => {
      const proof = attempt(() => channel.decrypt(message as Buffer));
      if (proof === undefined) return refuse();
      const wire = encryptedWire(client, channel);
      if (proof === PAIRING_PROOF) {
        const issued = gate.redeem(hash);
        if (issued === undefined) return refuse();
        wire.send(issued.key);
        client.close(1000);
      } else {
        const entered = gate.enter({ phoneId, key: proof });
        if (entered === undefined) return refuse();
        serve(entered, wire);
      }
      settle(true);
    };
    // A slow phone must try again, so a timeout is no refusal.
    const cancelTimeout = clock.after(HANDSHAKE_TIMEOUT_MS, () => client.terminate());
    client.once('close', () => settle(false));
    client.once('message', (first) => {
      const answered = answer(client, first as Buffer, gate.secretHashes(), frameBytesMax);
      if (answered === undefined) refuse();
      else client.once('message', (second) => checkProof(answered, second));
    });
  };
}

/** Answers the first message, if one of the secrets has made it. The message names no phone, so each is tried. */
function answer(
  client: WebSocket,
  message: Buffer,
  secrets: readonly SecretHash[],
  frameBytesMax: number,
): Answered | undefined {
  if (message.length !== HANDSHAKE_BYTES) return undefined;
  for (const secret of secrets) {
    const handshake = startHandshake(secret.hash);
    const reply = attempt(() => {
      handshake.read(message);
      return handshake.write();
    });
    if (reply === undefined) continue;
    client.send(reply);
    return { ...secret, channel: new TextChannel(handshake.split(), frameBytesMax) };
  }
  return undefined;
}

function encryptedWire(client: WebSocket, channel: TextChannel): Wire {
  return {
    send(text) {
      for (const message of channel.encrypt(text)) client.send(message);
    },
    onText(handler) {
      const receive = (message: RawData): void => {
        let text: string | undefined;
        try {
          text = channel.decrypt(message as Buffer);
        } catch {
          // A terminated socket still emits the messages that it has buffered.
          return client.off('message', receive).terminate();
        }
        if (text !== undefined) handler(text);
      };
      client.on('message', receive);
    },
  };
}

/** Returns `undefined` if the peer's message makes `step` throw. */
function attempt<T>(step: () => T): T | undefined {
  try {
    return step();
  } catch {
    return undefined;
  }
}
