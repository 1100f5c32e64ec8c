/** The options of `start`: command line first, then `RINGLEAF_<NAME>`, then the default. */
import { hostname } from 'node:os';
import { isIP } from 'node:net';
import { resolve } from 'node:path';
import { domainToASCII } from 'node:url';
import { parseArgs, type ParseArgsOptionsConfig } from 'node:util';
import {
  ADDRESS_BYTES_MAX,
  MACHINE_BYTES_MAX,
  MEMBER_NAME_BYTES_MAX,
  PARTITIONS_FOUNDED_MAX,
  TEAM_NAME_BYTES_MAX,
  WEIGHT_MAX,
  ZONE_BYTES_MAX,
} from '../../../p2p/bounds.ts';
import { isPersonName } from '../../../p2p/index.ts';
import { tcpMultiaddr } from '../formats/dial-address.ts';
import { PORT_MAX } from '../formats/multiaddr.ts';
import { isTitle, PERSON_ERROR, normalizeName, titleError } from '../formats/names.ts';
import { dataDirOf, type Env } from './data-dir-name.ts';
import { FLAG_OPTIONS, LIST_OPTIONS, TEXT_OPTIONS } from './option-names.ts';
import { chosenTeamDir } from './team-list.ts';
import { StartError } from '../engine/start-error.ts';
import { messageOf } from '../../shared/message-of.ts';

export interface StartOptions {
  readonly dataDir: string;
  readonly name: string;
  /** True if `name` was given explicitly and is not just the host name. */
  readonly isNamed: boolean;
  /** The user's name. `null` clears it, and `undefined` leaves it unchanged. */
  readonly person: string | null | undefined;
  readonly createTeam: string | undefined;
  readonly join: string | undefined;
  readonly listen: readonly string[];
  readonly peers: readonly string[];
  /** Relay for the team in this run, whatever the saved setting says. */
  readonly relay: boolean;
  /** Switches on the saved setting that makes this device fetch every file of the team. */
  readonly keepEverything: boolean;
  /** Multiaddrs to name in the member record and in invites, beside those listened on. */
  readonly announce: readonly string[];
  readonly mdns: boolean;
  readonly dht: boolean;
  readonly http: { readonly host: string; readonly port: number } | undefined;
  /** Further values of `Host` that HTTP accepts, as lowercase `NAME[:PORT]`. */
  readonly httpHosts: readonly string[];
  /** Absolute paths of PEM files. With them, `http` serves only HTTPS. */
  readonly tls: { readonly certFile: string; readonly keyFile: string } | undefined;
  /** Omits the token from the ready line on a terminal too. */
  readonly hideToken: boolean;
  /** Keep the other teams running, instead of exiting, while the key cannot be unlocked. */
  readonly waitIfLocked: boolean;
  /** The phone server's address. `undefined` selects this computer's LAN address. */
  readonly phones: { readonly host: string; readonly port: number } | undefined;
  /** `null` clears the saved zone, and `undefined` leaves it unchanged. */
  readonly zone: string | null | undefined;
  /** `undefined` leaves the saved weight unchanged. */
  readonly weight: number | undefined;
  /** `undefined` selects this computer's machine id. */
  readonly machine: string | undefined;
  readonly partitions: number;
  readonly open: boolean;
  /** Become a new member and keep the records. It is a one-time action, so it has no environment variable. */
  readonly newIdentity: boolean;
  /** Restore the key file from the unlock words. It has no environment variable either. */
  readonly recover: boolean;
}

const LISTEN_DEFAULT = ['/ip4/0.0.0.0/tcp/0', '/ip6/::/tcp/0'];
const PARTITIONS_DEFAULT = 1_024;
const ANNOUNCED_MAX = 4;

