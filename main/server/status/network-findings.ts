/**
 * Explains why other members are unreachable. If no member is reachable, every possible cause is reported. If some
 * are, the missing ones are probably switched off, and only evidence to the contrary ranks above a note.
 */
import { isLoopback, withoutPeer } from '../../base/formats/multiaddr.ts';
import type {
  DialFact,
  DialOutcome,
  DoctorFacts,
  MemberFact,
  NetworkFacts,
} from '../../contract/status/doctor-facts.ts';
import type { Finding, Severity } from '../../contract/status/doctor-report.ts';
import type { Phrase } from '../../contract/phrase.ts';
import { t } from '../../shared/messages/findings.ts';
import { isOutdated } from '../../shared/outdated-devices.ts';
import { lastDialTo } from '../../team/health/team-health.ts';
import { duration, nameList, permissionAdvice } from '../../shared/phrases.ts';
import { finding, isInTeam, otherMembers, SHOWN_MAX, subjectOf, findingPhrasesOf } from './finding.ts';
import { hasRelay, needsRelay, relayFindings, type RelaySituation } from './relay-findings.ts';
import { t as relayText } from '../../shared/messages/relay.ts';
import { capturingAdapter, foreignIps, hasNetwork, hasNoRoute, isOutsideSubnets, tunnelsTo } from './subnets.ts';

/** Time allowed for discovery after startup. */
export const SETTLING_MS = 10_000;
/** mDNS queries go out every ten seconds. A device that misses three is considered absent. */
const MDNS_SILENT_MS = 35_000;
/** A member counts as running if gossip carried its heartbeat within this time. */
const RECENT_HEARTBEAT_MS = 30_000;
const RECENT_STRANGER_MS = 10 * 60_000;
/** Allowance for the time between the start of the failure detector and the start of the network. */
const START_MS = 2_000;
/** A connection that is neither admitted nor closed after this time counts as silent. */
const ADMISSION_MS = 20_000;

interface Situation extends RelaySituation {
  /** The severity of a possible cause. */
  readonly severity: Severity;
  /** The missing members on a local subnet whose traffic a VPN diverts, with the VPN's adapter. */
  readonly captured: ReadonlyMap<MemberFact, string>;
}

type Check = (situation: Situation) => Finding | readonly Finding[];

const CHECKS: readonly Check[] = [
  noNetwork,
  portTaken,
  listening,
  nobodyReached,
  refusals,
  relays,
  failedDials,
  discovery,
  vpn,
  otherNetworks,
  absentMembers,
  manualAddresses,
  otherTeams,
];

export function networkFindings(facts: DoctorFacts): readonly Finding[] {
  const { network } = facts;
  if (network === null || !isInTeam(facts)) return [];
  // The network is not why these are absent, and another finding names them.
  const others = otherMembers(facts).filter(({ memberId }) => !isOutdated(facts.level, memberId));
  const refusing = new Set(network.refusals.map(({ member }) => member));
  const absent = others.filter(({ liveness }) => liveness !== 'alive');
  const isIsolated = others.length > 0 && absent.length === others.length;
  if (isIsolated && network.sinceMs < SETTLING_MS && refusing.size === 0)
    return [finding('looking', 'note', 'network', findingPhrasesOf('looking', { span: duration(network.sinceMs) }))];
  const missing = absent.filter(({ memberId }) => !refusing.has(memberId));
  const severity = isIsolated ? 'warning' : 'note';
  const captured = new Map<MemberFact, string>();
  for (const member of missing) {
    const adapter = capturingAdapter(member, facts.interfaces);
    if (adapter !== undefined) captured.set(member, adapter);
  }
  return CHECKS.flatMap((check) => check({ facts, network, others, missing, isIsolated, severity, captured }));
}

function noNetwork(situation: Situation): Finding | [] {
  if (!isDisconnected(situation)) return [];
  const phrases = findingPhrasesOf('noNetwork');
  const hasAdapter = hasNetwork(situation.others, situation.facts.interfaces);
  return finding('no-network', 'problem', 'network', {
    ...phrases,
    ...(hasAdapter && { title: t.phrase('noRoute'), seen: [t.phrase('noRouteSeen')] }),
  });
}

function portTaken({ facts, network, severity }: Situation): Finding | [] {
  if (network.portsLost.length === 0) return [];
  const ports = nameList(network.portsLost.map(String));
  const addresses = nameList(facts.listen.map(withoutPeer).slice(0, SHOWN_MAX));
  return finding('port-taken', severity, 'address', findingPhrasesOf('portTaken', { ports, addresses }));
}

