/** Starts what makes this device a member: the engine, the level's markers, invites and pairing. */
import { isActive, type MemberRecord } from '../../p2p/index.ts';
import type { StartOptions } from '../base/device/options.ts';
import { SavedAddresses } from '../base/device/saved-addresses.ts';
import type { Membership, MembershipInit, Parts } from '../base/engine/engine.ts';
import type { Scope } from '../base/runtime/scope.ts';
import { repeat, WorkQueue } from '../base/runtime/work-queue.ts';
import type { Access, NewInvite } from '../contract/index.ts';
import { KeptWrites } from './access/kept-writes.ts';
import { issueInvite, joinHandler, startPairing } from './admission.ts';
import { TeamHealth } from './health/team-health.ts';
import { Invites } from './invites.ts';
import { TeamLevel } from './level.ts';
import { TeamNetwork } from './network.ts';
import type { PairingHost } from './pairing-host.ts';
import { RelaySetting } from './relay-setting.ts';
import { DeviceReports } from './reports/device-reports.ts';
import { JoinReports } from './reports/join-reports.ts';
import { reportEncryption } from './reports/report-encryption.ts';

export interface TeamInit extends MembershipInit {
  readonly parts: Parts;
  readonly options: StartOptions;
  /** Saves changed member records and the access log outside the store. */
  readonly remember: (records: readonly MemberRecord[], statements: Uint8Array) => Promise<void>;
}

export interface OpenTeam {
  readonly membership: Membership;
  readonly network: TeamNetwork;
  readonly relay: RelaySetting;
  readonly level: TeamLevel;
  readonly reports: DeviceReports;
  readonly health: TeamHealth;
  readonly joins: JoinReports;
  readonly invites: Invites;
  readonly pairingHost: PairingHost;
  readonly kept: KeptWrites;
  /** @param access `undefined` while access is off. */
  invite(expiresInMs: number, access: Access | undefined): Promise<NewInvite>;
}

/** The first roll call waits until the peers have connected. */
const ROLL_CALLS = { firstMs: 60_000, restMs: 3_600_000, failure: 'The roll call failed.' };
const REMEMBER_MS = 2_000;
const NOT_REMEMBERED = 'The charter file could not be written.';

/** Resolves when the engine is ready. The caller starts the network. */
export async function openTeam(scope: Scope, init: TeamInit): Promise<OpenTeam> {
  const { parts, options, identity, store } = init;
  const { team } = init.credentials;
  const self = identity.signer.member;
  const membership = await parts.openMembership(init);
  const { engine } = membership;
  // On shutdown the engine signs off and stops first, then the network, and then the records are saved.
  rememberRecords(scope, membership, init.remember);
  const networkScope = scope.child();
  scope.onStop(() => engine.stop());
  scope.onStop(async () => void (await engine.execute({ kind: 'sign-off' })));
  repeat(scope, ROLL_CALLS, () => engine.execute({ kind: 'roll-call' }));

  const level = new TeamLevel(scope, { engine, team: team.id, self });
  if (isActive(engine.standing().status)) void level.announce();
  const reports = new DeviceReports(membership, self);
  reportEncryption(scope, reports, () => parts.probeEncryption(options.dataDir, scope.signal));
  const invites = new Invites(store, scope.clock, scope.log);
  const relay = await RelaySetting.open({
    options,
    files: scope.files,
    self,
    host: () => network.host,
    log: scope.log,
  });
  const network: TeamNetwork = new TeamNetwork(networkScope, {
    parts,
    options,
    identity,
    team,
    membership,
    relay,
    saved: await SavedAddresses.open(store, scope.log),
    bootNonce: store.identity.bootNonce,
    join: joinHandler(membership, invites, level, scope.log),
  });
  const admission = { parts, engine, team, self, invites, relay, network, mdns: options.mdns };
  return {
    membership,
    network,
    relay,
    level,
    reports,
    health: new TeamHealth(scope, { self, store, network, reports }),
    joins: new JoinReports(scope, { self, engine: membership.engine, reports }),
    invites,
    pairingHost: startPairing(scope, admission),
    kept: new KeptWrites(scope, { engine, store, team, self }),
    invite: (expiresInMs, access) => issueInvite(admission, expiresInMs, access),
  };
}

/** Saves the member records and the access log shortly after they change, and on shutdown. */
function rememberRecords(
  scope: Scope,
  { engine, records, statements }: Membership,
  remember: TeamInit['remember'],
): void {
  const save = async (): Promise<void> => {
    if (engine.standing().status !== 'left') await remember(records(), statements());
  };
  scope.onStop(() => save().catch((error: unknown) => scope.log('warn', NOT_REMEMBERED, { err: error })));
  let saved = '';
  const queue = new WorkQueue(scope, {
    delayMs: REMEMBER_MS,
    failure: NOT_REMEMBERED,
    async run() {
      const now = records()
        .map(({ member, incarnation, status }) => `${member} ${incarnation} ${status}`)
        .concat(String(statements().length))
        .join();
      if (now !== saved) await save();
      saved = now;
      return 'done';
    },
  });
  queue.add();
  scope.onStop(engine.onNotice(({ kind }) => kind === 'members' && queue.add()));
}
