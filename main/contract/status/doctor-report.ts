/** The network doctor's report: problems, the evidence for them, and advice. */
import type { DialOutcome, DoctorFacts, FolderFacts } from './doctor-facts.ts';
import type { Phrase } from '../phrase.ts';

export type Severity = 'ok' | 'note' | 'warning' | 'problem';

/** The layer at which a problem occurs, from the device outwards. */
export type Layer =
  | 'process'
  | 'folder'
  | 'disk'
  | 'team'
  | 'network'
  | 'vpn'
  | 'relay'
  | 'mdns'
  | 'firewall'
  | 'address'
  | 'admission'
  | 'clock'
  | 'sync'
  | 'release';

export interface FindingTexts<Text> {
  readonly title: Text;
  /** Observations, one sentence each. */
  readonly seen: readonly Text[];
  /** Steps that may fix the problem. */
  readonly todo: readonly Text[];
}

export interface Finding extends FindingTexts<string> {
  /** Stable identifier for programs. */
  readonly id: string;
  readonly severity: Severity;
  readonly layer: Layer;
  /** @internal Translatable forms of the texts. */
  readonly phrases?: FindingTexts<Phrase | string>;
}

export interface DoctorReport {
  /** ISO 8601. */
  readonly at: string;
  /** The highest severity among the findings. */
  readonly verdict: Severity;
  readonly summary: string;
  /** Most severe first. */
  readonly findings: readonly Finding[];
  /** Facts about the running member, or about the folder if no member responds. */
  readonly facts: DoctorFacts | FolderFacts;
}

/** The result of dialling an address that the user entered. */
export interface DialResult {
  /** The normalized address. */
  readonly address: string;
  readonly outcome: DialOutcome;
  /** The member that answered, if known. */
  readonly member: string | null;
  readonly memberName: string | null;
  /** The outcome as an English sentence. */
  readonly words: string;
  /** True if the address was saved and will be dialled at every start. */
  readonly kept: boolean;
}

/** "No problems found" sorts before notes. */
const SEVERITY_ORDER: readonly Severity[] = ['problem', 'warning', 'ok', 'note'];

export function bySeverity(findings: readonly Finding[]): readonly Finding[] {
  return findings.toSorted((a, b) => SEVERITY_ORDER.indexOf(a.severity) - SEVERITY_ORDER.indexOf(b.severity));
}

/** True if the severity calls for no action. */
export function isFine(severity: Severity): boolean {
  return severity === 'ok' || severity === 'note';
}

/** @param findings Sorted by severity and not empty. */
export function reportOf(findings: readonly Finding[], facts: DoctorReport['facts'], at: string): DoctorReport {
  const [gravest] = findings;
  const verdict = gravest?.severity ?? 'ok';
  const more = findings.filter(({ severity }) => severity === verdict).length - 1;
  const summary = `${gravest?.title ?? ''}${isFine(verdict) || more === 0 ? '' : `, and ${more} more`}`;
  return { at, verdict, summary, findings, facts };
}
