/** A member in its team: the core on the real ports, and the network under it. */
import { addressesToTell, StoreReadOnlyError } from '../../p2p/index.ts';
import type { MemberId, MemberRecord, Store, TraceEvent, WritesOfActor } from '../../p2p/index.ts';
import { toIso } from '../engine/answers.ts';
import { ApiError, noTeam } from '../contract/api-error.ts';
import type { TeamServices } from '../team/calls.ts';
import type { NewInvite } from '../contract/index.ts';
import type { DialOutcome, NetworkFacts } from '../contract/doctor-facts.ts';
import { Collector } from '../files/collector.ts';
import { roomForFiles } from '../files/disk-room.ts';
import { Files } from '../files/files.ts';
import { OpenedParts } from '../files/opened-parts.ts';
import { Parts as FileParts } from '../files/parts.ts';
import { ScarceFiles } from '../files/scarce-files.ts';
import { openSearch, type Search } from '../search/search.ts';
import type { Charter, Engine, Identity, Log, Membership, Parts, Profile, RunningHost } from '../engine/engine.ts';
import { Invites } from '../team/invites.ts';
import { KeptAddresses } from '../device/kept-addresses.ts';
import { MergingItself } from '../records/auto-merge.ts';
import { LateNetwork } from './late-network.ts';
import { LettingIn } from '../team/pairing-host.ts';
import { type ListenPlan, mustListen, planListening } from '../device/listen-ports.ts';
import type { StartOptions } from '../device/options.ts';

export interface TeamSession extends TeamServices {
  readonly charter: Charter;
  readonly engine: Engine;
  /** Once other devices can be reached. Rejects when an address cannot be listened on. */
  readonly online: Promise<void>;
  addresses(): readonly string[];
  readonly search: Pick<Search, 'find'>;
  readonly merging: Pick<MergingItself, 'merge'>;
  readonly files: Files;
  invite(expiresInMs: number): Promise<NewInvite>;
  /** `null` for who was removed, and before it runs. */
  network(): NetworkFacts | null;
  stop(): Promise<void>;
}

export interface SessionInit {
  readonly parts: Parts;
  readonly charter: Charter;
  readonly identity: Identity;
  readonly profile: Profile;
  readonly version: string;
  readonly store: Store;
  readonly options: StartOptions;
  readonly log: Log;
  readonly trace: (event: TraceEvent) => void;
  /** The store is older than what the team has forgotten: it has to make room for an empty one. */
  readonly setAside: (writes: readonly WritesOfActor[]) => void;
  /** Somebody wants to be let in, or no more. */
  readonly onDoor: () => void;
  /** Records of the team changed: kept outside the store. */
  readonly remember: (records: readonly MemberRecord[]) => Promise<void>;
}

/** Addresses in an invite: more make the text long, not better. */
const INVITE_ADDRESSES_MAX = 8;
/** Other members in an invite, an address each: they know where its maker is once that has moved. */
const INVITE_NEIGHBOURS_MAX = 2;
/** For whoever was let in a moment ago, and joins at once. */
const INVITE_AT_DOOR_MS = 2 * 60_000;
/** How often this machine's own addresses are looked at. A laptop that changes its network is found again after this. */
const ADDRESS_POLL_MS = 3_000;
const REMEMBER_MS = 2_000;
/** Addresses that people try at once. */
const DIALS_MAX = 4;

