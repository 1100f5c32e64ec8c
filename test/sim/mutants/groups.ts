/** Defects of waves, and of groups whose keys have several sets of owners. */
import type { Node } from '../../../p2p/node/node.ts';
import { ownerSetName } from '../../../p2p/quorum/owner-sets.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { focused } from './focused.ts';
import type { Mutant } from './mutant.ts';

/** Batches of dozens of keys take two waves among six members. */
const SPREAD = focused({ members: 6, largeKeys: 48, batchKeysAtOnce: 24, batchKeysMax: 1_000, idShare: 1 });

/** Defect: a peer gets the copies of one set of owners, and its acknowledgement counts for all of its sets. */
function sendsFirstSet({ core: { kernel, team } }: Node): void {
  const request = kernel.request.bind(kernel);
  kernel.request = (to, lane, message, done) => {
    if (message.kind !== 'replicate-group') return request(to, lane, message, done);
    const sets = message.copies.map(({ key }) =>
      ownerSetName(team.preferenceList(team.keyRef(message.bucket, key)).primaries),
    );
    return request(to, lane, { ...message, copies: message.copies.filter((_, at) => sets[at] === sets[0]) }, done);
  };
}

/** Defect: one peer's acknowledgement also counts for the sets of the peers that were sent a group with it. */
function sharesAcknowledgements({ core: { kernel } }: Node): void {
  const request = kernel.request.bind(kernel);
  let together = { atMs: Number.NaN, callbacks: [] as Parameters<typeof request>[3][] };
  kernel.request = (to, lane, message, done) => {
    if (message.kind !== 'replicate-group') return request(to, lane, message, done);
    if (together.atMs !== kernel.now.nowMs) together = { atMs: kernel.now.nowMs, callbacks: [] };
    const { callbacks } = together;
    callbacks.push(done);
    return request(to, lane, message, (...reply) => callbacks.splice(0).forEach((callback) => callback(...reply)));
  };
}

/** Defect: the copies of a reply are dealt to the sets of gets in reverse. */
function reversesCopies(message: Message): Message {
  return message.kind === 'read-group-reply' ? { ...message, copies: message.copies.toReversed() } : message;
}

/** Defect: a forwarded put joins its group under an id of the coordinator. */
function renamesForwardedPuts({ core: { team }, requests: { putGroups } }: Node): void {
  const add = putGroups.add.bind(putGroups);
  putGroups.add = (put) => add(put.isForwarded === true ? { ...put, writeId: `${team.self}-${put.writeId}` } : put);
}

/** Defect: the keys of a batch that do not fit into its first wave never start. */
function startsOneWave({ core: { kernel }, requests: { clients } }: Node): void {
  const add = clients.batches.add.bind(clients.batches);
  clients.batches.add = (batch) => {
    const addedMs = kernel.now.nowMs;
    add({
      ...batch,
      start: (command, respond) => void (kernel.now.nowMs === addedMs && batch.start(command, respond)),
    });
  };
}

export const GROUP_MUTANTS: readonly Mutant[] = [
  {
    name: 'a peer gets only one of its sets of puts',
    breaks: 'the puts of its other sets count a copy that is on no disk',
    caughtBy: ['I5'],
    atSeed: 1,
    tamper: { node: sendsFirstSet },
    more: SPREAD,
  },
  {
    name: 'an acknowledgement counts for the sets of other peers',
    breaks: 'a put counts a copy that is not yet on its disk',
    caughtBy: ['I5'],
    atSeed: 1,
    tamper: { node: sharesAcknowledgements },
    more: SPREAD,
  },
  {
    name: 'the copies of a reply go to the wrong sets of gets',
    breaks: 'a get returns the value of another key',
    caughtBy: ['I6'],
    atSeed: 1,
    tamper: { message: reversesCopies },
    more: SPREAD,
  },
  {
    name: 'a forwarded put loses its write id in a group',
    breaks: 'a version names a write that no client made, so a retry would double it',
    caughtBy: ['I6'],
    atSeed: 1,
    tamper: { node: renamesForwardedPuts },
    more: SPREAD,
  },
  {
    name: 'the second wave of a batch never starts',
    breaks: 'the batch is never answered',
    caughtBy: ['replies'],
    atSeed: 1,
    tamper: { node: startsOneWave },
    more: SPREAD,
  },
];
