/**
 * The container's entry point. It runs `ringleaf start`, and forms one team with the containers that mount the same
 * shared volume. With the argument `ready`, it is the health check. The image holds this file alone, so it imports
 * only types from the project.
 *
 *     machine       the machine id of all containers on this host
 *     founded       exists once any of them has been in a team
 *     NAME.request  NAME has no team
 *     NAME.invite   a single-use invite for NAME, from any running member
 */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, linkSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request, type IncomingMessage } from 'node:http';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Result } from '../contract/index.ts';

const SHARED = '/srv/shared';
const POLL_MS = 1_000;
const INVITE_LIFETIME_S = 300;

// `ringleaf start` must not inherit the team's name: it would create a team on every empty volume.
const { RINGLEAF_CREATE_TEAM: teamName = '', ...env } = process.env;
const name = env['RINGLEAF_NAME'] ?? hostname();
const founders = (env['RINGLEAF_FOUNDERS'] ?? name).split(',').map((founder) => founder.trim());
let lastMessage = '';

const has = (file: string): boolean => existsSync(join(SHARED, file));
const read = (file: string): string => readFileSync(join(SHARED, file), 'utf8');
const remove = (file: string): void => rmSync(join(SHARED, file), { force: true });

/** Creates a shared file atomically. Returns false if it exists. */
function publish(file: string, content = ''): boolean {
  if (has(file)) return false;
  const draft = `${randomUUID()}.tmp`;
  try {
    writeFileSync(join(SHARED, draft), content, { mode: 0o600, flush: true });
    linkSync(join(SHARED, draft), join(SHARED, file));
    return true;
  } catch (error) {
    if (has(file)) return false;
    throw error;
  } finally {
    remove(draft);
  }
}

/** Logs a message, unless it repeats the last one. */
function report(message: unknown): void {
  if (String(message) !== lastMessage) process.stderr.write(`ringleaf: ${String(message)}\n`);
  lastMessage = String(message);
}

async function call<T>(method: string, path: string, body?: object): Promise<T> {
  const socketPath = join(env['RINGLEAF_DATA_DIR'] ?? '', 'ringleaf.sock');
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request({ socketPath, method, path, agent: false, headers: { 'content-type': 'application/json' } }, resolve)
      .on('error', reject)
      .end(body && JSON.stringify(body));
  });
  const answer = await text(response);
  if ((response.statusCode ?? 500) >= 300) throw new Error(`${method} ${path}: ${answer}`);
  return JSON.parse(answer) as T;
}

/**
 * An empty volume does not prove that no team exists. The first founder therefore waits until every founder has
 * reported that it has none, which also holds if the shared volume was lost.
 */
function mayFound(): boolean {
  return teamName !== '' && name === founders[0] && founders.every((one) => has(`${one}.request`)) && !has('founded');
}

async function tryToEnter(): Promise<void> {
  publish(`${name}.request`);
  if (has(`${name}.invite`)) {
    try {
      await call('POST', '/v1/join', { invite: read(`${name}.invite`) });
    } finally {
      remove(`${name}.request`);
      remove(`${name}.invite`);
    }
  } else if (mayFound()) {
    await call('POST', '/v1/team', { name: teamName });
  } else {
    report(has('founded') ? 'waiting for an invite from a running member' : `waiting for ${founders.join(', ')}`);
  }
}

async function answerRequests(): Promise<void> {
  for (const file of readdirSync(SHARED).filter((one) => one.endsWith('.request'))) {
    const answer = file.replace(/request$/, 'invite');
    if (has(answer)) continue;
    const { invite, inviteId } = await call<Result<'invite'>>('POST', '/v1/invites', { expiresInS: INVITE_LIFETIME_S });
    if (!has(file) || !publish(answer, invite)) await call('DELETE', `/v1/invites/${inviteId}`);
  }
}

/** Runs until the member exits. */
async function serve(): Promise<never> {
  publish('machine', randomUUID());
  if ((env['RINGLEAF_MACHINE'] ?? '') === '') env['RINGLEAF_MACHINE'] = read('machine');
  // The operator's invite is used up once this host is in the team.
  if (has('founded')) env['RINGLEAF_JOIN'] = '';
  const member = spawn('ringleaf', ['start', ...process.argv.slice(2)], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.on(signal, () => member.kill(signal));
  member.on('exit', (code) => process.exit(code ?? 5));
  member.stdout.pipe(process.stdout);
  // The ready line follows a join with the operator's invite.
  await once(member.stdout, 'data');

  while ((await call<Result<'status'>>('GET', '/v1/status')).team === null) {
    await tryToEnter().catch(report);
    await sleep(POLL_MS);
  }
  publish('founded');
  remove(`${name}.request`);
  remove(`${name}.invite`);
  for (;;) {
    await answerRequests().catch(report);
    await sleep(POLL_MS);
  }
}

try {
  await (process.argv[2] === 'ready' ? call('GET', '/readyz') : serve());
} catch (error) {
  report(error);
  process.exit(1);
}
