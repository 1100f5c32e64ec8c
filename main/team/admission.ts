/** Admits devices to the team: writes invites, answers the devices that present one, and accepts pairing. */
import { addressesToAdvertise, LEVEL, type MemberId, type Team } from '../../p2p/index.ts';
import { adapterCache } from '../../p2p/libp2p/adapters.ts';
import type { Engine, JoinHandler, Membership, Parts } from '../base/engine/engine.ts';
import { toIso } from '../base/engine/outcomes.ts';
import { withoutPeer } from '../base/formats/multiaddr.ts';
import type { Log, Scope } from '../base/runtime/scope.ts';
import { ApiError } from '../contract/api-error.ts';
import type { Access, NewInvite } from '../contract/index.ts';
import { t } from '../shared/messages/errors.ts';
import type { Invites } from './invites.ts';
import type { TeamLevel } from './level.ts';
import type { TeamNetwork } from './network.ts';
import { PairingHost } from './pairing-host.ts';
import { relaysForInvite } from './relay-addresses.ts';
import type { RelaySetting } from './relay-setting.ts';

export interface AdmissionInit {
  readonly parts: Pick<Parts, 'encodeInvite'>;
  readonly engine: Engine;
  readonly team: Team;
  readonly self: MemberId;
  readonly invites: Invites;
  readonly relay: RelaySetting;
  readonly network: TeamNetwork;
  readonly mdns: boolean;
}

/** More addresses would only make the invite longer. */
const INVITE_ADDRESSES_MAX = 8;
/** An invite lists one address for each of these other members, which can locate the inviter if it has moved. */
const INVITE_NEIGHBOURS_MAX = 2;
/** Lifetime of an invite issued by pairing, which is used immediately. */
const PAIRING_INVITE_MS = 2 * 60_000;

/** @param access `undefined` while access is off. */
export async function issueInvite(
  { parts, engine, team, self, invites, relay, network }: AdmissionInit,
  expiresInMs: number,
  access: Access | undefined,
  madeFor?: MemberId,
): Promise<NewInvite> {
  await network.online;
  const issued = await invites.issue(expiresInMs, madeFor, access);
  // An invite keeps its addresses, so they must be current.
  adapterCache.refresh();
  const listening = network.addresses();
  const addresses = [
    ...[...relay.announced(listening), ...addressesToAdvertise(listening)].slice(0, INVITE_ADDRESSES_MAX),
    ...neighbours(engine, self),
    ...relaysForInvite(engine, self),
  ];
  // An older device that pairs must get as far as joining, so that this side can show why it was refused.
  const needed = madeFor === undefined ? LEVEL : 0;
  const text = parts.encodeInvite({
    ...issued,
    teamId: team.id,
    teamName: team.name,
    inviter: self,
    addresses,
    level: needed,
    ...(needed > 0 && access && { access }),
  });
  return { invite: text, inviteId: issued.inviteId, expiresAt: toIso(issued.expiresAt), access: access ?? 'admin' };
}

export function joinHandler(membership: Membership, invites: Invites, level: TeamLevel, log: Log): JoinHandler {
  return {
    async isOpen(inviteId, provesSecret, joiner) {
      const asks = membership.mayAdmit(joiner);
      return asks !== 'never' && invites.isOpen(inviteId, provesSecret, joiner, asks === 'again');
    },
    async redeem(inviteId, provesSecret, joiner, request) {
      // A clone of this data folder holds the same invites, and each may admit only one device.
      if (membership.engine.condition().quarantine !== undefined) return undefined;
      const asks = membership.mayAdmit(joiner);
      // Releases of level 0 send an empty request.
      const understood = request[0] ?? 0;
      const isRecent = (): boolean => {
        if (level.admits(joiner, understood)) return true;
        log('warn', 'A device was not let in: its release is too old for this team.', { joiner });
        return false;
      };
      if (asks === 'never' || !(await invites.redeem(inviteId, provesSecret, joiner, asks === 'again', isRecent)))
        return undefined;
      const access = await invites.readInviteAccess(inviteId);
      const admitted = access && (await membership.engine.execute({ kind: 'admit', member: joiner, access }));
      if (admitted?.kind !== 'granted') return undefined;
      // A reader cannot write its own marker.
      await level.mark(joiner);
      log('info', 'A device was let in by an invite.', { joiner });
      return membership.admit(joiner);
    },
  };
}

/** Pairing closes when this device stops being an administrator. */
export function startPairing(scope: Scope, init: AdmissionInit): PairingHost {
  const { engine, team, self, network } = init;
  const pairingHost = new PairingHost(scope, {
    async host() {
      await network.online;
      const { host } = network;
      const { quarantine } = engine.condition();
      const { status } = engine.standing();
      if (host === undefined || (status !== 'up' && status !== 'joining'))
        throw new ApiError('NO_TEAM', t.phrase('pairingWhileLeaving'));
      if (quarantine !== undefined) throw new ApiError('QUARANTINED', t.phrase('quarantined', { reason: quarantine }));
      if (!init.mdns) throw new ApiError('MDNS_OFF', t.phrase('pairingWithoutMdns'));
      return host;
    },
    offer: () => ({ team: team.name, person: engine.personOf(self) ?? '' }),
    inviteFor: async (joiner, access) => (await issueInvite(init, PAIRING_INVITE_MS, access, joiner)).invite,
  });
  scope.onStop(
    engine.onNotice(({ kind }) => {
      if (kind === 'members' && engine.standing().access !== 'admin')
        pairingHost
          .close()
          .catch((error: unknown) => scope.log('warn', 'Pairing could not be closed.', { err: error }));
    }),
  );
  return pairingHost;
}

function neighbours(engine: Engine, self: MemberId): readonly string[] {
  return engine
    .members()
    .filter(({ record, liveness }) => record.member !== self && record.status === 'up' && liveness === 'alive')
    .flatMap(({ record: { member, addresses }, address: reached }) => {
      const bare = addresses.map(withoutPeer);
      const address = bare.find((one) => reached !== undefined && one === withoutPeer(reached)) ?? bare[0];
      return address === undefined ? [] : `${address}/p2p/${member}`;
    })
    .slice(0, INVITE_NEIGHBOURS_MAX);
}
