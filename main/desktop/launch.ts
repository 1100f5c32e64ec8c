import { join, resolve } from 'node:path';
import { deepLinkIn, type DeepLink, formatDeepLink, looksLikeDeepLink } from './deep-link.ts';
import { HIDDEN_SWITCH } from './autostart.ts';
import { windowsDataDir } from '../base/device/data-dir-name.ts';
import { FLAG_OPTIONS, LIST_OPTIONS, TEXT_OPTIONS } from '../base/device/option-names.ts';

/** The desktop app's options that take a value. */
export const WITH_VALUE = [...TEXT_OPTIONS, ...LIST_OPTIONS].map((name) => `--${name}`);
/** One-time actions are not passed on, because each restart of the member would repeat them. */
const FLAGS = FLAG_OPTIONS.filter((name) => !['open', 'new-identity', 'recover'].includes(name)).map(
  (name) => `--${name}`,
);

export interface Launch {
  readonly dataDir: string;
  readonly memberArgs: readonly string[];
  readonly link: DeepLink | null;
  /** The name or id of the team to show. */
  readonly team?: string;
  /** Start in the tray, if there is one. */
  readonly hidden: boolean;
  /** Arguments that select this data folder on a later start. Empty for the default folder. */
  readonly dataDirArgs: readonly string[];
}

export interface LaunchEnvironment {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The OS's per-user application data folder. */
  readonly appData: string;
}

/**
 * Parses the command line. It also contains Chromium's switches, so only known options are read. Options after a deep
 * link are ignored, because the link's author may have injected them.
 */
export function launchOf(argv: readonly string[], surroundings: LaunchEnvironment): Launch {
  const { trusted, fromLink } = splitAtLink(argv);
  const options = knownOptions(trusted);
  const asked = options.dataDir ?? surroundings.env['RINGLEAF_DATA_DIR'];
  const given = asked === undefined || asked === '' ? null : asked;
  const team = options.team ?? surroundings.env['RINGLEAF_TEAM'];
  const { appData, env } = surroundings;
  const usual = process.platform === 'win32' ? windowsDataDir(appData, env) : join(appData, 'Ringleaf');
  const dataDir = resolve(given ?? usual);
  return {
    dataDir,
    memberArgs: ['--data-dir', dataDir, ...options.rest],
    link: deepLinkIn(fromLink),
    ...(team !== undefined && team !== '' && { team }),
    hidden: trusted.includes(HIDDEN_SWITCH),
    dataDirArgs: dataDir === resolve(usual) ? [] : ['--data-dir', dataDir],
  };
}

/** Arguments for a relaunch, with a visible window and the new deep link, if any. */
export function relaunchArgs(argv: readonly string[], link: DeepLink | null): string[] {
  const kept = splitAtLink(argv).trusted.filter((argument) => argument !== HIDDEN_SWITCH);
  return link === null ? kept : [...kept, formatDeepLink(link)];
}

/**
 * The team that a second instance sent as its `additionalData`. Its `argv` cannot tell: Chromium adds switches, and
 * separates options from their values.
 */
export function teamSentIn(data: unknown): string | undefined {
  const team = typeof data === 'object' && data !== null && 'team' in data ? data.team : undefined;
  return typeof team === 'string' ? team : undefined;
}

/** The names of the given options that only a starting member reads. */
export function startOptionsOf({ memberArgs }: Launch): readonly string[] {
  return [...WITH_VALUE, ...FLAGS].filter((name) => name !== '--data-dir' && memberArgs.includes(name));
}

/**
 * Splits the arguments at the first deep link. The value of `--join` is an invite, not a link. It is rewritten to
 * `--join=INVITE`, because Electron on Windows refuses to start if an argument follows a URL.
 */
function splitAtLink(argv: readonly string[]): { trusted: readonly string[]; fromLink: readonly string[] } {
  const trusted: string[] = [];
  let option: string | undefined;
  for (const [at, argument] of argv.entries()) {
    if (option === '--join') trusted.splice(-1, 1, `${option}=${argument}`);
    else if (looksLikeDeepLink(argument)) return { trusted, fromLink: argv.slice(at) };
    else trusted.push(argument);
    option = option === undefined && WITH_VALUE.includes(argument) ? argument : undefined;
  }
  return { trusted, fromLink: [] };
}

function knownOptions(argv: readonly string[]): {
  dataDir: string | undefined;
  team: string | undefined;
  rest: string[];
} {
  const rest: string[] = [];
  let dataDir: string | undefined;
  let team: string | undefined;
  for (let at = 0; at < argv.length; at += 1) {
    const [name = '', inline] = splitOption(argv[at] ?? '');
    if (FLAGS.includes(name) && inline === undefined) rest.push(name);
    if (!WITH_VALUE.includes(name)) continue;
    const value = inline ?? argv[(at += 1)];
    if (value === undefined) continue;
    if (name === '--data-dir') dataDir = value;
    else if (name === '--team') team = value;
    else rest.push(name, value);
  }
  return { dataDir, team, rest };
}

function splitOption(argument: string): readonly [string, string?] {
  const equals = argument.indexOf('=');
  if (!argument.startsWith('--') || equals < 0) return [argument];
  return [argument.slice(0, equals), argument.slice(equals + 1)];
}
