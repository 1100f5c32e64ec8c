/** Explains what members in different networks lack to meet: a relay, its public address, or a way to it. */
import { isLoopback } from '../../base/formats/multiaddr.ts';
import type { DoctorFacts, MemberFact, NetworkFacts, RelayFacts } from '../../contract/status/doctor-facts.ts';
import type { Finding } from '../../contract/status/doctor-report.ts';
import type { Phrase } from '../../contract/phrase.ts';
import { t } from '../../shared/messages/relay.ts';
import { nameList } from '../../shared/phrases.ts';
import { isMeantForRemote, isPublicAddress } from '../../team/relay-addresses.ts';
import { finding, SHOWN_MAX, subjectOf } from './finding.ts';
import { isOutsideSubnets, tunnels } from './subnets.ts';

export interface RelaySituation {
  readonly facts: DoctorFacts;
  readonly network: NetworkFacts;
  readonly others: readonly MemberFact[];
  /** Members that are not alive and have not refused this device. */
  readonly missing: readonly MemberFact[];
  /** No other member is reachable. */
  readonly isIsolated: boolean;
}

/** @param describeDial Describes the last dial of a member. */
export function relayFindings(
  situation: RelaySituation,
  describeDial: (member: MemberFact) => Phrase,
): readonly Finding[] {
  const { relaying } = situation.network;
  if (relaying === undefined) return [];
  return [
    ...ownRelay(situation, relaying),
    ...noRelay(situation, relaying),
    ...unusableRelays(situation, relaying, describeDial),
    ...relayedMembers(situation, relaying),
  ];
}

/** Whether this device relays, or holds a reservation at a relay. */
export function hasRelay({ relaying }: NetworkFacts): boolean {
  return relaying !== undefined && (relaying.own.enabled || relaying.relays.some(isHeld));
}

/** Whether `member` is in another network of a team that has a relay. The relay's findings then explain its absence. */
export function needsRelay({ facts, network }: RelaySituation, member: MemberFact): boolean {
  return (network.relaying?.relays.length ?? 0) > 0 && isOutsideSubnets(member, facts.interfaces);
}

function ownRelay({ facts, network }: RelaySituation, { own }: RelayFacts): readonly Finding[] {
  if (!own.enabled) return [];
  const port = String(own.port ?? '');
  if (network.portsLost.length > 0) {
    return [
      finding('relay-port-changed', 'warning', 'relay', {
        title: t.phrase('portChanged'),
        seen: [t.phrase('portChangedSeen', { ports: nameList(network.portsLost.map(String)), port })],
        todo: [t.phrase('portChangedTodo', { port })],
      }),
    ];
  }
  if ([...own.announced, ...facts.listen].some(isPublicAddress)) return [];
  // A VPN or an inner router can make a private address sufficient.
  const mayServe = own.circuits > 0 || own.announced.length > 0 || tunnels(facts.interfaces).length > 0;
  return [
    finding('relay-no-address', mayServe ? 'note' : 'warning', 'relay', {
      title: t.phrase('ownNoAddress'),
      seen: [t.phrase('noAddressSeen')],
      todo: [t.phrase('ownNoAddressTodo', { port }), t.phrase('localRelayTodo')],
    }),
  ];
}

function noRelay({ facts, missing, isIsolated }: RelaySituation, { own, relays }: RelayFacts): readonly Finding[] {
  if (own.enabled || relays.length > 0) return [];
  // Two homes often use the same subnet, so an isolated device cannot rule out other networks.
  const mayBeElsewhere = (member: MemberFact): boolean =>
    isIsolated ? !member.addresses.every(isLoopback) : isOutsideSubnets(member, facts.interfaces);
  if (!missing.some(mayBeElsewhere)) return [];
  return [
    finding('no-relay', 'note', 'relay', {
      title: t.phrase('noRelay'),
      seen: [t.phrase('noRelaySeen')],
      todo: [t.phrase('noRelayTodo'), t.phrase('vpnTodo')],
    }),
  ];
}

function unusableRelays(
  { others, network, missing, isIsolated }: RelaySituation,
  { relays }: RelayFacts,
  describeDial: (member: MemberFact) => Phrase,
): readonly Finding[] {
  if (missing.length === 0 || relays.some(isHeld)) return [];
  const severity = isIsolated ? 'warning' : 'note';
  const inState = (state: RelayFacts['relays'][number]['reservation']): readonly MemberFact[] =>
    others.filter(({ memberId }) => relays.some((one) => one.member === memberId && one.reservation === state));
  const unreached = inState('unreached').filter(
    ({ memberId }) => !network.refusals.some(({ member }) => member === memberId),
  );
  const hidden = unreached.filter(({ addresses }) => !addresses.some(isMeantForRemote));
  const silent = unreached.filter((member) => !hidden.includes(member));
  const refusing = inState('refused');
  const found: Finding[] = [];
  if (hidden.length > 0) {
    const title = t.phrase('noAddress', subjectOf(hidden));
    const texts = { title, seen: [t.phrase('noAddressSeen')], todo: [t.phrase('noAddressTodo')] };
    found.push(finding('relay-no-address', severity, 'relay', texts));
  }
  if (silent.length > 0) {
    const title = t.phrase('unreachable', subjectOf(silent));
    const todo = [t.phrase('unreachableTodo'), t.phrase('unreachableRouterTodo'), t.phrase('unreachableAddressTodo')];
    const seen = silent.slice(0, SHOWN_MAX).map(describeDial);
    found.push(finding('relay-unreachable', severity, 'relay', { title, seen, todo }));
  }
  if (refusing.length > 0) {
    const title = t.phrase('refusing', subjectOf(refusing));
    found.push(finding('relay-refusing', 'note', 'relay', { title, seen: [], todo: [t.phrase('refusingTodo')] }));
  }
  return found;
}

function relayedMembers({ others }: RelaySituation, { routes }: RelayFacts): readonly Finding[] {
  const nameOf = (member: string): string | undefined => others.find(({ memberId }) => memberId === member)?.name;
  const relayed = routes.flatMap(({ member, via }) => {
    const name = nameOf(member);
    const relay = nameOf(via);
    return name === undefined || relay === undefined ? [] : { name, relay };
  });
  if (relayed.length === 0) return [];
  const seen = relayed.slice(0, SHOWN_MAX).map((route) => t.phrase('relayedSeen', route));
  return [finding('relayed', 'note', 'relay', { title: t.phrase('relayed', subjectOf(relayed)), seen, todo: [] })];
}

function isHeld({ reservation }: RelayFacts['relays'][number]): boolean {
  return reservation === 'held';
}