/** Returns when the core answers; the network starts meanwhile. */
export async function startSession(init: SessionInit): Promise<TeamSession> {
  const { parts, charter, identity, store } = init;
  const invites = new Invites(store, Date.now);
  const kept = await KeptAddresses.open(store);
  const membership = await parts.openMembership({
    charter,
    identity,
    store,
    profile: init.profile,
    version: init.version,
    trace: init.trace,
    setAside: init.setAside,
  });
  const { engine } = membership;
  let lost: ListenPlan['lost'] = [];
  const start = async (): Promise<RunningHost> => {
    await mustListen(init.options.listen);
    const plan = await planListening(init.options.listen, addressesOf(identity, membership.records()));
    ({ lost } = plan);
    if (lost.length > 0)
      init.log('warn', 'Something else listens on the port of this device: it takes another one.', { lost });
    return joinNetwork(init, membership, { invites, kept, listen: plan.listen });
  };
  let network: LateNetwork | undefined;
  const closers = [
    watchAddresses(
      () => network?.host?.addresses() ?? [],
      (addresses) => membership.moved(addresses),
    ),
    keepRecords(init, membership),
    engine.onNotice(() => leaveNetworkIfRemoved()),
  ];
  const began = (host: RunningHost): void => membership.attach(host.transport, host.addresses());
  // Whoever was removed has nobody to talk to.
  if (engine.standing().status !== 'removed') network = new LateNetwork(start, began);
  const stopNetwork = async (): Promise<void> => {
    const running = network;
    network = undefined;
    await running?.stop();
  };
  const leaveNetworkIfRemoved = (): void => {
    if (network === undefined || engine.standing().status !== 'removed') return;
    init.log('warn', 'This device was removed from its team.', { by: engine.standing().removal?.by });
    stopNetwork().catch((error: unknown) => init.log('error', 'The network did not stop.', { err: error }));
  };
  const search = openSearch({
    dataDir: init.options.dataDir,
    store,
    team: charter.team.id,
    partitions: charter.team.partitions,
    engine,
    log: init.log,
  });
  const merging = new MergingItself({ engine, self: identity.signer.member, log: init.log });
  const { dataDir } = init.options;
  const roomBytes = (): Promise<number> => roomForFiles(dataDir);
  const opened = new OpenedParts({ dataDir, team: charter.team.id, roomBytes });
  const scarce = await ScarceFiles.open({ store, parts: new FileParts(engine), log: init.log });
  const files = new Files({ engine, roomBytes, kept: { opened, self: identity.signer.member }, scarce });
  const collector = new Collector({
    engine,
    parts: files.parts,
    self: identity.signer.member,
    log: init.log,
    wallMs: Date.now,
    earliestMs: () => engine.earliestMs(),
  });

  const invite = async (expiresInMs: number, madeFor?: MemberId): Promise<NewInvite> => {
    await network?.online;
    const issued = await invites.issue(expiresInMs, madeFor);
    const addresses = [
      ...addressesToTell(network?.host?.addresses() ?? []).slice(0, INVITE_ADDRESSES_MAX),
      ...neighbours(engine, identity),
    ];
    const { team } = charter;
    const text = parts.encodeInvite({
      ...issued,
      teamId: team.id,
      teamName: team.name,
      inviter: identity.signer.member,
      addresses,
    });
    return { invite: text, inviteId: issued.inviteId, expiresAt: toIso(issued.expiresAt) };
  };
  const lettingIn = new LettingIn({
    host: async () => {
      await network?.online;
      return hostAtDoor(init, engine, network?.host);
    },
    offer: () => ({ team: charter.team.name, person: engine.personOf(identity.signer.member) ?? '' }),
    inviteFor: async (joiner) => (await invite(INVITE_AT_DOOR_MS, joiner)).invite,
    log: init.log,
    onNews: init.onDoor,
  });

  return {
    charter,
    engine,
    invite,
    lettingIn,
    invites,
    search,
    merging,
    files,
    online: network?.online ?? Promise.resolve(),
    addresses: () => network?.host?.addresses() ?? [],
    network: () => (network?.host === undefined ? null : { ...network.host.seen(), portsLost: lost }),
    keptAddresses: () => kept.all,
    ...dialling(init, kept, () => network),
    async stop() {
      for (const close of closers) close();
      await lettingIn.close();
      merging.stop();
      collector.stop();
      scarce.stop();
      await search.stop();
      await engine.stop();
      await stopNetwork();
      // Whoever ends this session to begin another one has to get there, also with a full disk.
      if (engine.standing().status !== 'left')
        await init.remember(membership.records()).catch((error: unknown) => unwritten(init, error));
    },
  };
}

/** @throws ApiError where nobody could be let in. */
function hostAtDoor({ options }: SessionInit, engine: Engine, host: RunningHost | undefined): RunningHost {
  const { quarantine } = engine.condition();
  const { status } = engine.standing();
  if (host === undefined || (status !== 'up' && status !== 'joining'))
    throw new ApiError('NO_TEAM', 'This device lets nobody in any more: it is on its way out of its team.');
  if (quarantine !== undefined) throw new ApiError('QUARANTINED', quarantine);
  if (!options.mdns)
    throw new ApiError(
      'MDNS_OFF',
      'Nobody nearby can find this device: it was started with --no-mdns. Use an invitation link.',
    );
  return host;
}

interface NetworkInit {
  readonly invites: Invites;
  readonly kept: KeptAddresses;
  readonly listen: readonly string[];
}

async function joinNetwork(
  { parts, identity, charter, options, store, log }: SessionInit,
  membership: Membership,
  { invites, kept, listen }: NetworkInit,
): Promise<RunningHost> {
  const listenAt = (addresses: readonly string[]): Promise<RunningHost> =>
    parts.startHost({
      identity,
      log,
      team: charter.team,
      listen: addresses,
      peers: [...new Set([...options.peers, ...kept.all])],
      mdns: options.mdns,
      dht: options.dht,
      gate: membership.gate,
      bootNonce: store.identity.bootNonce,
      join: {
        async redeem(inviteId, provesSecret, joiner, request) {
          // The other copy of this folder holds the same invites: each is for one device.
          if (membership.engine.condition().quarantine !== undefined) return { ok: false, reason: 'quarantined' };
          const asks = membership.mayAdmit(joiner);
          if (asks === 'never' || !(await invites.redeem(inviteId, provesSecret, joiner, asks === 'again')))
            return { ok: false, reason: 'refused' };
          log('info', 'A device was let in by an invite.', { joiner });
          return { ok: true, answer: membership.admit(joiner, request) };
        },
      },
    });
  // Something else may take a port in the moment after it was found free.
  return listenAt(listen).catch(() => listenAt(options.listen));
}

