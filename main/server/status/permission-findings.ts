/** The steps that give the member access to the local network on Windows and macOS. */
import { isLoopback } from '../../base/formats/multiaddr.ts';
import type { DoctorFacts } from '../../contract/status/doctor-facts.ts';
import type { Finding } from '../../contract/status/doctor-report.ts';
import { t as dial } from '../../shared/messages/dial.ts';
import { t } from '../../shared/messages/findings.ts';
import { finding } from './finding.ts';

/** Findings that a blocked device produces. A device stays alone if those that it invites cannot connect. */
const SYMPTOMS = new Set(['alone', 'nobody-reached', 'not-reached-from-here', 'mdns-silent', 'relay-unreachable']);

/**
 * The result is only a note, because the system's settings are not inspected.
 * @param program The path of the executable that listens.
 */
export function permissionFindings(facts: DoctorFacts, found: readonly Finding[], program: string): readonly Finding[] {
  if (facts.listen.every(isLoopback) || !found.some(({ id }) => SYMPTOMS.has(id))) return [];
  if (facts.platform === 'win32') return [windowsFirewall(program)];
  return facts.platform === 'darwin' ? [macLocalNetwork()] : [];
}

function windowsFirewall(program: string): Finding {
  const inbound = `dir=in program="${program}"`;
  return finding('windows-firewall', 'note', 'firewall', {
    title: t.phrase('windowsFirewall'),
    seen: [t.phrase('windowsFirewallSeen')],
    todo: [
      t.phrase('windowsProfileTodo'),
      t.phrase('windowsRuleTodo'),
      // A block rule overrides every allow rule.
      `netsh advfirewall firewall delete rule name=all ${inbound}`,
      `netsh advfirewall firewall add rule name=Ringleaf ${inbound} action=allow profile=domain,private`,
      t.phrase('windowsManagedTodo'),
    ],
  });
}

function macLocalNetwork(): Finding {
  return finding('mac-local-network', 'note', 'firewall', {
    title: t.phrase('macNetwork'),
    seen: [t.phrase('macNetworkSeen')],
    todo: [dial.phrase('allowOnMac'), t.phrase('macRestartTodo'), t.phrase('macFirewallTodo')],
  });
}