/** @throws StartError with exit code 1, naming the invalid option. */
export function parseStartOptions(argv: readonly string[], env: Env): StartOptions {
  const given = readArgv(argv);
  const text = (name: (typeof TEXT_OPTIONS)[number]): string | undefined => given.get(name)?.[0] ?? fromEnv(env, name);
  const list = (name: (typeof LIST_OPTIONS)[number]): readonly string[] =>
    given.get(name) ??
    fromEnv(env, name)
      ?.split(',')
      .map((part) => part.trim())
      .filter((part) => part !== '') ??
    [];
  const flag = (name: (typeof FLAG_OPTIONS)[number]): boolean => given.has(name) || toFlag(name, fromEnv(env, name));

  const listen = list('listen');
  const options: StartOptions = {
    dataDir: toTeamDir(dataDirOf(text('data-dir'), env), text('team')),
    name: toTitle('name', text('name') ?? (hostname() || 'this device'), MEMBER_NAME_BYTES_MAX),
    isNamed: text('name') !== undefined,
    person: toPerson(text('person')),
    createTeam: optionalTitle('create-team', text('create-team'), TEAM_NAME_BYTES_MAX),
    join: text('join'),
    listen: (listen.length > 0 ? listen : LISTEN_DEFAULT).map(toListenAddress),
    peers: list('peer').map((address) => toMultiaddr('peer', address)),
    relay: flag('relay'),
    keepEverything: flag('keep-everything'),
    announce: toAnnounced(list('announce')),
    mdns: !flag('no-mdns'),
    dht: !flag('no-dht'),
    http: toHostPort('http', text('http')),
    httpHosts: list('http-host').map(toHttpHost),
    tls: toTls(text('tls-cert'), text('tls-key')),
    hideToken: flag('hide-token'),
    waitIfLocked: flag('wait-if-locked'),
    phones: toPhonesPlace(text('phones')),
    zone: text('zone') === '' ? null : optionalTitle('zone', text('zone'), ZONE_BYTES_MAX),
    weight: toWeight(text('weight')),
    machine: optionalTitle('machine', text('machine'), MACHINE_BYTES_MAX),
    partitions: toPartitions(text('partitions')),
    open: flag('open'),
    newIdentity: given.has('new-identity'),
    recover: given.has('recover'),
  };
  if (options.createTeam !== undefined && options.join !== undefined) {
    throw new StartError(1, "--create-team and --join can't be used together");
  }
  if (options.tls !== undefined && options.http === undefined) throw new StartError(1, '--tls-cert needs --http');
  return options;
}

/**
 * The options of a further team in the same process. It inherits the device's name, place and network interfaces, and
 * takes its own ports.
 */
export function furtherOptions(lead: StartOptions, dataDir: string): StartOptions {
  const { name, isNamed, mdns, dht, zone, machine, http, httpHosts, tls, phones } = lead;
  return {
    ...parseStartOptions([], {}),
    dataDir,
    name,
    isNamed,
    mdns,
    dht,
    zone,
    machine,
    listen: [...new Set(lead.listen.map((address) => address.replace(/\d+$/, '0')))],
    http: http && { ...http, port: 0 },
    httpHosts,
    tls,
    phones: phones && { ...phones, port: 0 },
  };
}

function toTeamDir(dataDir: string, team: string | undefined): string {
  try {
    return team === undefined ? dataDir : chosenTeamDir(dataDir, team);
  } catch (error) {
    throw new StartError(1, messageOf(error));
  }
}

/** The values of each option that is given. */
function readArgv(argv: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const options: ParseArgsOptionsConfig = {};
  for (const name of [...TEXT_OPTIONS, ...LIST_OPTIONS]) options[name] = { type: 'string', multiple: true };
  for (const name of FLAG_OPTIONS) options[name] = { type: 'boolean' };
  const given = new Map<string, readonly string[]>();
  try {
    const { values } = parseArgs({ args: [...argv], options, strict: true, allowPositionals: false });
    for (const [name, value] of Object.entries(values)) given.set(name, [value].flat().map(String));
  } catch (error) {
    throw new StartError(1, `${messageOf(error).split('. ')[0] ?? ''}; "ringleaf start --help" lists the options`);
  }
  const repeated = TEXT_OPTIONS.find((name) => (given.get(name)?.length ?? 0) > 1);
  if (repeated !== undefined) throw new StartError(1, `--${repeated} is given more than once`);
  return given;
}

function fromEnv(env: Env, name: string): string | undefined {
  const value = env[`RINGLEAF_${name.replaceAll('-', '_').toUpperCase()}`];
  return value === '' ? undefined : value;
}

function toFlag(name: string, text: string | undefined): boolean {
  if (text === undefined || ['0', 'false', 'no'].includes(text.toLowerCase())) return false;
  if (['1', 'true', 'yes'].includes(text.toLowerCase())) return true;
  throw new StartError(1, `--${name}: "${text}" is neither 1 nor 0`);
}

function toTitle(option: string, text: string, bytesMax: number): string {
  const title = normalizeName(text);
  if (isTitle(title, bytesMax)) return title;
  throw new StartError(1, `--${option}: ${titleError(bytesMax)}`);
}

