/** Takes the writes of other members from a device that was demoted to a reader, until its handover ends. */
import { decodeSibling, encodeObject } from '../causality/object-codec.ts';
import type { Answer } from '../kernel/kernel.ts';
import type { Departures } from '../membership/departures.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Replica } from '../replica/replica.ts';
import type { MemberId } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';
import { keyObjectFromSiblings } from './kept-writes.ts';

export interface HandoverParts {
  readonly team: TeamState;
  readonly replica: Replica;
  readonly departures: Departures;
}

export function takeHandover(
  { team, replica, departures }: HandoverParts,
  from: MemberId,
  { id, bucket, key, sibling: bytes, readEpoch }: MessageOf<'hand-over'>,
  answer: Answer,
): void {
  const reply = (durable: boolean): void => answer({ kind: 'replicate-reply', id, durable, notOwner: false });
  const sibling = decodeSibling(bytes.slice());
  if (!team.access.isHandingOver(from) || sibling.writtenBy === from || departures.isClosed) return reply(false);
  replica.merge(team.keyRef(bucket, key), encodeObject(keyObjectFromSiblings([sibling])), { readEpoch }, ({ ok }) =>
    reply(ok),
  );
}
