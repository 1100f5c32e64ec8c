/** Reads from member records which members relay, and where the internet may reach them. */
import { BlockList, isIP } from 'node:net';
import { announcedAddresses, isActive, isRelayMark } from '../../p2p/index.ts';
import type { MemberId } from '../../p2p/index.ts';
import type { Engine } from '../base/engine/engine.ts';
import { familyOf, withoutPeer } from '../base/formats/multiaddr.ts';

/** Further relays are left out of an invite. */
const INVITE_RELAYS_MAX = 2;
const INVITE_REMOTE_ADDRESSES_MAX = 2;

/** Loopback, link-local, private and carrier-grade NAT ranges. */
const LOCAL_RANGES = [
  '10.0.0.0/8',
  '100.64.0.0/10',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '::1/128',
  'fc00::/7',
  'fe80::/10',
];
const LOCAL_NAME = /^[^.]+\.?$|\.(local|lan|internal|home\.arpa)\.?$/;

/** Whether the internet can route to the host of a multiaddr. */
export function isPublicAddress(address: string): boolean {
  const [, kind = '', host = ''] = address.split('/');
  if (kind.startsWith('dns')) return !LOCAL_NAME.test(host);
  if (isIP(host) === 0) return false;
  const local = new BlockList();
  for (const [network = '', bits] of LOCAL_RANGES.map((range) => range.split('/')))
    local.addSubnet(network, Number(bits), familyOf(network));
  return !local.check(host, familyOf(host));
}

/** Whether an address of a member record is one that the member announces but does not listen on. */
export function isAnnounced(address: string): boolean {
  return !address.includes('/p2p/');
}

/** Whether an address of a member record is meant to be dialled from other networks. */
export function isMeantForRemote(address: string): boolean {
  return isAnnounced(address) || isPublicAddress(address);
}

/** The addresses at which a guest asks the other members' relays for a circuit. Live relays come first. */
export function relaysForInvite(engine: Pick<Engine, 'members'>, self: MemberId): readonly string[] {
  return engine
    .members()
    .filter(({ record }) => record.member !== self && isActive(record.status) && record.addresses.some(isRelayMark))
    .toSorted((one, other) => Number(other.liveness === 'alive') - Number(one.liveness === 'alive'))
    .slice(0, INVITE_RELAYS_MAX)
    .flatMap(({ record }) => {
      const dialable = announcedAddresses(record).filter((address) => !isRelayMark(address));
      const remote = dialable.filter(isMeantForRemote).slice(0, INVITE_REMOTE_ADDRESSES_MAX);
      // Many routers do not forward from the inside, so a guest in the relay's own network needs a local address.
      return [...remote, ...dialable.filter((address) => !isMeantForRemote(address)).slice(0, 1)].map(
        (address) => `${withoutPeer(address)}/p2p/${record.member}/p2p-circuit`,
      );
    });
}
