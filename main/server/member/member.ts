/**
 * The composition root of a member process. It opens the data folder first, which keeps other processes out. Then it
 * starts the engine and the network if there is a team, and finally opens the client endpoints.
 */
import { chmod } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readResourceSync } from '../../base/disk/app-resources.ts';
import { codeOf } from '../../base/disk/local-file.ts';
import { createDispatch, type Dispatch } from '../api/dispatch.ts';
import { socketGuard, tcpGuard } from '../api/http/guard.ts';
import { startHttp, type HttpServer, type HttpInit } from '../api/http/http-server.ts';
import { serveFiles } from '../api/http/static-files.ts';
import type { WindowTeams } from '../api/team-dispatch.ts';
import { Certificate } from '../api/tls/certificate.ts';
import { openTokensFile } from '../api/tokens/tokens.ts';
import { FIRST_TEAM } from '../../base/device/team-list.ts';
import { explainFolderError } from '../status/folder.ts';
import { openPhonesFile, OwnPhones } from '../api/phone/own-phones.ts';
import {
  httpPort,
  httpToken,
  isServed,
  saveHttpPort,
  makeDataDir,
  removeStaleSocket,
  STORE_DIR,
} from '../../base/device/data-dir.ts';
import { socketPath } from '../../base/device/data-dir-name.ts';
import type { Parts } from '../../base/engine/engine.ts';
import { redactedWhile } from '../../base/engine/log-redaction.ts';
import { DataFiles } from '../../base/runtime/data-files.ts';
import { type Log, Scope } from '../../base/runtime/scope.ts';
import type { KeySources } from '../../base/device/key-secrets.ts';
import { stablePort } from '../../base/device/listen-ports.ts';
import { machineId } from '../../base/device/machine-id.ts';
import { inUse, openFolder } from './open-folder.ts';
import { LocalState } from './local-state.ts';
import type { StartOptions } from '../../base/device/options.ts';
import { OwnNames } from '../../base/device/own-names.ts';
import { OwnMachine } from '../../base/device/own-machine.ts';
import { openPlace } from '../../base/device/own-place.ts';
import { realParts } from './parts.ts';
import { peerWarnings } from '../../base/device/peer-address.ts';
import { StartError } from '../../base/engine/start-error.ts';
import { openBackend, type MemberBackend } from './member-backend.ts';
import { messageOf } from '../../shared/message-of.ts';
import type { ApiEvent } from '../../contract/index.ts';

export interface ReadyLine {
  readonly event: 'ready';
  readonly pid: number;
  readonly memberId: string;
  readonly teamId: string | null;
  readonly http: string | null;
  readonly ui: string | null;
  readonly listen: readonly string[];
  readonly dataDir: string;
}

export interface Member {
  /** The current values. `listen` is empty until the member is online. */
  readonly ready: ReadyLine;
  readonly dispatch: Dispatch;
  readonly backend: MemberBackend;
  /** Resolves when the network has started. A rejection is fatal for the member. */
  readonly online: Promise<void>;
  /** Shuts down cleanly. Repeated calls return the same promise. */
  stop(): Promise<void>;
}

// These relative paths resolve correctly from both `main/server/member/` and the bundle in `dist/main/`.
/** The bundles are in `dist/main`. */
const PROJECT_ROOT = new URL(import.meta.url.endsWith('.ts') ? '../../../' : '../../', import.meta.url);
const PACKAGE_FILE = new URL('package.json', PROJECT_ROOT);
const INTERFACE_DIR = fileURLToPath(new URL('dist/renderer', PROJECT_ROOT));

