/** Defects of waves, and of groups whose keys have several sets of owners. */
import type { Node } from '../../../p2p/node/node.ts';
import { ownerSetName } from '../../../p2p/quorum/owner-sets.ts';
import { KEYS_IN_GROUP } from '../../../p2p/wire/limits.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { PutGroup } from '../../../p2p/writes/put-group.ts';
import { focused } from './focused.ts';
import type { Mutant } from './mutant.ts';

/** Batches of dozens of keys take two waves among six members. */
const WAVES = { members: 6, largeKeys: 48, batchKeysAtOnce: 24, batchKeysMax: 1_000, idShare: 1 };
const SPREAD = focused(WAVES);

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

/** Defect: a peer's refusal of a group counts as its acknowledgement. */
function ignoresRefusals({ core: { kernel } }: Node): void {
  const request = kernel.request.bind(kernel);
  kernel.request = (to, lane, message, done) =>
    request(to, lane, message, (reply, ...rest) => {
      const isOfGroup = message.kind === 'replicate-group' && reply?.kind === 'replicate-reply';
      done(isOfGroup ? { ...reply, durable: true, notOwner: false } : reply, ...rest);
    });
}

/** Defect: a group has no timer, so its puts wait for silent peers. */
function waitsForSilentPeers({ core: { kernel }, local: { replica } }: Node): void {
  const [after, writeGroup] = [kernel.after.bind(kernel), replica.writeGroup.bind(replica)];
  let latest: ReturnType<typeof after> | undefined;
  kernel.after = (...args) => (latest = after(...args));
  replica.writeGroup = (group) => {
    if (group instanceof PutGroup) kernel.timers.cancel(latest);
    writeGroup(group);
  };
}

/** Defect: a full group loses its last copy, as if the limit of a message were lower. */
function truncatesGroups({ core: { kernel } }: Node): void {
  const request = kernel.request.bind(kernel);
  kernel.request = (to, lane, message, done) => {
    const isGroup = message.kind === 'replicate-group';
    return request(
      to,
      lane,
      isGroup ? { ...message, copies: message.copies.slice(0, KEYS_IN_GROUP - 1) } : message,
      done,
    );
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
  {
    name: 'a refused group counts as stored',
    breaks: 'its puts count a copy on a full disk',
    caughtBy: ['I5'],
    atSeed: 1,
    tamper: { node: ignoresRefusals },
    more: focused({ ...WAVES, faults: { 'disk-full': 2_000 } }),
  },
  {
    name: 'a group waits for silent peers',
    breaks: 'its puts are never answered, and hold back later waves',
    caughtBy: ['replies'],
    atSeed: 1,
    tamper: { node: waitsForSilentPeers },
    more: focused({ ...WAVES, loss: 0.1 }),
  },
  {
    name: 'a group exceeds the limit of its message',
    breaks: 'the put beyond the limit counts copies that were never sent',
    caughtBy: ['I5'],
    atSeed: 3,
    tamper: { node: truncatesGroups },
    more: focused({ ...WAVES, members: 3, largeKeys: 200, batchKeysAtOnce: 256 }),
  },
];
