/** Starts and stops everything that a member runs while it is in a team: the engine, the network and the features. */
import { addressesToAdvertise, isActive, StoreReadOnlyError } from '../../../p2p/index.ts';
import type { MemberId, MemberRecord, Store, TraceEvent, WritesOfActor } from '../../../p2p/index.ts';
import { KeptWrites } from '../../team/access/kept-writes.ts';
import { isReader, whenWritable } from '../../base/engine/access.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import { ApiError } from '../../contract/api-error.ts';
import { noTeam } from '../../base/engine/call.ts';
import type { TeamServices } from '../../team/calls.ts';
import type { Access, NewInvite, TableSchema } from '../../contract/index.ts';
import type { DialOutcome, NetworkFacts } from '../../contract/doctor-facts.ts';
import { keepJoined, readLocalSchema } from '../../data/columns/schemas.ts';
import { Counts } from '../../data/counts/counts.ts';
import { FileTexts } from '../../exchange/file-text/file-texts.ts';
import { Collector } from '../../data/files/collector.ts';
import { roomForFiles } from '../../data/files/disk-room.ts';
import { Files } from '../../data/files/files.ts';
import { keepingFiles } from '../../data/files/keeping-files.ts';
import { IdUpdater } from '../../data/ids/updater.ts';
import { Imports } from '../../exchange/imports/imports.ts';
import { Jobs } from '../../data/bulk/jobs.ts';
import { Mirrors } from '../../exchange/mirror/mirrors.ts';
import { sharedFollowing } from '../../base/engine/shared-following.ts';
import type { MovePorts } from '../../data/moves/move-log.ts';
import { movePortsOf } from '../../data/moves/reads.ts';
import { LocalFiles } from '../../data/files/local/local-files.ts';
import { Parts as FileParts } from '../../data/files/parts.ts';
import { UnreplicatedFiles } from '../../data/files/unreplicated-files.ts';
import { Links } from '../../data/links/links.ts';
import type { Reminders } from '../../data/reminders/reminders.ts';
import { startReminders } from '../../data/reminders/start.ts';
import { openSearch, type Search } from '../../data/search/search.ts';
import type {
  TeamCredentials,
  Engine,
  Identity,
  Membership,
  Parts,
  Profile,
  RunningHost,
} from '../../base/engine/engine.ts';
import type { Log, Scope } from '../../base/runtime/scope.ts';
import { Emptyings } from '../../data/trash/emptyings.ts';
import { ReceivedMarkers } from '../../data/trash/received-markers.ts';
import { Invites } from '../../team/invites.ts';
import { TeamLevel } from '../../team/level.ts';
import { isAnnounced, relaysForInvite } from '../../team/relay-addresses.ts';
import { RelaySetting } from '../../team/relay-setting.ts';
import { SavedAddresses } from '../../base/device/saved-addresses.ts';
import { AutoMerge } from '../../data/records/auto-merge.ts';
import { LateNetwork } from './late-network.ts';
import { PairingHost } from '../../team/pairing-host.ts';
import { type ListenPlan, assertCanListen, planListening } from '../../base/device/listen-ports.ts';
import type { StartOptions } from '../../base/device/options.ts';
import { t } from '../../shared/messages/errors.ts';

export interface TeamSession extends TeamServices {
  readonly credentials: TeamCredentials;
  readonly engine: Engine;
  /** Resolves when the network has started. Rejects if an address cannot be bound. */
  readonly online: Promise<void>;
  addresses(): readonly string[];
  readonly search: Pick<Search, 'find'>;
  readonly links: Links;
  readonly local: LocalFiles;
  readonly merging: Pick<AutoMerge, 'merge'>;
  readonly moves: MovePorts;
  readonly jobs: Jobs;
  readonly imports: Imports;
  readonly mirrors: Mirrors;
  readonly counts: Counts;
  readonly reminders: Reminders;
  readonly emptyings: Emptyings;
  readonly files: Files;
  readonly collector: Pick<Collector, 'free'>;
  readonly level: TeamLevel;
  readonly kept: KeptWrites;
  localSchema(bucket: string): Promise<TableSchema>;
  /** @param access `undefined` while access is off. */
  invite(expiresInMs: number, access: Access | undefined): Promise<NewInvite>;
  /** `null` before the network has started, and after this device was removed. */
  network(): NetworkFacts | null;
  stop(): Promise<void>;
}

