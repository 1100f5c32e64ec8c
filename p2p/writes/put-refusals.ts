/** Checks on a user's write that depend on the key's current state. Imports are exempt, so that they lose no data. */
import { VALUE_BYTES_MAX } from '../bounds.ts';
import { covers } from '../causality/causal-context.ts';
import { hasFailedOver, isReused, mayBeForgotten } from '../causality/replaced-writes.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { NodeConfig } from '../config.ts';
import { badRequest, type Refusal } from '../kernel/commands.ts';
import type { BucketName } from '../types.ts';
import type { PutRequest } from './put-request.ts';
import { WRITE_ID_REUSED } from '../write-id.ts';
import { WITH_CONTEXTS } from '../buckets.ts';

const WITH_CONTEXTS_BYTES_MAX = 20 * 1024 * 1024;

export interface WriteRules {
  readonly limits: Pick<NodeConfig, 'objectBytesMax' | 'siblingsMax'>;
  /** Whether the bucket is last-writer-wins. */
  readonly isLatestOnly: (bucket: BucketName) => boolean;
}

export function valueBytesMaxIn(bucket: BucketName, usualMax = VALUE_BYTES_MAX): number {
  return WITH_CONTEXTS.includes(bucket) ? WITH_CONTEXTS_BYTES_MAX : usualMax;
}

/** @param before The stored object, which does not already contain this write. */
export function refusalOf(request: PutRequest, before: KeyObject, rules: WriteRules): Refusal | undefined {
  const { ref, value, seen, imported } = request;
  if (imported !== undefined) return undefined;
  if (isReused(before, request)) return badRequest(WRITE_ID_REUSED);
  // A repeated write would be hidden by its own mark, or replace later writes in a last-writer-wins bucket.
  if (hasFailedOver(before.context, request)) return badRequest('this write has already been made and replaced');
  const { objectBytesMax, siblingsMax } = rules.limits;
  // A last-writer-wins write replaces all existing siblings.
  const siblings = rules.isLatestOnly(ref.bucket) ? [] : before.siblings;
  if (mayBeForgotten(siblings, request))
    return {
      kind: 'bad-request',
      code: 'BAD_REQUEST',
      message: 'the key has changed too often to recognize this retry',
    };
  const bytes = siblings.reduce((sum, sibling) => sum + (sibling.value?.length ?? 0), value?.length ?? 0);
  if (value !== undefined && bytes > valueBytesMaxIn(ref.bucket, objectBytesMax)) {
    return { kind: 'too-large', message: `the siblings of this key hold ${bytes} bytes together; merge them first` };
  }
  if (siblings.length >= siblingsMax && !siblings.some(({ dot }) => covers(seen, dot))) {
    return { kind: 'too-large', message: `this key has ${siblings.length} siblings; merge them first` };
  }
  return undefined;
}
