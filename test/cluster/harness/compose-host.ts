/**
 * Imitates the `docker` commands of the operator's page, with the settings in `Dockerfile` and `compose.yaml`. A
 * container is a process group in a network namespace, with private mounts and without root. Ports are not published.
 *
 *     node compose-host.ts HOST_DIR compose up …
 *
 * `HOST_DIR` holds the volumes, the logs, and `prefixes.json` with each service's namespace. Its parent holds the
 * image's `opt`, `hosts` and `nsswitch.conf`.
 */
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { chownSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { parse } from 'yaml';
import { until } from './member-harness.ts';

interface Compose {
  readonly name: string;
  readonly services: Record<string, { environment: Record<string, string>; volumes: string[] }>;
}

const [host = '', group, verb, ...args] = process.argv.slice(2);
const source = (file: string): string => readFileSync(join(import.meta.dirname, '../../..', file), 'utf8');
const compose = parse(source('compose.yaml'), { merge: true }) as Compose;
const prefixes = JSON.parse(readFileSync(join(host, 'prefixes.json'), 'utf8')) as Record<string, string[]>;
const instructions = (start: string): string[] =>
  [...source('Dockerfile').matchAll(new RegExp(`^${start} (.*)$`, 'gm'))].map(([, rest = '']) => rest);
const execForm = (start: string): string[] => JSON.parse(instructions(start).join()) as string[];
const [uid = 0, gid = 0] = instructions('USER').join().split(':').map(Number);
const pidFile = (service: string): string => join(host, `${service}.pid`);

function interpolate(text: string): string {
  const expanded = text.replace(/\$\{(\w+)(:[-+])?([^${}]*)\}/, (_, name: string, operator: unknown, word: string) => {
    const value = process.env[name] ?? '';
    return operator === ':+' ? value && word : value || word;
  });
  return expanded === text ? text : interpolate(expanded);
}

/** The arguments for `env` that run a command in the service's container. */
function inside(service: string, command: readonly string[]): string[] {
  const [settings, prefix] = [compose.services[service], prefixes[service]];
  assert.ok(settings && prefix, `no such service: ${service}`);
  const mounts = settings.volumes.map((volume) => {
    const [name, target] = volume.split(':');
    const dir = join(host, `${compose.name}_${name}`);
    mkdirSync(dir, { recursive: true, mode: 0o700 });
    chownSync(dir, uid, gid);
    return `mkdir ${target}; mount --bind "${dir}" ${target}`;
  });
  const script = `mount -t tmpfs none /srv; ${mounts.join('; ')}; cd "${host}/.."; mount --bind opt /opt
    for file in hosts nsswitch.conf; do mount --bind $file /etc/$file; done; cd /
    exec setpriv --reuid ${uid} --regid ${gid} --clear-groups --bounding-set -all --no-new-privs env -i "$@"`;
  const env = Object.entries(settings.environment).map(([name, value]) => `${name}=${interpolate(value)}`);
  return [...prefix, 'sh', '-ec', script, 'sh', 'HOME=/home/node', ...instructions('ENV'), ...env, ...command];
}

function start(service: string): void {
  if (existsSync(pidFile(service))) return;
  const log = openSync(join(host, `${service}.log`), 'w');
  const child = spawn('env', inside(service, execForm('ENTRYPOINT')), { detached: true, stdio: ['ignore', log, log] });
  writeFileSync(pidFile(service), String(child.pid));
  child.unref();
}

function isRunning(pid: number): boolean {
  try {
    return !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
}

async function stop(service: string, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
  if (!existsSync(pidFile(service))) return;
  const pid = Number(readFileSync(pidFile(service), 'utf8'));
  if (isRunning(pid)) process.kill(signal === 'SIGKILL' ? -pid : pid, signal);
  await until(`${service} stops`, async () => !isRunning(pid));
  rmSync(pidFile(service));
}

if (group === 'volume' && verb === 'rm') {
  for (const volume of args) rmSync(join(host, volume), { recursive: true });
} else if (verb === 'exec') {
  const [service = '', ...command] = args.slice(args[0] === '-T' ? 1 : 0);
  process.exitCode = spawnSync('env', inside(service, command), { stdio: 'inherit' }).status ?? 1;
} else {
  const { values, positionals } = parseArgs({ args, strict: false });
  const services = positionals.length > 0 ? positionals : Object.keys(prefixes);
  assert.match(`${group} ${verb}`, /^compose (up|down|rm|kill)$/);
  for (const service of services) {
    // A new image recreates the container.
    if (verb !== 'up' || values['build'] === true) await stop(service, verb === 'kill' ? 'SIGKILL' : 'SIGTERM');
    if (verb === 'up') start(service);
  }
  for (const service of values['wait'] === true ? services : []) {
    const check = inside(service, execForm('HEALTHCHECK .* CMD'));
    await until(`${service} is healthy`, async () => spawnSync('env', check).status === 0);
  }
}