function listening({ facts, others, missing }: Situation): Finding | [] {
  const { listen } = facts;
  const isUrgent = missing.length > 0;
  if (listen.length === 0) {
    return finding('not-listening', isUrgent ? 'problem' : 'note', 'address', findingPhrasesOf('notListening'));
  }
  if (!hasNetwork(others, facts.interfaces) || !listen.every(isLoopback)) return [];
  const addresses = nameList(listen.map(withoutPeer));
  return finding(
    'loopback-only',
    isUrgent ? 'warning' : 'note',
    'address',
    findingPhrasesOf('loopbackOnly', { addresses }),
  );
}

function nobodyReached({ network, others, isIsolated }: Situation): Finding | [] {
  if (!isIsolated) return [];
  return finding('nobody-reached', 'problem', 'network', {
    title: t.phrase('nobodyReached'),
    seen: describeAbsent(network, others),
    todo: [t.phrase('nobodyReachedTodo'), t.phrase('nobodyReachedDialTodo')],
  });
}

function refusals({ network, facts }: Situation): readonly Finding[] {
  const names = new Map(facts.members.map(({ memberId, name }) => [memberId, name]));
  return (['removed', 'copy'] as const).flatMap((reason) => {
    const members = network.refusals
      .filter((refusal) => refusal.reason === reason)
      .map(({ member }) => ({ name: names.get(member) ?? `…${member.slice(-8)}` }));
    if (members.length === 0) return [];
    const id = reason === 'removed' ? 'refusedAsRemoved' : 'refusedAsCopy';
    return finding(`refused-as-${reason}`, 'problem', 'admission', findingPhrasesOf(id, subjectOf(members)));
  });
}

function relays(situation: Situation): readonly Finding[] {
  return relayFindings(situation, (member) => describeDial(member.name, lastDial(situation.network, member)));
}

/** The likely cause of each kind of failed dial. */
const CAUSES = {
  reached: undefined,
  self: undefined,
  refused: { layer: 'address', title: 'dialRefused', todo: ['dialRefusedTodo'] },
  'timed-out': { layer: 'firewall', title: 'dialTimedOut', todo: ['dialTimedOutTodo', 'guestWifiTodo'] },
  unreachable: {
    layer: 'network',
    title: 'dialUnreachable',
    todo: ['dialUnreachableTodo', 'dialUnreachableFirewallTodo', 'guestWifiTodo'],
  },
  'no-such-name': { layer: 'address', title: 'dialNoSuchName', todo: ['dialNoSuchNameTodo'] },
  'other-peer': { layer: 'address', title: 'dialOtherPeer', todo: ['addressChangedTodo'] },
  'not-ringleaf': { layer: 'address', title: 'dialNotRingleaf', todo: ['addressChangedTodo'] },
  'turned-away': { layer: 'admission', title: 'dialTurnedAway', todo: ['dialTurnedAwayTodo'] },
  silent: { layer: 'process', title: 'dialSilent', todo: ['dialSilentTodo'] },
  'no-address': { layer: 'address', title: 'dialNoAddress', todo: ['dialNoAddressTodo'] },
  failed: { layer: 'network', title: 'dialFailed', todo: ['dialFailedTodo'] },
} as const;

/** Returns one finding per dial outcome. Unless this device is isolated, only silence is evidence of a fault. */
function failedDials(situation: Situation): readonly Finding[] {
  const { facts, network, isIsolated, captured } = situation;
  const isLostInVpn = (member: MemberFact): boolean =>
    captured.has(member) && ['timed-out', 'unreachable'].includes(lastDial(network, member)?.outcome ?? '');
  const missing = situation.missing.filter((member) =>
    isIsolated ? !needsRelay(situation, member) && !isLostInVpn(member) : isHung(network, member),
  );
  const outcomes = new Set(missing.flatMap((member) => lastDial(network, member)?.outcome ?? []));
  return [...outcomes].flatMap((outcome) => {
    const cause = CAUSES[settled(outcome)];
    if (cause === undefined) return [];
    const members = missing.filter((member) => lastDial(network, member)?.outcome === outcome);
    return finding(`dial-${settled(outcome)}`, 'warning', cause.layer, {
      title: t.phrase(cause.title, subjectOf(members)),
      seen: members.slice(0, SHOWN_MAX).map((member) => describeDial(member.name, lastDial(network, member))),
      todo: [...cause.todo.map((id) => t.phrase(id)), ...permissionAdvice(outcome, facts.platform)],
    });
  });
}

