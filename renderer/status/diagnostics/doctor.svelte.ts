/** Polls the network doctor's report, and dials addresses that the user enters. */
import type { DialResult, DoctorReport } from '../../../main/contract/index.ts';
import type { App } from '../../context/app.svelte.ts';
import { displayMessageOf } from '../../client/client.ts';
import type { Finding, FindingTexts } from '../../../main/contract/status/doctor-report.ts';
import { type Text, translated } from '../../../main/shared/phrases.ts';
import { visible } from '../../../main/shared/visible.ts';
import { LiveQuery, type QueryEvents } from '../../client/live-query.svelte.ts';
import { t } from './messages.ts';

export type DoctorPorts = QueryEvents & {
  readonly client: Pick<App['client'], 'doctor' | 'dial' | 'forgetAddress'>;
  readonly refreshTeam: () => Promise<void>;
};

/** Polling is needed because dial results raise no events. */
const ASK_EVERY_MS = 3_000;

export class Doctor {
  readonly #ports: DoctorPorts;
  readonly query: LiveQuery<DoctorReport>;
  address = $state('');
  dialling = $state(false);
  /** The result of the last dial. */
  result = $state.raw<DialResult | null>(null);
  /** The error if the member rejected the address. */
  refusal = $state<string | null>(null);

  readonly keptAddresses = $derived.by(() => {
    const facts = this.report?.facts;
    return facts !== undefined && 'keptAddresses' in facts ? facts.keptAddresses : [];
  });
  /** Only a team member can dial. */
  readonly canDial = $derived.by(() => {
    const facts = this.report?.facts;
    return facts !== undefined && 'network' in facts && facts.network !== null;
  });

  /** The member's operating system, which may differ from the browser's. */
  readonly platform = $derived.by(() => {
    const facts = this.report?.facts;
    return facts !== undefined && 'platform' in facts ? facts.platform : '';
  });

  constructor(ports: DoctorPorts) {
    this.#ports = ports;
    this.query = new LiveQuery(ports, () => ports.client.doctor({}), { everyMs: ASK_EVERY_MS });
  }

  get report(): DoctorReport | null {
    return this.query.value;
  }

  async dial(): Promise<void> {
    const address = this.address.trim();
    if (address === '' || this.dialling) return;
    this.dialling = true;
    this.result = null;
    this.refusal = null;
    try {
      this.result = await this.#ports.client.dial({ address });
      if (this.result.outcome === 'reached') this.address = '';
      await Promise.all([this.query.refresh(), this.#ports.refreshTeam()]);
    } catch (error) {
      this.refusal = displayMessageOf(error);
    } finally {
      this.dialling = false;
    }
  }

  async forget(address: string): Promise<void> {
    try {
      await this.#ports.client.forgetAddress({ address });
      this.refusal = null;
    } catch (error) {
      this.refusal = displayMessageOf(error);
    }
    await this.query.refresh();
  }
}

/** The texts of a finding in the current language. */
export function findingTexts(finding: Finding): FindingTexts<string> {
  if (finding.phrases === undefined) return finding;
  const { title, seen, todo } = finding.phrases;
  const show = (text: Text): string => visible(translated(text));
  return { title: show(title), seen: seen.map(show), todo: todo.map(show) };
}

/** Names the most severe finding, and counts the others of its severity if they need action. */
export function doctorSummaryText({ findings, verdict }: DoctorReport): string {
  const [first, ...others] = findings.filter(({ severity }) => severity === verdict);
  const more = verdict === 'ok' || verdict === 'note' ? 0 : others.length;
  return t('doctorSummary', { title: first === undefined ? '' : findingTexts(first).title, more });
}