export interface SessionInit {
  readonly parts: Parts;
  readonly credentials: TeamCredentials;
  readonly identity: Identity;
  readonly profile: Profile;
  readonly version: string;
  readonly store: Store;
  readonly options: StartOptions;
  readonly log: Log;
  readonly trace: (event: TraceEvent) => void;
  /** Called if the store predates tombstones that the team has collected, and must be archived. */
  readonly setAside: (writes: readonly WritesOfActor[]) => void;
  /** Saves changed member records and the access log outside the store. */
  readonly remember: (records: readonly MemberRecord[], statements: Uint8Array) => Promise<void>;
}

/** More addresses would only make the invite longer. */
const INVITE_ADDRESSES_MAX = 8;
/** An invite lists one address for each of these other members, which can locate the inviter if it has moved. */
const INVITE_NEIGHBOURS_MAX = 2;
/** Lifetime of an invite issued by pairing, which is used immediately. */
const PAIRING_INVITE_MS = 2 * 60_000;
/** How often local addresses are polled, so that peers find a laptop again after it changes networks. */
const ADDRESS_POLL_MS = 3_000;
const REMEMBER_MS = 2_000;
/** Concurrent dials requested by the user. */
const DIALS_MAX = 4;

/** Resolves when the engine is ready. The network starts in the background. */
export function startSession(parent: Scope, init: SessionInit): Promise<TeamSession> {
  return parent.child().start((scope) => startParts(scope, init));
}

