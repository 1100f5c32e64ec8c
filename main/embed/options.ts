/** Checks the names and types of options, and converts them to the flags of `ringleaf start`, whose parser checks the values. */
import type { MemberOptions } from './member-types.ts';

/** The validator of an option. The error message quotes `expected`. */
export type Rule = readonly [expected: string, accepts: (value: unknown) => boolean];

export const DEFAULT_TEAM_NAME = 'Ringleaf';

const isText = (value: unknown): boolean => typeof value === 'string';
const LOG_LEVELS: readonly unknown[] = ['debug', 'info', 'warn', 'error'];
const TEXT: Rule = ['a string', isText];
const LIST: Rule = ['a string or an array of strings', (value) => [value].flat().every(isText)];
const NUMBER: Rule = ['a number', Number.isFinite];
const FLAG: Rule = ['a boolean', (value) => typeof value === 'boolean'];

export const MEMBER_RULES: Readonly<Record<keyof MemberOptions, Rule>> = {
  dataDir: ['the path of a folder', (value) => isText(value) && value !== ''],
  team: TEXT,
  name: TEXT,
  person: TEXT,
  createTeam: TEXT,
  partitions: NUMBER,
  join: TEXT,
  listen: LIST,
  peer: LIST,
  announce: LIST,
  mdns: FLAG,
  dht: FLAG,
  relay: FLAG,
  keepEverything: FLAG,
  http: TEXT,
  httpHost: LIST,
  tlsCert: TEXT,
  tlsKey: TEXT,
  phones: TEXT,
  zone: TEXT,
  weight: NUMBER,
  machine: TEXT,
  newIdentity: FLAG,
  passphrase: TEXT,
  onLog: ['a function', (value) => typeof value === 'function'],
  logLevel: [`one of ${LOG_LEVELS.join(', ')}`, (value) => LOG_LEVELS.includes(value)],
};

/** @throws TypeError for an unknown or mistyped option. */
export function checkOptions(subject: string, options: unknown, rules: Readonly<Record<string, Rule>>): void {
  if (typeof options !== 'object' || options === null || Array.isArray(options))
    throw new TypeError(`${subject} takes an object of options.`);
  for (const [name, value] of Object.entries(options)) {
    const rule = Object.hasOwn(rules, name) ? rules[name] : undefined;
    if (rule === undefined)
      throw new TypeError(`${subject} has no option "${name}". Its options are: ${Object.keys(rules).join(', ')}.`);
    const [expected, accepts] = rule;
    if (value !== undefined && !accepts(value)) throw new TypeError(`${name} must be ${expected}.`);
  }
}

/** Unlike the command's defaults, these keep the member off the network. */
export function toFlags(options: Omit<MemberOptions, 'passphrase' | 'onLog' | 'logLevel'>): readonly string[] {
  const { mdns = false, dht = false, ...rest } = options;
  const isLocal = [rest.listen ?? []].flat().length === 0;
  const loopback = isLocal && { listen: '/ip4/127.0.0.1/tcp/0', phones: rest.phones ?? '127.0.0.1:0' };
  return Object.entries({ ...rest, ...loopback, noMdns: !mdns, noDht: !dht }).flatMap(([name, value]) => {
    if (value === undefined || value === false) return [];
    return value === true ? [flagOf(name)] : [value].flat().map((one) => `${flagOf(name)}=${one}`);
  });
}

/** Replaces the flags in a member's message with the names of options, except in a command that it suggests. */
export function withOptionNames(message: string): string {
  return message.replaceAll(
    /ringleaf start .*|(?<![^\s"])--[a-z-]+/g,
    (text) => Object.keys(MEMBER_RULES).find((name) => flagOf(name) === text) ?? text,
  );
}

function flagOf(name: string): string {
  return `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
