/**
 * The checks that a peer's message passes on its way to the table in `message-handlers.ts`. The class that
 * `wire/message.ts` declares for the message decides its path:
 *
 *     message ──► checks ─┬─ reply ──────────────► the callback of its request
 *                         ├─ question, notice ───► its handler
 *                         └─ request ──► limits ─► its handler
 */
import type { Answer } from '../kernel/kernel.ts';
import { isAcceptedFromReader } from '../read-only-members/reader-filter.ts';
import { classOf } from '../ring/scope.ts';
import type { MemberId } from '../types.ts';
import type { CountedRequest, Message, MessageOf } from '../wire/message.ts';
import { isCountedRequest, isGossip, isReply } from '../wire/message.ts';
import { handleRequest, handleUncounted } from './message-handlers.ts';
import type { Parts } from './parts.ts';

export function receive(node: Parts, from: MemberId, received: Message): void {
  const { kernel, team, fencing, releases } = node.core;
  // A refused member has no connection, but a peer with 0.11 may relay its broadcasts.
  if (!team.isPeer(from) || releases.isRefused(from)) return;
  if (fencing.isQuarantined && !isGossip(received)) return;
  node.membership.absences.recordContact(from);
  // A heartbeat is a broadcast, which other peers may have relayed.
  if (received.kind !== 'heartbeat') team.detector.recordDirectContact(from, kernel.now.nowMs);

  const requests: CountedRequest[] = [];
  for (const message of received.kind === 'batch' ? received.messages : [received]) {
    try {
      const isFromReader = team.access.isReader(from);
      if (!isFromReader) trackExchange(node, from, message);

      if (isFromReader && !isAcceptedFromReader(message)) rejectFromReader(node, from, message);
      else if ('readEpoch' in message && fencing.epoch.isBefore(message.readEpoch)) rejectStale(node, from, message);
      else if (isReply(message)) kernel.finishRequest(from, message);
      else if (isCountedRequest(message)) requests.push(message);
      else handleUncounted(node, from, message);
    } catch (error) {
      kernel.reject(from, error);
    }
  }
  if (requests.length === 0) return;
  node.peers.limiter.take(from, requests, (request, answer) => serveAdmitted(node, from, request, answer));
}

/** Either member may have become read-only while the request waited for the limiter. */
function serveAdmitted(node: Parts, from: MemberId, request: CountedRequest, answer: Answer): void {
  const { team } = node.core;
  if (team.access.isReader(from) && !isAcceptedFromReader(request)) answer();
  else if (team.isCopyOnly && request.kind !== 'local-copies') node.handoff.readerRole.serve(request, answer);
  else handleRequest(node, from, request, answer);
}

/** Records which peer is repairing this member, so that the others wait: see `repair/exchange-turns.ts`. */
function trackExchange(node: Parts, from: MemberId, message: Message): void {
  node.repair.turns.observe(from, message);
  if (message.kind === 'replicate' && isSharedHint(node, message)) node.repair.turns.serve(from);
}

/** Whether the message delivers a hint for a key that all members own. Other peers have the same hint. */
function isSharedHint({ core: { team } }: Parts, { bucket, asPrimary, standsFor }: MessageOf<'replicate'>): boolean {
  if (asPrimary || standsFor !== undefined) return false;
  return team.isKeptByAll({ n: classOf(team.buckets.settings(bucket).n), bucket });
}

/** Drops data from a read-only member. An unmodified program sends it only until gossip reports its demotion. */
function rejectFromReader({ core: { kernel } }: Parts, from: MemberId, message: Message): void {
  kernel.emit({ kind: 'trace', event: { kind: 'rejected', from, reason: `${message.kind} from a read-only member` } });
  if (isReply(message)) kernel.abandon(from, message.id);
}

/**
 * Rejects data that predates the last tombstone collection, because the message was delayed or the sender's store is
 * behind. Gossip then updates the sender.
 */
function rejectStale({ core: { kernel }, membership }: Parts, from: MemberId, message: Message): void {
  kernel.emit({
    kind: 'trace',
    event: { kind: 'rejected', from, reason: `${message.kind} predates the last tombstone collection` },
  });
  membership.gossip.contact(from);
  if (isReply(message)) kernel.abandon(from, message.id);
  else if (
    (message.kind === 'replicate' || message.kind === 'replicate-group' || message.kind === 'hand-over') &&
    message.id !== 0
  )
    kernel.send(from, 'quorum', { kind: 'replicate-reply', id: message.id, durable: false, notOwner: false });
}
