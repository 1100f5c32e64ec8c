/**
 * Decides which messages a member takes from a reader. The transport proves who sent a frame, so nothing that a reader
 * wrote arrives as long as no object, version or setting is taken from it. A new kind of message must be classified here.
 */
import type { Message, MessageKind } from '../wire/message.ts';

/**
 * - `take`: changes no data. Gossip applies further limits of its own, and so does `handover-server.ts`.
 * - `drop`: carries data, or counts in a quorum or a vote.
 */
const FROM_READER: Readonly<Record<MessageKind, 'take' | 'drop'>> = {
  read: 'take',
  'read-group': 'take',
  list: 'take',
  'list-some': 'take',
  buckets: 'take',
  'index-query': 'take',
  conflicts: 'take',
  history: 'take',
  'history-pick': 'take',
  versions: 'take',
  'tree-top': 'take',
  'tree-roots': 'take',
  'tree-leaves': 'take',
  'tree-entries': 'take',
  'fetch-keys': 'take',
  'lost-stores': 'take',
  'hand-over': 'take',
  batch: 'take',
  segments: 'take',
  follow: 'take',
  'local-copies': 'take',
  // A reader is asked only for file parts, which the receiver verifies by their hash.
  'local-copies-reply': 'take',
  typing: 'take',
  probe: 'take',
  'probe-reply': 'take',
  'roll-call': 'take',
  about: 'take',
  'about-reply': 'take',
  'disk-space': 'take',
  'disk-space-reply': 'take',
  reports: 'take',
  'reports-reply': 'take',
  // A report is signed by the device that it describes, and grants nothing.
  report: 'take',
  heartbeat: 'take',
  'gossip-beat': 'take',
  'gossip-beat-reply': 'take',
  'gossip-ranges': 'take',
  'gossip-briefs': 'take',
  'gossip-delta': 'take',
  'gossip-access': 'take',
  'gossip-life': 'take',
  'gossip-raised': 'take',
  replicate: 'drop',
  'replicate-group': 'drop',
  'forward-put': 'drop',
  'versions-offer': 'drop',
  packed: 'drop',
  'new-segment': 'drop',
  'segments-reply': 'drop',
  reap: 'drop',
  changed: 'drop',
  merging: 'drop',
  'read-reply': 'drop',
  'read-group-reply': 'drop',
  'replicate-reply': 'drop',
  'overloaded-reply': 'drop',
  'hints-full-reply': 'drop',
  'forward-put-reply': 'drop',
  'list-reply': 'drop',
  'buckets-reply': 'drop',
  'index-query-reply': 'drop',
  'conflicts-reply': 'drop',
  'history-reply': 'drop',
  'history-dots-reply': 'drop',
  'versions-reply': 'drop',
  'versions-offer-reply': 'drop',
  'lost-stores-reply': 'drop',
  'sign-off': 'drop',
  'roll-call-reply': 'drop',
  'tree-top-reply': 'drop',
  'tree-roots-reply': 'drop',
  'tree-leaves-reply': 'drop',
  'tree-entries-reply': 'drop',
  'fetch-keys-reply': 'drop',
  'reap-reply': 'drop',
};

export function isAcceptedFromReader({ kind }: Pick<Message, 'kind'>): boolean {
  return FROM_READER[kind] === 'take';
}
