/** A manually driven lane on the dialling side, opened up to the hellos. */
import type { Connection, Stream } from '@libp2p/interface';
import { frameHeader, FrameReader } from '../../../../p2p/libp2p/framing/frame-reader.ts';
import { LANE_PROTOCOLS } from '../../../../p2p/libp2p/connections/links.ts';
import { TeamProof } from '../../../../p2p/libp2p/connections/team-proof.ts';
import type { Lane } from '../../../../p2p/ports.ts';

export interface RawLane {
  readonly stream: Stream;
  say(payload: Uint8Array): void;
  /** Resolves with the next frame. */
  next(): Promise<Uint8Array>;
}

/** @param secret The team secret. Any other bytes simulate an outsider. */
export async function openRawLane(
  connection: Connection,
  lane: Lane,
  self: string,
  secret: Uint8Array,
): Promise<RawLane> {
  const raw = rawLane(await connection.newStream(LANE_PROTOCOLS[lane]));
  const proof = new TeamProof(secret, { dialler: self, listener: connection.remotePeer.toString() }, 'dialler');
  if (proof.opening !== undefined) raw.say(proof.opening);
  const { state, send } = proof.take(await raw.next());
  if (state !== 'proven' || send === undefined) throw new Error('the listener belongs to another team');
  raw.say(send);
  return raw;
}

export function rawLane(stream: Stream): RawLane {
  const frames: Uint8Array[] = [];
  let wake = (): void => undefined;
  const reader = new FrameReader();
  stream.addEventListener('message', (event) => {
    reader.push(event.data, (frame) => frames.push(frame));
    wake();
  });
  return {
    stream,
    say: (payload) => void stream.send(Buffer.concat([frameHeader(payload.byteLength), payload])),
    next: async () => {
      for (let frame = frames.shift(); ; frame = frames.shift()) {
        if (frame !== undefined) return frame;
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
    },
  };
}