function neighbours(engine: Engine, { signer }: Identity): readonly string[] {
  const alive = engine
    .members()
    .filter(
      ({ record, liveness }) => record.member !== signer.member && record.status === 'up' && liveness === 'alive',
    );
  return alive
    .flatMap(({ record: { member, addresses }, address: reached }) => {
      const bare = addresses.map(withoutPeer);
      const address = bare.find((one) => reached !== undefined && one === withoutPeer(reached)) ?? bare[0];
      return address === undefined ? [] : `${address}/p2p/${member}`;
    })
    .slice(0, INVITE_NEIGHBOURS_MAX);
}

function withoutPeer(address: string): string {
  return address.replace(/\/p2p\/[^/]*$/, '');
}

/** Those that a member told last. */
function addressesOf({ signer }: Identity, records: readonly MemberRecord[]): readonly string[] {
  return records.find(({ member }) => member === signer.member)?.addresses ?? [];
}

/** Addresses with these outcomes can never lead to a member, and are not tried again. */
const HOPELESS: readonly DialOutcome[] = ['turned-away', 'other-peer', 'not-ringleaf', 'self', 'no-address'];

/** Addresses that a person gives while the member runs. */
function dialling(
  { log, options }: SessionInit,
  kept: KeptAddresses,
  running: () => LateNetwork | undefined,
): Pick<TeamSession, 'dial' | 'forgetAddress'> {
  let underWay = 0;
  const drop = (address: string): void => {
    if (!options.peers.includes(address)) running()?.host?.forget(address);
  };
  return {
    async dial(address) {
      await running()?.online;
      const host = running()?.host;
      if (host === undefined) throw noTeam();
      if (underWay >= DIALS_MAX)
        throw new ApiError('OVERLOADED', 'Other addresses are being tried; try this one in a moment.');
      underWay += 1;
      try {
        const { outcome, member = null } = await host.reach(address);
        const isHopeless = HOPELESS.includes(outcome);
        if (isHopeless) drop(address);
        const isKept = await keepOrForget(kept, address, !isHopeless, drop).catch((error: unknown) => {
          log('warn', 'An address could not be kept.', { err: error });
          return false;
        });
        return { outcome, member, kept: isKept };
      } finally {
        underWay -= 1;
      }
    },
    async forgetAddress(address) {
      running()?.host?.forget(address);
      await kept.forget(address).catch((error: unknown) => {
        if (error instanceof StoreReadOnlyError)
          throw new ApiError('STORE_READ_ONLY', 'The disk refuses: at the next start the address is dialled again.');
        throw error;
      });
    },
  };
}

async function keepOrForget(
  kept: KeptAddresses,
  address: string,
  isWanted: boolean,
  drop: (address: string) => void,
): Promise<boolean> {
  if (!isWanted) {
    await kept.forget(address);
    return false;
  }
  const oldest = await kept.keep(address);
  if (oldest !== undefined) drop(oldest);
  return true;
}

/** A machine that has lost its network is still best looked for where it was. */
function watchAddresses(addresses: () => readonly string[], moved: (addresses: readonly string[]) => void): () => void {
  let isLocalTeam: boolean | undefined;
  const timer = setInterval(() => {
    const now = addresses();
    if (now.length === 0) return;
    isLocalTeam ??= now.every(isLoopback);
    if (isLocalTeam || !now.every(isLoopback)) moved(now);
  }, ADDRESS_POLL_MS);
  timer.unref();
  return () => clearInterval(timer);
}

function isLoopback(address: string): boolean {
  return address.startsWith('/ip4/127.') || address.startsWith('/ip6/::1/');
}

/** A while after a change, and nothing when nothing changed. */
function keepRecords(init: SessionInit, { engine, records }: Membership): () => void {
  let kept = '';
  let timer: NodeJS.Timeout | undefined;
  const keep = (): void => {
    timer = undefined;
    const now = records()
      .map(({ member, incarnation, status }) => `${member} ${incarnation} ${status}`)
      .join();
    if (now === kept || engine.standing().status === 'left') return;
    kept = now;
    init.remember(records()).catch((error: unknown) => {
      // Whatever changes next, it is written then.
      kept = '';
      unwritten(init, error);
    });
  };
  const schedule = (): void => void (timer ??= setTimeout(keep, REMEMBER_MS).unref());
  schedule();
  const stopNotices = engine.onNotice(({ kind }) => kind === 'members' && schedule());
  return () => {
    clearTimeout(timer);
    stopNotices();
  };
}

function unwritten({ log }: SessionInit, error: unknown): void {
  log('warn', 'The charter file could not be written.', { err: error });
}
