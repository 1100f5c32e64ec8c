/** Members with one machine id count as one machine, so each record is on only one of them. */
import type { DoctorFacts, MemberFact } from '../../contract/status/doctor-facts.ts';
import type { Finding } from '../../contract/status/doctor-report.ts';
import { t } from '../../shared/messages/findings.ts';
import { nameList } from '../../shared/phrases.ts';
import { finding, SHOWN_MAX, subjectOf } from './finding.ts';
import { ipOf, isLoopback } from '../../base/formats/multiaddr.ts';

/**
 * Members at different addresses are probably computers cloned from one image, which is a warning. Members at one
 * address are accounts on one computer, which is a note. Containers have different addresses even on one host.
 */
export function sharedMachines({ members, isContainer = false }: DoctorFacts): Finding | undefined {
  const active = members.filter(({ status }) => status === 'joining' || status === 'up' || status === 'leaving');
  const twinsOf = (member: MemberFact): readonly MemberFact[] =>
    active.filter((other) => other !== member && other.machine === member.machine);
  const clones = active.filter((member) => twinsOf(member).some((other) => areOnDifferentHosts(other, member)));
  const sharing = (clones.length > 0 ? clones : active.filter((one) => twinsOf(one).length > 0)).slice(0, SHOWN_MAX);
  if (sharing.length === 0) return undefined;
  const hosts = clones
    .slice(0, SHOWN_MAX)
    .map((one) => t.phrase('sameMachineHostSeen', { name: one.name, hosts: nameList([...hostsOf(one)].slice(0, 3)) }));
  const areContainers = isContainer && sharing.some(({ self }) => self);
  return finding('same-machine', clones.length > 0 ? 'warning' : 'note', 'team', {
    title: t.phrase('sameMachine', { names: subjectOf(sharing).names }),
    seen: [...hosts, t.phrase('sameMachineSeen')],
    todo: areContainers
      ? [t.phrase('sameHostContainersTodo'), t.phrase('otherHostContainersTodo')]
      : [t.phrase('sameMachineTodo'), t.phrase('sameComputerTodo')],
  });
}

function areOnDifferentHosts(a: MemberFact, b: MemberFact): boolean {
  const hostsA = hostsOf(a);
  const hostsB = hostsOf(b);
  return hostsA.size > 0 && hostsB.size > 0 && hostsA.isDisjointFrom(hostsB);
}

function hostsOf({ addresses }: MemberFact): ReadonlySet<string> {
  return new Set(addresses.filter((address) => !isLoopback(address)).flatMap((address) => ipOf(address) ?? []));
}
