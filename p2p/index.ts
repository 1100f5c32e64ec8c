/** The engine's public API. */
export { DEFAULT_CONFIG } from './config.ts';
export type { NodeConfig } from './config.ts';
export * from './buckets.ts';
export * from './mark-kinds.ts';
export * from './ports.ts';
export type { RepairStatus } from './repair/anti-entropy.ts';
export type * from './types.ts';
export {
  contextsEqual,
  covers,
  difference,
  EMPTY_CONTEXT,
  intersection,
  only,
  union,
  seenTwice,
  unionOf,
  withWrite,
} from './causality/causal-context.ts';
export type { CausalContext } from './causality/causal-context.ts';
export { copyWithHeadroom } from './bytes/headroom.ts';
export { compareText } from './bytes/text-order.ts';
export { dotName, parseDot } from './causality/dot.ts';
export { EXPIRED_TYPE, isExpiry } from './causality/sibling.ts';
export { SKEW_MAX_MS } from './causality/hybrid-clock.ts';
export { asLastChanged, withLastChange } from './product/last-change.ts';
export { hasKnownParents } from './causality/gapless-history.ts';
export { markEntries, marksIn, withoutMarks } from './causality/marks.ts';
export { sharedVector } from './causality/vector-codec.ts';
export { STAMP_MAX } from './causality/stamp.ts';
export { OWN_WRITES_ROW, unsyncedWrites } from './fencing/own-writes.ts';
export { storedBackups } from './replica/stored-backup.ts';
export { storedKey, storedValues } from './replica/stored-values.ts';
export type { StoredValue } from './replica/stored-values.ts';
export { ALL_KEYS } from './gossip/live-typing.ts';
export type { MergingKey } from './gossip/merge-presence.ts';
export type * from './kernel/commands.ts';
export { isKeyCommand } from './kernel/commands.ts';
export { type AvailablePolicyName, getPolicy, type GetPolicyName } from './kernel/get-policies.ts';
export type { TraceEvent } from './kernel/trace.ts';
export type * from './libp2p/dialling/facts.ts';
export type { BucketLayout } from './listing/bucket-layouts.ts';
export { extendCover } from './listing/cover.ts';
export { admitMember, isSignedIn } from './membership/admission.ts';
export { decodeBucketRecord, HISTORY_DAYS_MAX, HISTORY_VERSIONS_MAX } from './membership/bucket-registry.ts';
export { KEPT_SETTINGS_ROW, MEMBER_ROW } from './membership/local-member.ts';
export { LEVEL } from './membership/level.ts';
export { addressesToAdvertise, announcedAddresses, isRelayMark, relayMark } from './membership/listen-addresses.ts';
export type { MemberSnapshot, OwnProfile, MembershipState } from './membership/local-member.ts';
export { decodeRecord, isEarlyLeave } from './membership/member-record.ts';
export { isPersonName } from './membership/person-name.ts';
export { decodeTeamRecords, encodeRecords, isActive } from './membership/roster.ts';
export { decodeTeam, encodeTeam, foundTeam, TEAM_NONCE_BYTES } from './membership/team.ts';
export type { PeerStatsSnapshot } from './membership/peer-stats.ts';
export { Driver } from './node/driver.ts';
export type { DriverInit, RingSnapshot, ScrubSnapshot, TransfersSnapshot } from './node/driver.ts';
export type { OnlinePeer } from './node/index-query-router.ts';
export type { HintQuotaSnapshot } from './replica/hint-quota.ts';
export { valueBytesMaxIn } from './writes/put-refusals.ts';
export { isPackedToken } from './packing/packed-tokens.ts';
export { PairingGate } from './pairing/pairing-gate.ts';
export type { JoinerNames } from './pairing/messages.ts';
export { keyRef, partitionOfKey } from './ring/position.ts';
export { TOKENS_PER_WEIGHT } from './ring/virtual-nodes.ts';
export type { CollectionSnapshot } from './tombstones/tombstone-collector.ts';
export type { SafetySnapshot } from './handoff/safety.ts';
export type { HereOnlyWrite, WritesSnapshot } from './writes/confirmations.ts';
export { contextOfToken, dotInToken, foreignActor, foreignContext } from './writes/client-context.ts';
export { hasOtherValue, REPLACED_MAX, writesWithId } from './causality/replaced-writes.ts';
export { quorumSize } from './quorum/quorum-size.ts';
export type { RedundancySnapshot } from './standby/redundancy.ts';
export { Ticker, type TickerInit } from './ticker.ts';
