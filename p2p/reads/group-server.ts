/** Serves the local copies to groups of gets (`get-groups.ts`), on this member and on its peers. */
import { bytesEqual } from '../bytes/bytes.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { Answer } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { showsValue } from '../replica/object-summary.ts';
import type { ReplicaServer } from '../replica/replica-server.ts';
import type { Replica } from '../replica/replica.ts';
import type { KeyRef, MemberId } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';
import type { CopyCache, HashedCopy } from './copy-cache.ts';

interface ServerParts {
  readonly team: TeamState;
  readonly fencing: Fencing;
  readonly replica: Replica;
  readonly replicaServer: ReplicaServer;
  readonly cache: CopyCache;
  /** Whether this member has yet to fetch the key's partition. */
  readonly isTransferPending: (ref: KeyRef) => boolean;
}

/** `undefined` if the key is not stored. */
export type ServedCopy = HashedCopy | 'refused' | 'deferred' | undefined;

type Comparison = Omit<MessageOf<'read-group'>, 'kind' | 'id'>;
type ComparedCopy = MessageOf<'read-group-reply'>['copies'][number];

export class GroupServer {
  readonly #parts: ServerParts;

  constructor(parts: ServerParts) {
    this.#parts = parts;
  }

  readGroup(from: MemberId, request: MessageOf<'read-group'>, answer: Answer): void {
    const { readEpoch } = this.#parts.fencing.epoch;
    this.#compare(from, request, (copies) => answer({ kind: 'read-group-reply', id: request.id, copies, readEpoch }));
  }

  /** Defers a key whose single read would wait or be provisional. Calls `done` at once if the key is cached. */
  read(ref: KeyRef, done: (copy: ServedCopy) => void): void {
    const { team, replica, replicaServer, cache, isTransferPending } = this.#parts;
    const isWriting = replica.isWriting(ref);
    if (isTransferPending(ref) || replicaServer.isProvisional(ref) || (isWriting && replicaServer.isRingChanging))
      return done('deferred');
    cache.read(ref, (copy) => {
      if (typeof copy === 'string') done('refused');
      else if (isWriting && !(copy && showsValue(team, ref, copy.object))) done('deferred');
      else done(copy);
    });
  }

  #compare(from: MemberId, { bucket, keys, bytesMax }: Comparison, done: (copies: ComparedCopy[]) => void): void {
    const { replicaServer, cache } = this.#parts;
    const copies: ComparedCopy[] = [];
    let keysLeft = keys.length;
    let bytesLeft = bytesMax;
    if (keysLeft === 0) done(copies);
    keys.forEach(({ key, hash }, index) => {
      const add = (copy: ServedCopy): void => {
        const compared = compareCopy(copy, hash, bytesLeft);
        copies[index] = compared;
        bytesLeft -= compared.object?.length ?? 0;
        keysLeft -= 1;
        if (keysLeft === 0) done(copies);
      };
      const ref = cache.keyRef(bucket, key);
      if (!replicaServer.isOwner(from, ref)) add('refused');
      else if (replicaServer.mayOverlookOwner(from, ref)) add('deferred');
      else this.read(ref, add);
    });
  }
}

/** Includes the object if the coordinator lacks it, and it fits into the reply. */
function compareCopy(copy: ServedCopy, knownHash: Uint8Array | undefined, bytesMax: number): ComparedCopy {
  if (typeof copy !== 'object') return { state: copy ?? 'read', hash: undefined, object: undefined };
  const { hash, bytes } = copy;
  const isKnown = knownHash !== undefined && bytesEqual(hash, knownHash);
  return { state: 'read', hash, object: isKnown || bytes.length > bytesMax ? undefined : bytes };
}
