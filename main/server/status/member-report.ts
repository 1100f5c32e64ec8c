/** Collects the facts about a running member and builds the doctor's report from them. */
import { existsSync } from 'node:fs';
import { copiesOf } from './copies.ts';
import { diagnose } from './diagnose.ts';
import type { DoctorFacts, MemberFact, NetworkFacts } from '../../contract/status/doctor-facts.ts';
import { reportOf, type DoctorReport, type Finding } from '../../contract/status/doctor-report.ts';
import { t } from '../../shared/messages/backups.ts';
import { t as certificateText } from '../../shared/messages/certificates.ts';
import type { Phrase } from '../../contract/phrase.ts';
import { finding } from './finding.ts';
import { readFreeDiskBytes } from './folder.ts';
import { backupWarning, levelFrom, type StatusSource, transfersFrom } from './status.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import { within } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { TeamHealth } from '../../team/health/team-health.ts';
import { isLoopback } from '../../base/formats/multiaddr.ts';
import { withRoutes } from './routes.ts';
import { interfacesNow } from '../../base/device/interfaces.ts';
import { unstoredFindings } from './unstored-files.ts';

interface ServedCertificate {
  readonly isValid: boolean;
  warnings(): readonly Phrase[];
}

export interface ReportSource extends StatusSource {
  readonly scope: Pick<Scope, 'clock'>;
  readonly session: StatusSource['session'] & { readonly health: Pick<TeamHealth, 'symptomsOf' | 'slowLinkTo'> };
  /** `null` without a team, and after this device was removed. */
  network(): NetworkFacts | null;
  /** The peer addresses that the user entered. */
  keptAddresses(): readonly string[];
  /** The certificates for programs and for phones, as far as they are set. */
  certificates(): readonly ServedCertificate[];
}

const INTERFACES_MAX = 64;
/** A hung disk blocks the thread pool, and the report must not wait for it. */
const FREE_BYTES_WITHIN_MS = 2_000;
/** Docker and Podman create these files. */
const CONTAINER_MARKS = ['/.dockerenv', '/run/.containerenv'];

export async function memberReport(source: ReportSource): Promise<DoctorReport> {
  const local = await memberFacts(source);
  // A member that listens only on loopback opens no other socket.
  const facts = local.listen.every(isLoopback)
    ? local
    : { ...local, members: await withRoutes(local.members, local.interfaces) };
  const backups = backupWarning(source).map((seen) =>
    finding('backups', 'warning', 'disk', {
      title: t.phrase('finding'),
      seen: [seen],
      todo: [t.phrase('findingTodo')],
    }),
  );
  const known = [
    ...unstoredFindings(source.unstoredFiles()),
    ...backups,
    ...certificateFindings(source.certificates()),
  ];
  return reportOf(diagnose(facts, known), facts, toIso(source.scope.clock.wallMs()));
}

function certificateFindings(certificates: readonly ServedCertificate[]): readonly Finding[] {
  // Programs and phones may use the same files.
  const warnings = new Map(certificates.flatMap((one) => one.warnings()).map((one) => [one.text, one]));
  if (warnings.size === 0) return [];
  return [
    finding('certificate', certificates.every(({ isValid }) => isValid) ? 'warning' : 'problem', 'address', {
      title: certificateText.phrase('finding'),
      seen: [...warnings.values()],
      todo: [certificateText.phrase('findingTodo')],
    }),
  ];
}

async function memberFacts(source: ReportSource): Promise<DoctorFacts> {
  const freeBytes = (await within(source.scope.clock, FREE_BYTES_WITHIN_MS, readFreeDiskBytes(source.dataDir))) ?? null;
  const engine = source.engine();
  const membership = source.membership();
  const { readOnly = null, corrupt } = source.counts();
  const { underWay: _, ...sync } = transfersFrom(engine);
  const copies = copiesOf(engine);
  return {
    release: source.version,
    platform: process.platform,
    ...(CONTAINER_MARKS.some((path) => existsSync(path)) && { isContainer: true }),
    team:
      membership === undefined ? null : { standing: membership.status, removedBy: membership.removed?.byName ?? null },
    quarantine: engine?.condition().quarantine ?? null,
    interfaces: interfacesNow()
      .filter(({ prefix }) => Number.isInteger(prefix))
      .slice(0, INTERFACES_MAX),
    listen: source.listen(),
    keptAddresses: source.keptAddresses(),
    members: membersOf(source),
    ...levelFrom(source),
    network: source.network(),
    disk: { readOnly, corruptRecords: corrupt, refusedRecords: engine?.scrub().refused ?? 0, freeBytes },
    lowPeerDisks: engine?.condition().lowPeerDisks ?? [],
    sync,
    ...(engine && copies && { copies: { ...copies, total: engine.partitions } }),
  };
}

function membersOf(source: ReportSource): readonly MemberFact[] {
  return (source.engine()?.members() ?? []).map((member) => {
    const { record, liveness, lastHeardMs, address, roundTripMs, clockOffsetMs, release } = member;
    const symptoms = source.session.health.symptomsOf(member);
    const slowLink = source.session.health.slowLinkTo(member);
    return {
      memberId: record.member,
      name: record.name,
      self: record.member === source.memberId,
      machine: record.machine,
      status: record.status,
      liveness,
      lastHeardMs: lastHeardMs ?? null,
      addresses: [...new Set([...record.addresses, ...(address === undefined ? [] : [address])])].filter(isDirect),
      roundTripMs: roundTripMs ?? null,
      clockOffsetMs: clockOffsetMs ?? null,
      release: release ?? null,
      ...(symptoms.length > 0 && { symptoms }),
      ...(slowLink && { slowLink }),
    };
  });
}

function isDirect(address: string): boolean {
  return !address.includes('/p2p-circuit');
}