/** @param asking Unlocks the device's key if it is encrypted. @throws StartError with the exit code. */
export async function startMember(
  options: StartOptions,
  log: Log,
  asking: KeySources,
  parts: Parts = realParts,
  teams?: WindowTeams,
): Promise<Member> {
  const { dataDir } = options;
  if (await isServed(dataDir)) throw inUse(dataDir);
  // Checked first, so that a wrong file does not use up an invite.
  const certificate = options.tls && new Certificate(parts.clock, options.tls);
  // A late renewal, or a clock that is not set yet, must not keep an existing replica offline.
  await certificate?.load({ acceptsAnyDate: existsSync(join(dataDir, STORE_DIR)) }).catch((error: unknown) => {
    throw new StartError(1, messageOf(error));
  });
  const { backend, dispatch, phones } = await openMember(options, log, asking, parts, teams);
  return backend.scope.start(async (scope) => {
    certificate?.keepLoaded(scope);
    const token = await httpToken(dataDir);
    const serveFile = serveFiles(INTERFACE_DIR);
    const http = await openEndpoints(scope, {
      options,
      dispatch,
      backend,
      serveFile,
      token,
      teams,
      certificate,
      onConnection: (socket) => backend.attendance.track(socket),
    });
    await phones.begin({ dispatch, serveFile, teamId: () => backend.team()?.teamId });
    const url = http?.address ?? null;
    if (url !== null) backend.servesAt(url, certificate);
    const teamQuery = teams === undefined || teams.id === FIRST_TEAM ? '' : `&team=${teams.id}`;
    const online = backend.online();
    online.catch(() => undefined);
    return {
      get ready(): ReadyLine {
        return {
          event: 'ready',
          pid: process.pid,
          memberId: backend.memberId,
          teamId: backend.team()?.teamId ?? null,
          http: url,
          ui: url === null ? null : `${url}/?token=${token}${teamQuery}`,
          listen: backend.listen(),
          dataDir,
        };
      },
      dispatch,
      backend,
      online,
      stop: () => scope.stop(),
    };
  });
}

/** Like `startMember`, but opens no endpoint for clients. `backend.scope` stops the member. */
export function openMember(
  options: StartOptions,
  plainLog: Log,
  asking: KeySources,
  parts: Parts,
  teams?: WindowTeams,
): Promise<Pick<Member, 'backend' | 'dispatch'> & { readonly phones: OwnPhones }> {
  const { dataDir } = options;
  const handlers = new Set<(event: ApiEvent) => void>();
  const emit = (event: ApiEvent): void => handlers.forEach((handler) => handler(event));
  const files = DataFiles.locked(dataDir);
  const log = redactedWhile(() => files.hasKey, plainLog);
  return new Scope({ clock: parts.clock, log, emit, files }).start(async (scope) => {
    await makeDataDir(dataDir).catch(async (error: unknown) => {
      throw new StartError(5, `The data folder ${dataDir} cannot be used: ${await explainFolderError(dataDir, error)}`);
    });
    const { store, key, interrupted, setStoreOwner } = await openFolder(scope, options, asking, parts);
    const machine = await OwnMachine.open(dataDir, options.machine ?? (await machineId(dataDir)), log);
    const names = await OwnNames.open(scope.files, options);
    const localState = await LocalState.open({ dataDir, parts, log, store, key, files: scope.files });
    setStoreOwner(localState);
    const place = await openPlace(scope.files, options, localState.store, key.identity.signer.member, log);
    const phonesFile = await openPhonesFile(scope.files);
    const phones = new OwnPhones(scope, { file: phonesFile, at: options.phones });
    const backend = await openBackend(scope, {
      parts,
      options,
      localState,
      interrupted,
      names,
      phones,
      phonesFile,
      tokensFile: await openTokensFile(scope.files),
      machine,
      place,
      keychain: asking.keychain,
      log,
      version: packageVersion(),
      teams: teams?.all.teamsFor(teams.id),
      onEvent(handler) {
        handlers.add(handler);
        return () => void handlers.delete(handler);
      },
    });
    for (const warning of peerWarnings(options.peers)) log('warn', warning);
    await enterTeam(backend, options, log, parts);
    return { backend, dispatch: createDispatch(backend), phones };
  });
}