function discovery({ network: { mdns, sinceMs }, isIsolated, others, severity, captured }: Situation): Finding | [] {
  if (others.length === 0) return [];
  if (!mdns.on) return finding('mdns-off', severity, 'mdns', findingPhrasesOf('mdnsOff'));
  if (isIsolated && mdns.deafOn.length > 0)
    return finding('mdns-deaf', severity, 'mdns', findingPhrasesOf('mdnsDeaf', { addresses: nameList(mdns.deafOn) }));
  const isSilent = mdns.lastAgoMs === null || mdns.lastAgoMs > MDNS_SILENT_MS;
  if (isSilent && sinceMs > MDNS_SILENT_MS) {
    const span = duration(mdns.lastAgoMs ?? sinceMs);
    const seen = [t.phrase(mdns.lastAgoMs === null ? 'mdnsNeverSeen' : 'mdnsLastSeen', { span })];
    return finding('mdns-silent', severity, 'mdns', {
      title: t.phrase('mdnsSilent'),
      seen,
      todo: [t.phrase('mdnsSilentTodo')],
    });
  }
  // Answers from before the last contact may come from a network that this device has left.
  const isOutdated = others.some(({ lastHeardMs }) => lastHeardMs !== null && lastHeardMs < (mdns.lastAgoMs ?? 0));
  if (isSilent || isOutdated || !isIsolated || captured.size > 0) return [];
  return finding(
    'heard-not-connected',
    'warning',
    'firewall',
    findingPhrasesOf('discoveredOnly', { count: mdns.heard }),
  );
}

function vpn(situation: Situation): Finding | [] {
  const { facts, network, captured, severity } = situation;
  const remote = remoteMembers(situation).filter((member) => tunnelsTo(member, facts.interfaces).length > 0);
  const tunnels = new Set([...captured.values(), ...remote.flatMap((member) => tunnelsTo(member, facts.interfaces))]);
  if (tunnels.size === 0) return [];
  const seen = [
    ...[...captured].map(([{ name }, adapter]) => t.phrase('vpnCapturedSeen', { name, adapter })),
    ...remote.map((member) => describeRemote(member, facts)),
  ];
  const isBlocking = captured.keys().some((member) => isBlocked(network, member));
  return finding('vpn', isBlocking ? 'warning' : severity, 'vpn', {
    title: t.phrase('vpn'),
    seen: [...seen.slice(0, SHOWN_MAX), t.phrase('vpnSeen', { tunnels: nameList([...tunnels]) })],
    todo: [t.phrase('vpnTodo')],
  });
}

function otherNetworks(situation: Situation): Finding | [] {
  const { facts, severity } = situation;
  const remote = remoteMembers(situation).filter((member) => tunnelsTo(member, facts.interfaces).length === 0);
  if (remote.length === 0) return [];
  return finding('other-network', severity, 'network', {
    title: t.phrase('otherNetwork', subjectOf(remote)),
    seen: remote.slice(0, SHOWN_MAX).map((member) => describeRemote(member, facts)),
    todo: [t.phrase('otherNetworkTodo')],
  });
}

function remoteMembers(situation: Situation): readonly MemberFact[] {
  const { facts, network, missing, isIsolated } = situation;
  // A working relay joins the networks.
  if ((hasRelay(network) && !isIsolated) || isDisconnected(situation)) return [];
  return missing.filter((member) => isOutsideSubnets(member, facts.interfaces));
}

function describeRemote(member: MemberFact, { interfaces }: DoctorFacts): Phrase {
  const addresses = nameList(foreignIps(member, interfaces).slice(0, 3));
  return t.phrase('otherNetworkSeen', { name: member.name, addresses });
}

/** Separates members that are offline from members that other devices can reach but this one cannot. */
function absentMembers({ facts, network, missing: all, isIsolated, captured }: Situation): readonly Finding[] {
  if (isIsolated || network.sinceMs < SETTLING_MS) return [];
  const missing = all.filter((member) => !isHung(network, member));
  const blocked = missing.filter((member) => isBlocked(network, member) && !captured.has(member));
  const offline = missing.filter((member) => !isBlocked(network, member));
  const found: Finding[] = [];
  if (blocked.length > 0) {
    const title = t.phrase('blocked', subjectOf(blocked));
    const seen = [t.phrase('blockedSeen'), ...describeAbsent(network, blocked)];
    const todo = [t.phrase('blockedTodo'), relayText.phrase(hasRelay(network) ? 'blockedTodo' : 'isolationTodo')];
    found.push(finding('not-reached-from-here', 'warning', 'firewall', { title, seen, todo }));
  }
  if (offline.length > 0) {
    const title = t.phrase('offline', subjectOf(offline));
    const seen = describeAbsent(network, offline);
    // Other findings give the advice for a long absence, and for a transfer that waits.
    const isHarmless = facts.copies === undefined && facts.sync.waitingFor === undefined;
    const todo = [t.phrase(isHarmless ? 'offlineTodo' : 'offlineNeededTodo')];
    found.push(finding('away', 'note', 'network', { title, seen, todo }));
  }
  return found;
}