async function startParts(scope: Scope, init: SessionInit): Promise<TeamSession> {
  const { parts, credentials, identity, store } = init;
  const invites = new Invites(store, () => scope.clock.wallMs());
  const kept = await SavedAddresses.open(store);
  const membership = await parts.openMembership({
    credentials,
    identity,
    store,
    profile: init.profile,
    version: init.version,
    trace: init.trace,
    setAside: init.setAside,
  });
  const { engine } = membership;
  scope.onStop(async () => {
    // A full disk must not prevent the caller from starting the next session.
    if (engine.standing().status !== 'left')
      await init
        .remember(membership.records(), membership.statements())
        .catch((error: unknown) => unwritten(init, error));
  });
  let network: LateNetwork | undefined;
  const stopNetwork = async (): Promise<void> => {
    const running = network;
    network = undefined;
    await running?.stop();
  };
  scope.onStop(stopNetwork);
  scope.onStop(() => engine.stop());
  const level = new TeamLevel({ engine, team: credentials.team.id, self: identity.signer.member });
  scope.onStop(() => level.stop());
  if (isActive(engine.standing().status)) void level.announce();
  const received = await ReceivedMarkers.open(engine, store);
  const relay = await RelaySetting.open({ ...init, self: identity.signer.member, host: () => network?.host });
  let lost: ListenPlan['lost'] = [];
  const start = async (): Promise<RunningHost> => {
    await assertCanListen(init.options.listen);
    const plan = await planListening(init.options.listen, [
      ...relay.fixedAddresses,
      ...addressesOf(identity, membership.records()),
    ]);
    ({ lost } = plan);
    if (lost.length > 0)
      init.log('warn', 'Something else listens on the port of this device: it takes another one.', { lost });
    return joinNetwork(init, membership, { invites, level, kept, listen: plan.listen });
  };
  scope.onStop(
    watchAddresses(
      () => network?.host?.addresses() ?? [],
      (addresses) => membership.moved(relay.recorded(addresses)),
    ),
  );
  scope.onStop(keepRecords(init, membership));
  scope.onStop(engine.onNotice(({ kind }) => kind === 'members' && leaveNetworkIfRemoved()));
  const began = (host: RunningHost): void => {
    host.setRelay(relay.isOn);
    membership.attach(host.transport, relay.recorded(host.addresses()));
  };
  // Peers reject a removed member, so it needs no network.
  if (engine.standing().status !== 'removed') network = new LateNetwork(start, began);
  const leaveNetworkIfRemoved = (): void => {
    if (network === undefined || engine.standing().status !== 'removed') return;
    init.log('warn', 'This device was removed from its team.', { by: engine.standing().removal?.by });
    stopNetwork().catch((error: unknown) => init.log('error', 'The network did not stop.', { err: error }));
  };
  const { dataDir } = init.options;
  const roomBytes = (): Promise<number> => roomForFiles(dataDir);
  const newFollower = sharedFollowing(membership.ownership);
  const local = await LocalFiles.open({
    engine,
    ownership: newFollower(),
    store,
    dataDir,
    team: credentials.team,
    self: identity.signer.member,
    roomBytes,
    log: init.log,
  });
  scope.onStop(() => local.stop());
  scope.onStop(local.onChange(() => scope.emit({ type: 'local' })));

  scope.onStop(keepJoined(local.engine, init.log));
  const unreplicated = await UnreplicatedFiles.open({ store, parts: new FileParts(engine), log: init.log });
  scope.onStop(() => unreplicated.stop());

  const files = new Files({ engine, roomBytes, local: local.copies, unreplicated, level });
  const search = openSearch({
    dataDir,
    store,
    team: credentials.team.id,
    partitions: credentials.team.partitions,
    engine,
    documents: new FileTexts({ engine, files, self: identity.signer.member, log: init.log }),
    log: init.log,
  });
  scope.onStop(() => search.stop());

  const portsOf = (one: Engine) => ({ ...movePortsOf(keepingFiles(one, files)), self: identity.signer.member });
  const moves = portsOf(engine);
  const merging = new AutoMerge({
    engine,
    moves,
    isPaused: () => isReader(engine),
    self: identity.signer.member,
    log: init.log,
  });
  scope.onStop(() => merging.stop());

  const links = new Links({ engine, search });
  const jobs = new Jobs({ engine, portsOf, store, links, log: init.log });
  // Jobs close first, because mirrors wait for theirs.
  scope.signal.addEventListener('abort', () => jobs.close());
  scope.onStop(jobs.onChange((job) => scope.emit({ type: 'job', job })));
  const writable = whenWritable(engine);
  if (!isReader(engine)) await jobs.resume();
  else
    writable
      .then(() => jobs.resume())
      .catch((error: unknown) => init.log('warn', 'Interrupted jobs could not be resumed.', { err: error }));
  const importTeam = { id: credentials.team.id, engine: local.engine, files, log: init.log };
  const imports = await Imports.open(importTeam, dataDir, Promise.allSettled([network?.online, writable]));
  scope.onStop(() => imports.close(engine.standing().status === 'left'));

  const mirrors = new Mirrors({
    engine,
    ownership: newFollower(),
    portsOf,
    files,
    jobs,
    merge: (name) => merging.merge(name),
    store,
    team: credentials.team.id,
    dataDir,
    log: init.log,
  });
  scope.onStop(() => mirrors.stop());
  scope.onStop(mirrors.onChange(() => scope.emit({ type: 'mirrors' })));

  const collector = new Collector({
    engine,
    parts: files.parts,
    self: identity.signer.member,
    log: init.log,
    wallMs: Date.now,
    earliestMs: () => engine.earliestMs(),
  });
  scope.onStop(() => collector.stop());

  const counts = new Counts({
    engine,
    store,
    self: identity.signer.member,
    requireLevel: () => level.require('counts'),
    log: init.log,
  });
  scope.onStop(() => counts.stop());

  const ids = new IdUpdater({
    engine,
    isPaused: () => isReader(engine),
    self: identity.signer.member,
    after(ms, run) {
      const timer = setTimeout(run, ms).unref();
      return () => clearTimeout(timer);
    },
    failed: (error) => init.log('debug', 'A permanent id could not be updated.', { err: error }),
  });
  scope.onStop(() => ids.stop());

  const reminders = startReminders({
    engine,
    ownership: membership.ownership,
    store,
    search,
    moves,
    self: identity.signer.member,
    log: init.log,
  });
  scope.onStop(() => reminders.stop());
  scope.onStop(reminders.onChange(() => scope.emit({ type: 'due' })));

  const emptyings = new Emptyings({
    engine,
    store,
    received,
    self: identity.signer.member,
    free: (ids) => collector.free(ids),
    log: init.log,
  });
  scope.onStop(() => emptyings.stop());
  scope.onStop(emptyings.onChange(() => scope.emit({ type: 'trash' })));

  const invite = async (expiresInMs: number, access: Access | undefined, madeFor?: MemberId): Promise<NewInvite> => {
    await network?.online;
    const issued = await invites.issue(expiresInMs, madeFor, access);
    const listening = network?.host?.addresses() ?? [];
    const addresses = [
      ...[...relay.announced(listening), ...addressesToAdvertise(listening)].slice(0, INVITE_ADDRESSES_MAX),
      ...neighbours(engine, identity),
      ...relaysForInvite(engine, identity.signer.member),
    ];
    const { team } = credentials;
    // An older device that pairs must get as far as joining, so that this side can show why it was refused.
    const needed = madeFor === undefined ? level.current() : 0;
    const text = parts.encodeInvite({
      ...issued,
      teamId: team.id,
      teamName: team.name,
      inviter: identity.signer.member,
      addresses,
      level: needed,
      ...(needed > 0 && access && { access }),
    });
    return { invite: text, inviteId: issued.inviteId, expiresAt: toIso(issued.expiresAt), access: access ?? 'admin' };
  };
  const pairingHost = new PairingHost({
    host: async () => {
      await network?.online;
      return hostForPairing(init, engine, network?.host);
    },
    offer: () => ({ team: credentials.team.name, person: engine.personOf(identity.signer.member) ?? '' }),
    inviteFor: async (joiner, access) => (await invite(PAIRING_INVITE_MS, access, joiner)).invite,
    log: init.log,
    onChange: () => scope.emit({ type: 'door' }),
  });
  scope.onStop(async () => void (await pairingHost.close()));
  scope.onStop(
    engine.onNotice(({ kind }) => {
      if (kind === 'members' && engine.standing().access !== 'admin')
        pairingHost.close().catch((error: unknown) => init.log('warn', 'Pairing could not be closed.', { err: error }));
    }),
  );
  const keptWrites = new KeptWrites({ store, team: credentials.team, self: identity.signer.member, log: init.log });
  scope.onStop(() => keptWrites.stop());
  scope.onStop(keptWrites.onChange(() => scope.emit({ type: 'members' })));

  return {
    credentials,
    engine: local.engine,
    local,
    invite,
    pairingHost,
    invites,
    search,
    links,
    merging,
    moves,
    jobs,
    imports,
    mirrors,
    collector,
    emptyings,
    counts,
    reminders,
    files,
    level,
    kept: keptWrites,
    localSchema: (bucket) => readLocalSchema(engine, store, bucket),
    online: network?.online ?? Promise.resolve(),
    addresses: () => network?.host?.addresses() ?? [],
    network: () => (network?.host === undefined ? null : networkFacts(network.host, relay, lost)),
    relay,
    routes: () => network?.host?.routes() ?? new Map(),
    keptAddresses: () => kept.all,
    ...dialling(init, kept, () => network),
    stop: () => scope.stop(),
  };
}

