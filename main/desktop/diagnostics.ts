import { redactedLine } from '../base/engine/log-redaction.ts';
import { isRecord } from '../shared/objects.ts';
/* eslint-disable ringleaf/no-bare-text -- the bundle is for developers */
/**
 * The diagnostics bundle is one JSON file that the user can review before sending it. Its fields come from allowlists,
 * so it contains no keys, values, invites, tokens, team names or home directory paths.
 */

/** How much of the end of the log is included. */
export const LOG_TAIL_BYTES = 256 * 1024;

export interface DiagnosticsInput {
  readonly version: string;
  readonly versions: Readonly<Record<string, string | undefined>>;
  readonly platform: string;
  readonly arch: string;
  readonly osRelease: string;
  /** The result of the `status` call, or `null` if the member does not respond. */
  readonly status: unknown;
  /** The result of the `doctor` call, or `null` if the member does not respond. */
  readonly doctor: unknown;
  readonly settings: unknown;
  /** The member's command line. */
  readonly memberArgs: readonly string[];
  readonly logLines: readonly string[];
  readonly at: Date;
}

export function diagnosticsText(input: DiagnosticsInput): string {
  const { version, platform, arch, osRelease } = input;
  const bundle = {
    about: 'Diagnostics of Ringleaf. It holds no keys, values, invites or names.',
    at: input.at.toISOString(),
    version,
    system: { platform, arch, osRelease, ...picked(input.versions, ['electron', 'chrome', 'node', 'v8']) },
    status: redactedStatus(input.status),
    doctor: redactedDoctor(input.doctor),
    settings: input.settings,
    options: redactedOptions(input.memberArgs),
    log: input.logLines.map(redactedLine),
  };
  return `${JSON.stringify(bundle, null, 1)}\n`;
}

const OPTIONS_SHOWN: readonly string[] = ['--listen', '--http', '--phones', '--weight', '--partitions'];

/** Keeps all option names, but redacts values that could identify a person. */
export function redactedOptions(args: readonly string[]): readonly string[] {
  return args.map((arg, at) => {
    if (arg.startsWith('--')) return arg.split('=', 1)[0] ?? '';
    return OPTIONS_SHOWN.includes(args[at - 1] ?? '') ? arg : '[left out]';
  });
}

function redactedStatus(status: unknown): unknown {
  if (!isRecord(status)) return null;
  const shown = picked(status, [
    'memberId',
    'version',
    'listen',
    'counts',
    'hints',
    'antiEntropy',
    'transfers',
    'quorum',
  ]);
  const team = isRecord(status['team']) ? picked(status['team'], ['teamId', 'partitions']) : null;
  const membership = isRecord(status['membership']) ? picked(status['membership'], ['status']) : null;
  const disk = isRecord(status['disk'])
    ? { readOnly: status['disk']['readOnly'] !== null, corruptRecords: status['disk']['corruptRecords'] }
    : null;
  const closing = isRecord(status['closing'])
    ? picked(status['closing'], ['verdict', 'isSafe', 'underWay', 'unconfirmed', 'hereOnly', 'inherited'])
    : null;
  const warnings = Array.isArray(status['warnings']) ? status['warnings'].length : 0;
  const safety = isRecord(status['safety'])
    ? { safety: picked(status['safety'], ['verdict', 'isSafe', 'underWay', 'unconfirmed', 'hereOnly']) }
    : {};
  return { ...shown, team, membership, disk, closing, ...safety, warnings };
}

/** Drops the texts of the findings, which contain member names. Dials are listed by member id. */
function redactedDoctor(doctor: unknown): unknown {
  if (!isRecord(doctor)) return null;
  const facts = isRecord(doctor['facts']) ? doctor['facts'] : {};
  const network = isRecord(facts['network']) ? facts['network'] : null;
  const each = (list: unknown, names: readonly string[]): unknown =>
    Array.isArray(list) ? list.filter(isRecord).map((one) => picked(one, names)) : [];
  return {
    ...picked(doctor, ['at', 'verdict']),
    findings: each(doctor['findings'], ['id', 'severity', 'layer']),
    members: each(facts['members'], [
      'memberId',
      'self',
      'status',
      'liveness',
      'lastHeardMs',
      'roundTripMs',
      'clockOffsetMs',
    ]),
    interfaces: each(facts['interfaces'], ['address', 'prefix', 'internal']),
    disk: isRecord(facts['disk']) ? picked(facts['disk'], ['corruptRecords', 'refusedRecords', 'freeBytes']) : null,
    network:
      network === null
        ? null
        : {
            ...picked(network, ['sinceMs', 'mdns', 'otherTeams', 'portsLost']),
            dials: each(network['dials'], ['member', 'byHand', 'outcome', 'failures', 'agoMs']),
            refusals: each(network['refusals'], ['member', 'reason', 'agoMs']),
          },
  };
}

function picked(from: Readonly<Record<string, unknown>>, names: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(names.filter((name) => from[name] !== undefined).map((name) => [name, from[name]]));
}