const WRONG_ADDRESS: readonly DialOutcome[] = ['turned-away', 'other-peer', 'not-ringleaf', 'self'];

function manualAddresses({ network, facts }: Situation): Finding | [] {
  const alive = new Set(facts.members.filter(({ liveness }) => liveness === 'alive').map(({ memberId }) => memberId));
  const failing = network.dials.filter(
    (dial) => dial.byHand && dial.failures > 0 && !(dial.member !== null && alive.has(dial.member)),
  );
  if (failing.length === 0) return [];
  const isWrong = failing.some(({ outcome }) => WRONG_ADDRESS.includes(outcome));
  const seen = failing
    .slice(0, SHOWN_MAX)
    .map(({ addresses: [address = ''], outcome }) =>
      t.phrase('badAddressSeen', { address, outcome: t.phrase('outcome', { outcome }) }),
    );
  return finding('address-by-hand', isWrong ? 'warning' : 'note', 'address', {
    title: t.phrase('badAddress', { count: failing.length }),
    seen,
    todo: [t.phrase('badAddressTodo')],
  });
}

function otherTeams({ network, severity }: Situation): Finding | [] {
  const { devices, lastAgoMs } = network.otherTeams;
  if (devices === 0 || lastAgoMs === null || lastAgoMs > RECENT_STRANGER_MS) return [];
  const span = duration(lastAgoMs);
  return finding('other-team', severity, 'admission', findingPhrasesOf('otherTeam', { count: devices, span }));
}

function describeAbsent(network: NetworkFacts, members: readonly MemberFact[]): readonly Phrase[] {
  return members.slice(0, SHOWN_MAX).map((member) => {
    const values = { name: member.name, contact: lastContact(network, member) };
    const outcome = failureOf(lastDial(network, member));
    return outcome === undefined ? t.phrase('absentSeen', values) : t.phrase('absentDialSeen', { ...values, outcome });
  });
}

function describeDial(name: string, dial: DialFact | undefined): Phrase {
  const outcome = failureOf(dial);
  const subject = outcome === undefined ? name : t.phrase('nameAndOutcome', { name, outcome });
  const addresses = (dial?.addresses ?? []).map(withoutPeer).slice(0, 3);
  return addresses.length === 0
    ? t.phrase('dialSeen', { subject })
    : t.phrase('dialAtSeen', { subject, addresses: nameList(addresses) });
}

/**
 * The failure detector initializes every member's last contact to the startup time, so a contact that old is not a real
 * one.
 */
function lastContact({ sinceMs }: NetworkFacts, { lastHeardMs }: MemberFact): Phrase {
  if (lastHeardMs === null) return t.phrase('noContact');
  return lastHeardMs > sinceMs - START_MS
    ? t.phrase('noContactSinceStart')
    : t.phrase('lastContact', { span: duration(lastHeardMs) });
}

function failureOf(dial: DialFact | undefined): Phrase | undefined {
  const isPending = dial?.outcome === 'knocking' && dial.agoMs < ADMISSION_MS;
  if (dial === undefined || dial.outcome === 'reached' || isPending) return undefined;
  return t.phrase('outcome', { outcome: settled(dial.outcome) });
}

function lastDial(network: NetworkFacts, { memberId }: MemberFact): DialFact | undefined {
  return lastDialTo(network, memberId);
}

/** Whether dials keep failing although the member is running. */
function isBlocked(network: NetworkFacts, member: MemberFact): boolean {
  const { lastHeardMs } = member;
  const isRunning =
    lastHeardMs !== null && lastHeardMs < RECENT_HEARTBEAT_MS && lastHeardMs < network.sinceMs - SETTLING_MS;
  return isRunning && (lastDial(network, member)?.failures ?? 0) > 1;
}

function isHung(network: NetworkFacts, member: MemberFact): boolean {
  return lastDial(network, member)?.outcome === 'silent';
}

/** A connection that is still waiting for admission is reported as silent. */
function settled(outcome: DialOutcome): Exclude<DialOutcome, 'knocking'> {
  return outcome === 'knocking' ? 'silent' : outcome;
}

function isDisconnected({ facts, others, isIsolated }: Situation): boolean {
  return (
    isIsolated &&
    (!hasNetwork(others, facts.interfaces) || others.every((member) => hasNoRoute(member, facts.interfaces)))
  );
}