/** Applies `--create-team` or `--join`. Both are ignored if this device is in a team, but apply if it was removed. */
async function enterTeam(
  backend: MemberBackend,
  options: StartOptions,
  log: Log,
  { readInvite }: Pick<Parts, 'readInvite'>,
): Promise<void> {
  const wanted = options.createTeam ?? options.join;
  if (wanted === undefined) return;
  const present = backend.team();
  const isOut = backend.membership()?.status === 'removed';
  if (present !== undefined && !isOut) {
    if (options.createTeam !== undefined && options.createTeam !== present.name) {
      throw new StartError(1, `This device is already in the team "${present.name}".`);
    }
    const reading = options.join === undefined ? undefined : readInvite(options.join);
    const isOther = reading?.ok === true && reading.teamId !== present.teamId;
    if (isOther)
      log('warn', 'This device stays in its team. To join the one of the invite, leave first.', {
        team: present.name,
        invitedTo: reading.teamName,
      });
    else log('info', 'This device is in its team already.', { team: present.name });
    return;
  }
  try {
    if (options.createTeam !== undefined) await backend.createTeam({ name: wanted, partitions: options.partitions });
    else await backend.join({ invite: wanted });
  } catch (error) {
    if (isOut) {
      // A service may still be configured with an old invite. Start anyway, so that the owner can reach the data.
      log('warn', 'This device was removed from its team, and did not get into another.', { err: error });
      return;
    }
    const code = codeOf(error);
    const exitCode = code === 'INVITER_UNREACHABLE' || code === 'CANNOT_LISTEN' ? 5 : 1;
    throw new StartError(exitCode, messageOf(error), { cause: error });
  }
}

interface EndpointsInit extends Pick<HttpInit, 'dispatch' | 'backend' | 'serveFile' | 'teams' | 'onConnection'> {
  readonly options: StartOptions;
  readonly token: string;
  readonly certificate: Certificate | undefined;
}

/** Opens the socket for the command line, and HTTP over TCP if configured. */
async function openEndpoints(
  scope: Scope,
  { options, token, certificate, ...served }: EndpointsInit,
): Promise<HttpServer | undefined> {
  const { log } = scope;
  const shared = { ...served, onUnexpected: (error: unknown) => log('error', 'A call failed.', { err: error }) };
  const path = socketPath(options.dataDir);
  if (path === undefined) log('warn', 'The path of the data folder is too long for a socket: the CLI cannot be used.');
  else {
    await removeStaleSocket(path);
    const local = await startHttp({ ...shared, listen: { path }, guard: socketGuard });
    scope.onStop(() => local.stop());
    if (process.platform !== 'win32') await chmod(path, 0o600);
  }
  if (options.http === undefined) return undefined;
  const { host, port } = options.http;
  const known = port === 0 ? await httpPort(options.dataDir) : undefined;
  const listenAt = (at: number): Promise<HttpServer> =>
    startHttp({
      ...shared,
      listen: { host, port: at },
      certificate,
      guard: (bound) => tcpGuard({ host, port: bound, token, names: options.httpHosts, certificate }),
    });
  try {
    // Another process may take the port between the check and the bind.
    const http =
      port === 0 ? await listenAt(await stablePort(host, known)).catch(() => listenAt(0)) : await listenAt(port);
    scope.onStop(() => http.stop());
    if (port === 0 && http.port !== known)
      await saveHttpPort(options.dataDir, http.port).catch((error: unknown) =>
        log('warn', 'The port of HTTP could not be kept.', { err: error }),
      );
    return http;
  } catch (error) {
    throw new StartError(5, `HTTP cannot listen on ${host}:${port}: ${messageOf(error)}`);
  }
}

function packageVersion(): string {
  return (JSON.parse(readResourceSync(PACKAGE_FILE, 'utf8')) as { readonly version: string }).version;
}
