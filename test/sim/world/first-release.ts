/**
 * Emulates a member of the first release: it does not auto-merge, and it drops the `merging` setting and unknown
 * messages.
 */
import type { BucketRecord } from '../../../p2p/membership/bucket-registry.ts';
import { decodeBucketRecord, encodeBucketRecord } from '../../../p2p/membership/bucket-registry.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import type { Tamper } from '../mutants/tamper.ts';

const UNKNOWN: ReadonlySet<Message['kind']> = new Set(['versions', 'versions-offer', 'lost-stores']);

/** The bucket record as the first release reads and forwards it. */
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
