import * as v from 'valibot';
import { parseJsonOrNull } from '../base/formats/parse.ts';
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

const FACTS_SHOWN: readonly string[] = [
  'level',
  'time',
  'pid',
  'peer',
  'member',
  'by',
  'joiner',
  'code',
  'exitCode',
  'scope',
];
/** Fixed log messages are short. A longer message probably includes other data. */
const MESSAGE_CHARS_MAX = 160;

/**
 * Keeps a log line's message and allowlisted fields. Errors keep their type, code and stack, but lose their message.
 */
export function redactedLine(line: string): unknown {
  const parsed = parseJsonOrNull(v.custom<Readonly<Record<string, unknown>>>(isRecord), line);
  if (parsed === null)
    return /^\s+at [\w.<>$ [\]]+ \(?(?:node:|file:)/.test(line)
      ? placeOf(line)
      : `[left out: ${line.length} characters]`;
  const facts = Object.fromEntries(
    FACTS_SHOWN.filter((name) => isPlain(parsed[name])).map((name) => [name, parsed[name]]),
  );
  const msg = typeof parsed['msg'] === 'string' ? withoutSecrets(parsed['msg'].slice(0, MESSAGE_CHARS_MAX)) : '';
  return { ...facts, msg, ...(isRecord(parsed['err']) && { err: redactedError(parsed['err']) }) };
}

function redactedError(error: Readonly<Record<string, unknown>>): unknown {
  const stack =
    typeof error['stack'] === 'string' ? error['stack'].split('\n').filter((line) => /^\s+at /.test(line)) : [];
  // The log of an encrypted device is already redacted.
  const frames = v.is(v.array(v.string()), error['at']) && error['stack'] === undefined ? error['at'] : stack;
  return { ...picked(error, ['type', 'code']), at: frames.slice(0, 20).map(placeOf) };
}

/** Strips the directory from a stack frame. */
function placeOf(line: string): string {
  return line.trim().replace(/(?:file:\/\/)?\/[^\s()]*\/([^/\s()]+)/g, '$1');
}

/** A second line of defence, in case a message contains a link, token or path. */
function withoutSecrets(text: string): string {
  return text
    .replace(/ringleaf:\S*/gi, '[left out]')
    .replace(/[A-Za-z0-9_~-]{24,}/g, (word) =>
      /^(?:12D3|16Uiu)/.test(word) && word.length <= 56 ? word : '[left out]',
    )
    .replace(/"[^"]*"/g, '"[left out]"')
    .replace(/(?:\/[^\s/]+){2,}/g, '[path]');
}

function isPlain(value: unknown): boolean {
  return typeof value === 'number' || (typeof value === 'string' && /^[\w.:+-]{1,64}$/.test(value));
}

function picked(from: Readonly<Record<string, unknown>>, names: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(names.filter((name) => from[name] !== undefined).map((name) => [name, from[name]]));
}
