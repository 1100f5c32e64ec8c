/**
 * Maps each kind of message to its handler. To add a message, declare it in `wire/message.ts`; the compiler then demands
 * a row here. A reply has no row, because it goes to the callback of its request. `receive.ts` checks a message first.
 */
import type { Answer } from '../kernel/kernel.ts';
import { takeHandover } from '../read-only-members/handover-server.ts';
import { PULLS_BUCKET } from '../standby/survey.ts';
import type { MemberId } from '../types.ts';
import type { CountedRequest, MessageOf, MessageOfClass } from '../wire/message.ts';
import { replyOf } from '../writes/put-forward.ts';
import { serveCopies } from './local-copies.ts';
import type { Parts } from './parts.ts';

/** The messages that do not count against the sender's limits. `receive.ts` has already split each batch. */
type Uncounted = Exclude<MessageOfClass<'question' | 'notice'>, MessageOf<'batch'>>;

type Handler<M> = (node: Parts, from: MemberId, message: M) => void;
/** Must call `answer`, now or in a later step. */
type RequestHandler<M> = (node: Parts, from: MemberId, request: M, answer: Answer) => void;
type Handlers = {
  readonly [M in CountedRequest | Uncounted as M['kind']]: M extends CountedRequest ? RequestHandler<M> : Handler<M>;
};

const HANDLERS: Handlers = {
  // Gets and puts
  read: ({ local }, from, request, answer) => local.replicaServer.read(from, request, answer),
  'read-group': ({ local }, from, request, answer) => local.groupServer.readGroup(from, request, answer),
  replicate: ({ local }, from, request, answer) => local.replicaServer.replicate(from, request, answer),
  'replicate-group': ({ local }, from, request, answer) => local.replicaServer.replicateGroup(from, request, answer),
  'forward-put': serveForwardedPut,

  // Lists, history and queries
  list: ({ local }, from, request, answer) => local.listingServer.answer(from, request, answer),
  'list-some': ({ local }, from, request, answer) => local.listingServer.answer(from, request, answer),
  conflicts: ({ local }, from, request, answer) => local.listingServer.answer(from, request, answer),
  buckets: ({ local }, _, request, answer) => local.listingServer.buckets(request, answer),
  history: ({ requests }, _, request, answer) => requests.histories.answer(request, answer),
  'history-pick': ({ requests }, _, request, answer) => requests.histories.answer(request, answer),
  'index-query': ({ requests }, from, request, answer) => requests.indexQueries.serve(from, request, answer),
  'local-copies': ({ core }, _, request, answer) => serveCopies(core.kernel, request, answer),

  // Anti-entropy and tombstone collection
  'tree-top': ({ repair }, from, request, answer) => repair.merkleServer.top(from, request, answer),
  'tree-roots': serveTreeRoots,
  'tree-leaves': ({ repair }, _, request, answer) => repair.merkleServer.leaves(request, answer),
  'tree-entries': ({ repair }, _, request, answer) => repair.merkleServer.entries(request, answer),
  'fetch-keys': ({ repair }, from, request, answer) => repair.merkleServer.fetch(from, request, answer),
  versions: ({ repair }, from, request, answer) => repair.versionServer.answer(from, request, answer),
  'lost-stores': ({ repair }, _, request, answer) => repair.merkleServer.lostStores(request, answer),
  reap: voteOnCollection,

  // Handoff
  'versions-offer': ({ handoff }, from, request, answer) => handoff.versionOffers.answer(from, request, answer),
  'hand-over': ({ core: { team }, local: { replica }, membership }, from, request, answer) =>
    takeHandover({ team, replica, departures: membership.members.departures }, from, request, answer),

  // Membership and failure detection
  heartbeat: ({ membership }, from, message) => membership.gossip.receiveBroadcast(from, message),
  'gossip-beat': ({ membership }, from, message) => membership.gossip.answerBeat(from, message),
  'gossip-ranges': ({ membership }, from, message) => membership.gossip.exchange.ranges(from, message),
  'gossip-briefs': ({ membership }, from, message) => membership.gossip.exchange.summaries(from, message),
  'gossip-delta': ({ membership }, from, message) => membership.gossip.exchange.delta(from, message),
  'gossip-access': ({ membership }, from, message) => membership.gossip.exchange.access(from, message),
  'gossip-raised': ({ core }, _, { proofs }) => core.fencing.epoch.proofs.take(proofs),
  'gossip-life': ({ core }, from, message) => core.fencing.clones.proofs.receive(from, message),
  probe: ({ core }, from, { id }) => core.kernel.send(from, 'quorum', { kind: 'probe-reply', id }),
  'sign-off': ({ membership }, from, message) => membership.absences.signedOff(from, message),
  'roll-call': ({ membership }, from, message) => membership.absences.answer(from, message),

  // Device status
  about: ({ core }, from, message) => core.peerStats.answer(from, message),
  reports: ({ membership }, from, message) => membership.reports.answer(from, message),
  report: ({ membership }, _, { report }) => membership.reports.receive(report),
  'disk-space': ({ local }, from, message) => local.diskReserve.receive(from, message),

  // Live updates
  follow: ({ membership }, from, message) => membership.changeFeed.receiveFollow(from, message),
  changed: ({ membership }, from, message) => membership.changeFeed.receiveChange(from, message),
  merging: ({ membership }, from, message) => membership.mergePresence.receive(from, message),
  typing: receiveTyping,

  // Packed contexts
  packed: ({ peers }, from, message) => peers.packed.unpack(from, message),
  'new-segment': ({ peers }, from, message) => peers.packed.prefetchSegment(from, message),
  segments: ({ peers }, _, request, answer) => peers.segments.serve(request, answer),
};

export function handleRequest(node: Parts, from: MemberId, request: CountedRequest, answer: Answer): void {
  const handle = HANDLERS[request.kind] as RequestHandler<CountedRequest>;
  handle(node, from, request, answer);
}

export function handleUncounted(node: Parts, from: MemberId, message: Uncounted): void {
  const handle = HANDLERS[message.kind] as Handler<Uncounted>;
  handle(node, from, message);
}

/**
 * Coordinates a forwarded write, unless it may have been buffered while this machine slept. The sender has then retried
 * the write on another member, and applying it now could resurrect a replaced value.
 */
function serveForwardedPut(node: Parts, from: MemberId, request: MessageOf<'forward-put'>, answer: Answer): void {
  const { detector, prober } = node.core.team;
  if (!detector.mayBeLate(from)) return node.requests.clients.forwarded(from, request, answer);
  prober.probe(from);
  answer(replyOf(request.id, { kind: 'unreachable', needed: 1, acks: 0, durable: 0 }));
}

/** The survey of standbys reuses this message with a reserved bucket: see `standby/survey.ts`. */
function serveTreeRoots(node: Parts, _: MemberId, request: MessageOf<'tree-roots'>, answer: Answer): void {
  if (request.scope.bucket === PULLS_BUCKET) answer(node.handoff.standby.reportPulls(request));
  else node.repair.merkleServer.roots(request, answer);
}

function voteOnCollection({ core, repair }: Parts, from: MemberId, request: MessageOf<'reap'>, answer: Answer): void {
  repair.votes.answer(from, request, (agreed) => {
    answer({ kind: 'reap-reply', id: request.id, highest: core.fencing.epoch.highest, agreed });
  });
}

/** Windows save what their teammates type, so a read-only member may only say which keys it has open. */
function receiveTyping({ core, membership }: Parts, from: MemberId, message: MessageOf<'typing'>): void {
  membership.liveTyping.receive(from, core.team.access.isReader(from) ? { ...message, unsaved: '' } : message);
}