function networkFacts(host: RunningHost, relay: RelaySetting, portsLost: readonly number[]): NetworkFacts {
  const { relays, ...seen } = host.seen();
  const routes = [...host.routes()].flatMap(([member, via]) => (via === null ? [] : { member, via }));
  return { ...seen, portsLost, relaying: { own: relay.info(), relays, routes } };
}

/** @throws ApiError if this member cannot accept pairing. */
function hostForPairing({ options }: SessionInit, engine: Engine, host: RunningHost | undefined): RunningHost {
  const { quarantine } = engine.condition();
  const { status } = engine.standing();
  if (host === undefined || (status !== 'up' && status !== 'joining'))
    throw new ApiError('NO_TEAM', t.phrase('pairingWhileLeaving'));
  if (quarantine !== undefined) throw new ApiError('QUARANTINED', t.phrase('quarantined', { reason: quarantine }));
  if (!options.mdns) throw new ApiError('MDNS_OFF', t.phrase('pairingWithoutMdns'));
  return host;
}

interface NetworkInit {
  readonly invites: Invites;
  readonly level: TeamLevel;
  readonly kept: SavedAddresses;
  readonly listen: readonly string[];
}

async function joinNetwork(
  { parts, identity, credentials, options, store, log }: SessionInit,
  membership: Membership,
  { invites, level, kept, listen }: NetworkInit,
): Promise<RunningHost> {
  const listenAt = (addresses: readonly string[]): Promise<RunningHost> =>
    parts.startHost({
      identity,
      log,
      team: credentials.team,
      listen: addresses,
      peers: [...new Set([...options.peers, ...kept.all])],
      mdns: options.mdns,
      dht: options.dht,
      gate: membership.gate,
      bootNonce: store.identity.bootNonce,
      join: {
        async isOpen(inviteId, provesSecret, joiner) {
          const asks = membership.mayAdmit(joiner);
          return asks !== 'never' && invites.isOpen(inviteId, provesSecret, joiner, asks === 'again');
        },
        async redeem(inviteId, provesSecret, joiner, request) {
          // A clone of this data folder holds the same invites, and each may admit only one device.
          if (membership.engine.condition().quarantine !== undefined) return { ok: false, reason: 'quarantined' };
          const asks = membership.mayAdmit(joiner);
          // Releases of level 0 send an empty request.
          const understood = request[0] ?? 0;
          const isRecent = (): boolean => {
            if (level.admits(joiner, understood)) return true;
            log('warn', 'A device was not let in: its release is too old for this team.', { joiner });
            return false;
          };
          if (asks === 'never' || !(await invites.redeem(inviteId, provesSecret, joiner, asks === 'again', isRecent)))
            return { ok: false, reason: 'refused' };
          const access = await invites.accessOf(inviteId);
          const admitted = access && (await membership.engine.execute({ kind: 'admit', member: joiner, access }));
          if (admitted?.kind !== 'granted') return { ok: false, reason: 'refused' };
          await level.announceFor(joiner, understood);
          log('info', 'A device was let in by an invite.', { joiner });
          return { ok: true, answer: membership.admit(joiner, request) };
        },
      },
    });
  // Another process may take the port between the check and the bind.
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

/** The listening addresses in this member's latest record. */
function addressesOf({ signer }: Identity, records: readonly MemberRecord[]): readonly string[] {
  const addresses = records.find(({ member }) => member === signer.member)?.addresses ?? [];
  return addresses.filter((address) => !isAnnounced(address));
}

/** Addresses with these outcomes can never lead to a member, and are not tried again. */
const HOPELESS: readonly DialOutcome[] = ['turned-away', 'other-peer', 'not-ringleaf', 'self', 'no-address'];

/** Dials and forgets addresses that the user enters. */
function dialling(
  { log, options }: SessionInit,
  kept: SavedAddresses,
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
      if (underWay >= DIALS_MAX) throw new ApiError('OVERLOADED', t.phrase('tooManyDials'));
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
        if (error instanceof StoreReadOnlyError) throw new ApiError('STORE_READ_ONLY', t.phrase('addressNotForgotten'));
        throw error;
      });
    },
  };
}

async function keepOrForget(
  kept: SavedAddresses,
  address: string,
  isWanted: boolean,
  drop: (address: string) => void,
): Promise<boolean> {
  if (!isWanted) {
    await kept.forget(address);
    return false;
  }
  const oldest = await kept.add(address);
  if (oldest !== undefined) drop(oldest);
  return true;
}

/**
 * Announces address changes. If only loopback remains, the last addresses are kept, since the machine may return there.
 */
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

/** Saves the member records and the access log shortly after they change. */
function keepRecords(init: SessionInit, { engine, records, statements }: Membership): () => void {
  let kept = '';
  let timer: NodeJS.Timeout | undefined;
  const keep = (): void => {
    timer = undefined;
    const log = statements();
    const now = records()
      .map(({ member, incarnation, status }) => `${member} ${incarnation} ${status}`)
      .concat(String(log.length))
      .join();
    if (now === kept || engine.standing().status === 'left') return;
    kept = now;
    init.remember(records(), log).catch((error: unknown) => {
      // Retry at the next change.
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
