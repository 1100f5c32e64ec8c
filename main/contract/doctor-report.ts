/** The network doctor's report: faults, how they are seen, and what to do about them. */
import type { DialOutcome, DoctorFacts, FolderFacts } from './doctor-facts.ts';
import type { Phrase } from './phrase.ts';

export type Severity = 'ok' | 'note' | 'warning' | 'problem';

/** Where it fails, from the device outwards. */
export type Layer =
  | 'process'
  | 'folder'
  | 'disk'
  | 'team'
  | 'network'
  | 'vpn'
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
  /** Translatable forms of the texts. */
  readonly phrases?: FindingTexts<Phrase | string>;
}

export interface DoctorReport {
  /** ISO 8601. */
  readonly at: string;
  /** The gravest of the findings. */
  readonly verdict: Severity;
  readonly summary: string;
  /** Gravest first. */
  readonly findings: readonly Finding[];
  /** The facts behind them: of the running member, or of the folder where none answers. */
  readonly facts: DoctorFacts | FolderFacts;
}

/** The result of dialling an address that a person gave. */
export interface DialResult {
  /** The address in the form that is dialled. */
  readonly address: string;
  readonly outcome: DialOutcome;
  /** The member that answered, where that is known. */
  readonly member: string | null;
  readonly memberName: string | null;
  /** A sentence for people. */
  readonly words: string;
  /** It is dialled from now on, also after a start. */
  readonly kept: boolean;
}

/** "Nothing is wrong" goes before mere notes. */
const GRAVITY: readonly Severity[] = ['problem', 'warning', 'ok', 'note'];

export function byGravity(findings: readonly Finding[]): readonly Finding[] {
  return findings.toSorted((a, b) => GRAVITY.indexOf(a.severity) - GRAVITY.indexOf(b.severity));
}

/** Nothing that somebody has to act on. */
export function isFine(severity: Severity): boolean {
  return severity === 'ok' || severity === 'note';
}

/** @param findings Sorted, never none. */
export function reportOf(findings: readonly Finding[], facts: DoctorReport['facts'], at: string): DoctorReport {
  const [gravest] = findings;
  const verdict = gravest?.severity ?? 'ok';
  const more = findings.filter(({ severity }) => severity === verdict).length - 1;
  const summary = `${gravest?.title ?? ''}${isFine(verdict) || more === 0 ? '' : `, and ${more} more`}`;
  return { at, verdict, summary, findings, facts };
}
