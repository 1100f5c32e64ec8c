/** A member of the first release: it merges nothing by itself, drops the setting that says so, and questions that it does not know. */
import type { BucketRecord } from '../../p2p/membership/bucket-registry.ts';
import { decodeBucketRecord, encodeBucketRecord } from '../../p2p/membership/bucket-registry.ts';
import type { Message } from '../../p2p/wire/message.ts';
import type { Tamper } from './tamper.ts';

const UNKNOWN: ReadonlySet<Message['kind']> = new Set(['versions', 'versions-offer', 'lost-stores']);

/** The record as that release reads it, and hands it on. */
export function asReleased({ settings, ...record }: BucketRecord): BucketRecord {
  return { ...record, settings: { ...settings, merging: 'people' } };
}

export function releasedTamper(tamper: Tamper): Tamper {
  return {
    ...tamper,
    effects: (effects) =>
      (tamper.effects?.(effects) ?? effects).filter(
        (effect) => effect.kind !== 'send' || !UNKNOWN.has(effect.message.kind),
      ),
    message: (message) => {
      if (UNKNOWN.has(message.kind)) return undefined;
      const told =
        message.kind === 'gossip-delta'
          ? {
              ...message,
              buckets: message.buckets.map((bytes) => encodeBucketRecord(asReleased(decodeBucketRecord(bytes)))),
            }
          : message;
      return tamper.message === undefined ? told : tamper.message(told);
    },
  };
}
