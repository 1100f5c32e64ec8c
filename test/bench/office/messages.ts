/** Counts the bytes that members send, by kind of message. */
import type { Parts } from '../../../main/base/engine/engine.ts';
import type { OutgoingFrame, Transport } from '../../../p2p/ports.ts';
import { decodeMessage, encodeMessage } from '../../../p2p/wire/codec.ts';

export type BytesByKind = Record<string, number>;

/** The kinds that an idle team sends too. */
export const BACKGROUND = /^(gossip-beat|about|tree-top)/;

export function add(sums: BytesByKind, kind: string, bytes: number): void {
  sums[kind] = (sums[kind] ?? 0) + bytes;
}

/** The kinds and encoded sizes of a frame's messages. A batch counts as its messages. */
export function messagesIn(frame: Uint8Array): { readonly kind: string; readonly bytes: number }[] {
  const message = decodeMessage(frame);
  if (message.kind !== 'batch') return [{ kind: message.kind, bytes: frame.length }];
  return message.messages.map((one) => ({ kind: one.kind, bytes: encodeMessage(one).length }));
}

/** Reports each sent message. A broadcast counts once. */
export function observingMessages(parts: Parts, onSent: (kind: string, bytes: number) => void): Parts {
  const observed = <Frame extends OutgoingFrame>(frame: Frame): Frame => {
    for (const { kind, bytes } of messagesIn(Buffer.concat([frame].flat()))) onSent(kind, bytes);
    return frame;
  };
  return {
    ...parts,
    async startHost(init) {
      const host = await parts.startHost(init);
      const transport: Transport = {
        ...host.transport,
        send: (to, lane, frame) => host.transport.send(to, lane, observed(frame)),
        broadcast: (frame) => host.transport.broadcast(observed(frame)),
      };
      return { ...host, transport };
    },
  };
}
