/** Engine settings and their trade-offs. */

export interface DetectorConfig {
  /**
   * Silence after which a member is suspected and requests prefer others. Lower values detect failures sooner, but
   * cause more false positives on bad Wi-Fi.
   */
  readonly suspectAfterMs: number;
  /** Silence after which a member is considered down, and its writes go straight to fallbacks. */
  readonly downAfterMs: number;
  /** Teams up to this size keep a full mesh of connections. */
  readonly connectedMembersMax: number;
}

export interface NodeConfig extends DetectorConfig {
  /** Interval between gossip rounds. Lower values spread changes sooner, but increase idle traffic. */
  readonly gossipIntervalMs: number;
  /** Time without activity after which an unattended member gossips at the quiet pace. */
  readonly quietAfterMs: number;
  /**
   * Interval between Merkle exchanges with a random peer. Lower values repair sooner, but cause more background reads.
   */
  readonly exchangeIntervalMs: number;
  /** Interval between hinted handoff attempts. Handoff also starts whenever a target comes back online. */
  readonly hintIntervalMs: number;
  /** Interval between pages of the sweep for expired versions. Lower values cause more reads. */
  readonly historySweepIntervalMs: number;
  /** Pause between complete history sweeps. A version may outlive its retention period by this long. */
  readonly historySweepPauseMs: number;
  /** Interval between scrub pages of 64 records. Lower values find damage sooner, but cause more reads. */
  readonly scrubIntervalMs: number;
  /** Pause between complete scrubs. */
  readonly scrubPauseMs: number;
  /** Minimum number of days that a tombstone is kept. The bucket's history period applies if it is longer. */
  readonly collectAfterDays: number;
  /** Days after which an unseen member is long absent, and standbys restore its copies. Lower values copy more. */
  readonly standbyAfterDays: number;
  /** Interval between a standby's pulls. */
  readonly standbyIntervalMs: number;
  /** Time online after which a standby measures absences by the wall clock. Lower values copy more after a closure. */
  readonly standbyOnlineMs: number;
  /** Length of a day. Tests shorten it. */
  readonly dayMs: number;
  /**
   * How many times faster than real time the engine's date may catch up with a changed wall clock. Higher values trust
   * a wrong clock sooner.
   */
  readonly dateFollowsBy: number;
  /** Interval between scans for collectable tombstones. */
  readonly collectionIntervalMs: number;
  /**
   * Pause between the unanimous vote and the next phase of tombstone collection. It outlasts any request, so that the
   * new epoch rejects no request in flight.
   */
  readonly collectionQuietMs: number;
  /** Most tombstones that a voter watches at once. Proposers divide it among themselves, so all members must agree. */
  readonly collectionKeysMax: number;
  /** Timeout of requests that do not specify their own. */
  readonly requestTimeoutMs: number;
  /** Upper limit on any write's timeout. Fallbacks keep their copies at least this long after a write. */
  readonly requestTimeoutMaxMs: number;
  /** A replica that has not replied after this long is probed, and the request is hedged to a fallback. */
  readonly hedgeAfterMs: number;
  /**
   * A replica that fails to answer a probe within this time is suspected. Must exceed any round trip on a healthy
   * network.
   */
  readonly probeTimeoutMs: number;
  /**
   * Most concurrent client requests, including answered ones with pending local disk work. Further requests are
   * rejected as overloaded. This bounds queueing delay: at 4,000 writes per second, 256 requests wait 64 ms.
   */
  readonly requestsMax: number;
  /** Memory budget of client requests, for their values and uncommitted data. A single request is always admitted. */
  readonly requestsBytesMax: number;
  /** Most keys of batches that run at a time. Higher values make larger messages and commits, but delay single requests. */
  readonly batchKeysAtOnce: number;
  /** Most keys of all admitted batches. A further batch is rejected as overloaded. A single batch is always admitted. */
  readonly batchKeysMax: number;
  /** Most writes to one key that share a commit. Higher values drain a hot key's queue sooner, but make steps longer. */
  readonly roundWritesMax: number;
  /**
   * Most concurrent requests from one peer; further requests are rejected as overloaded. Foreground and background
   * requests (repair, hints, transfers) are counted separately. Twice `requestsMax`, because a peer also coordinates
   * requests forwarded to it.
   */
  readonly peerRequestsMax: number;
  /** Memory budget of one peer's requests, for foreground and background each. */
  readonly peerBytesMax: number;
  /** Memory budget of all peers together. Each peer is still allowed one request. */
  readonly peersBytesMax: number;
  /**
   * Disk quota for hints if little space is free, or the free space is unknown (`replica/hint-quota.ts`). Beyond its
   * quota, a member refuses to act as a fallback.
   */
  readonly hintBytesMax: number;
  /** A write folds a longer delta into a segment. Contexts of up to twice this size are not packed. */
  readonly foldBytes: number;
  /** Largest value that a user may write. */
  readonly valueBytesMax: number;
  /** A user write is rejected if it would make the key's object larger than this. */
  readonly objectBytesMax: number;
  /** A user write is rejected if it would leave this many unseen siblings in place. */
  readonly siblingsMax: number;
  /** Number of dots reserved at a time. Larger leases need fewer disk writes, but skip more counters after a crash. */
  readonly dotLease: number;
}

export const DEFAULT_CONFIG: NodeConfig = {
  suspectAfterMs: 5_000,
  downAfterMs: 30_000,
  connectedMembersMax: 256,
  gossipIntervalMs: 1_000,
  quietAfterMs: 10_000,
  exchangeIntervalMs: 15_000,
  hintIntervalMs: 5_000,
  historySweepIntervalMs: 5_000,
  historySweepPauseMs: 3_600_000,
  scrubIntervalMs: 1_000,
  scrubPauseMs: 7 * 24 * 3_600_000,
  collectAfterDays: 30,
  standbyAfterDays: 7,
  standbyIntervalMs: 600_000,
  standbyOnlineMs: 3_600_000,
  dayMs: 86_400_000,
  dateFollowsBy: 24,
  collectionIntervalMs: 600_000,
  collectionQuietMs: 900_000,
  collectionKeysMax: 65_536,
  requestTimeoutMs: 5_000,
  requestTimeoutMaxMs: 60_000,
  hedgeAfterMs: 400,
  probeTimeoutMs: 1_000,
  requestsMax: 256,
  requestsBytesMax: 128 * 1024 * 1024,
  batchKeysAtOnce: 256,
  batchKeysMax: 16_000,
  roundWritesMax: 32,
  peerRequestsMax: 512,
  peerBytesMax: 32 * 1024 * 1024,
  peersBytesMax: 128 * 1024 * 1024,
  hintBytesMax: 1024 * 1024 * 1024,
  foldBytes: 1_200,
  valueBytesMax: 1024 * 1024,
  objectBytesMax: 4 * 1024 * 1024,
  siblingsMax: 1_000,
  dotLease: 10_000,
};