function optionalTitle(option: string, text: string | undefined, bytesMax: number): string | undefined {
  return text === undefined ? undefined : toTitle(option, text, bytesMax);
}

/** An empty string clears the stored name. */
function toPerson(text: string | undefined): string | null | undefined {
  if (text === undefined) return undefined;
  const person = normalizeName(text);
  if (person === '') return null;
  if (isPersonName(person)) return person;
  throw new StartError(1, `--person: ${PERSON_ERROR}`);
}

/**
 * Accepts the `/p2p/` suffix that `ready` prints. Validates now, because the member listens only once it is in a team.
 */
function toListenAddress(text: string): string {
  const [, address = '', family, host = '', port] =
    /^(\/ip([46])\/([^/]+)\/tcp\/(\d{1,5}))(?:\/p2p\/\w+)?$/.exec(text) ?? [];
  if (isIP(host) === Number(family) && Number(port) <= PORT_MAX) return address;
  throw new StartError(1, `--listen: "${text}" is not a valid listen address; use one such as /ip4/0.0.0.0/tcp/24001`);
}

function toMultiaddr(option: string, text: string): string {
  if (text.length <= ADDRESS_BYTES_MAX && /^(\/[^/\s]+)+$/.test(text)) return text;
  throw new StartError(
    1,
    `--${option}: "${text}" is not a valid multiaddr; use one such as /ip4/192.168.1.20/tcp/4001`,
  );
}

function toAnnounced(texts: readonly string[]): readonly string[] {
  if (texts.length > ANNOUNCED_MAX) throw new StartError(1, `--announce: at most ${ANNOUNCED_MAX} addresses`);
  return texts.map((text) => {
    const address = tcpMultiaddr(text);
    if (address !== undefined) return address;
    throw new StartError(
      1,
      `--announce: "${text}" is not a dialable address; use one such as /dns4/office.example.org/tcp/24001`,
    );
  });
}

/** The address goes into a QR code, so it cannot be a wildcard. */
function toPhonesPlace(text: string | undefined): StartOptions['phones'] {
  const place = toHostPort('phones', text);
  if (place?.host === '0.0.0.0' || place?.host === '::')
    throw new StartError(1, `--phones: "${text}" must be one specific address of this computer`);
  return place;
}

function toHostPort(option: string, text: string | undefined): StartOptions['http'] {
  if (text === undefined) return undefined;
  const parts = /^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$/.exec(text);
  const host = parts?.[1] ?? parts?.[2] ?? '';
  const port = Number(parts?.[3] ?? Number.NaN);
  if (port <= PORT_MAX && (host === 'localhost' || isIP(host) !== 0)) return { host, port };
  throw new StartError(1, `--${option}: "${text}" must be HOST:PORT, such as 127.0.0.1:0`);
}

/** Normalizes the name as clients do for their `Host` header. */
function toHttpHost(text: string): string {
  const [, name = '', port] = /^(\[[\da-f:.]+\]|[\p{L}\p{M}\p{N}_.-]+)(?::([1-9]\d{0,4}))?$/iu.exec(text) ?? [];
  const host = domainToASCII(name);
  if (host !== '' && Number(port ?? 0) <= PORT_MAX) return port === undefined ? host : `${host}:${port}`;
  throw new StartError(1, `--http-host: "${text}" must be NAME or NAME:PORT, such as nas.example.org:9400`);
}

/** Without `--tls-key`, the certificate's file also holds the key. */
function toTls(certFile: string | undefined, keyFile: string | undefined): StartOptions['tls'] {
  if (certFile !== undefined) return { certFile: resolve(certFile), keyFile: resolve(keyFile ?? certFile) };
  if (keyFile !== undefined) throw new StartError(1, '--tls-key needs --tls-cert');
  return undefined;
}

function toWeight(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const weight = text.trim() === '' ? Number.NaN : Number(text);
  if (weight >= 0 && weight <= WEIGHT_MAX) return weight;
  throw new StartError(1, `--weight: a number from 0 to ${WEIGHT_MAX}`);
}

function toPartitions(text: string | undefined): number {
  const count = text === undefined ? PARTITIONS_DEFAULT : /^\d{1,6}$/.test(text) ? Number(text) : 0;
  if (count >= 1 && count <= PARTITIONS_FOUNDED_MAX && Number.isInteger(Math.log2(count))) return count;
  throw new StartError(1, `--partitions: a power of two from 1 to ${PARTITIONS_FOUNDED_MAX}`);
}
