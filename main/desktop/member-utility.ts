import { existsSync, rmSync } from 'node:fs';
import { type MessagePortMain, utilityProcess } from 'electron';
import * as v from 'valibot';
import { APP_VARIABLE } from '../base/device/own-command.ts';
import { parseJsonOrNull } from '../base/formats/parse.ts';
import type { LinkPort } from './member-link.ts';
import type { MemberEvents, MemberProcess } from './member-host.ts';

/** Windows offers to kill a program that has not answered the end of the session within 5 s. */
const STOP_SYNC_MAX_MS = 4_000;
const STOP_SYNC_POLL_MS = 10;
/** Node's diagnostic report also lists the environment and the arguments, which may hold a passphrase or an invite. */
const reportSchema = v.object({ header: v.object({ event: v.string() }) });

export interface UtilityMember extends MemberProcess<MessagePortMain> {
  /**
   * Stops the member, and blocks until it has stopped, for at most 4 s. The app must exit afterwards.
   * @param doneFile The member creates this file when it exits, because a blocked thread receives no messages.
   */
  readonly stopSync: (doneFile: string) => void;
}

export interface MemberEntry {
  /** The built `main/server/member/utility-entry.ts`. */
  readonly file: string;
  readonly args: readonly string[];
  /** Receives the member's stdout and stderr, which mostly contain its log. */
  readonly onOutput: (text: string) => void;
  /** Called when V8 ends the member. Its exit is reported afterwards. */
  readonly onFatalError: (facts: { readonly location: string; readonly reason: string | undefined }) => void;
}

/** Starts the member in a utility process, isolated from the window and the main process. */
export function spawnMember(entry: MemberEntry, events: MemberEvents): UtilityMember {
  const env = { ...process.env, [APP_VARIABLE]: process.execPath };
  const child = utilityProcess.fork(entry.file, [...entry.args], {
    // eslint-disable-next-line ringleaf/no-bare-text -- a process name
    serviceName: 'Ringleaf member',
    stdio: 'pipe',
    env,
  });
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (bytes: Buffer) => entry.onOutput(bytes.toString('utf8')));
  let running = true;
  child.on('message', events.onMessage);
  // Without a listener, this event would throw, and Electron would show its own dialog.
  child.on('error', (_type, location, report) =>
    entry.onFatalError({ location, reason: parseJsonOrNull(reportSchema, report)?.header.event }),
  );
  child.on('exit', (code) => {
    running = false;
    events.onExit(code);
  });
  const post = (message: object): void => {
    if (running) child.postMessage(message);
  };
  return {
    askToStop: () => post({ type: 'stop' }),
    stopSync: (doneFile) => {
      const { pid } = child;
      if (!running || pid === undefined) return;
      // An earlier file would end the wait at once, so a wait whose file cannot be removed relies on the process id.
      const isFileUsable = removeFile(doneFile);
      post({ type: 'stop', doneFile });
      blockUntil(() => (isFileUsable && existsSync(doneFile)) || !isAlive(pid));
      removeFile(doneFile);
    },
    kill: () => {
      if (running) forceKill(child.pid);
    },
    addClient: (port, client) => child.postMessage({ type: 'client', ...client }, [port]),
    setHidden: (isHidden) => post({ type: isHidden ? 'hidden' : 'shown' }),
    setAsleep: (isAsleep) => post({ type: isAsleep ? 'suspend' : 'resume' }),
    unlock: (passphrase) => post({ type: 'unlock', passphrase }),
    answer: post,
  };
}

function blockUntil(isDone: () => boolean): void {
  const deadline = performance.now() + STOP_SYNC_MAX_MS;
  const cell = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  while (!isDone() && performance.now() < deadline) Atomics.wait(cell, 0, 0, STOP_SYNC_POLL_MS);
}

/** Returns `false` if the file remains. */
function removeFile(file: string): boolean {
  try {
    rmSync(file, { force: true });
    return true;
  } catch {
    return false;
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** `UtilityProcess.kill` sends SIGTERM, which a hung process cannot handle. */
function forceKill(pid: number | undefined): void {
  if (pid === undefined) return;
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // The process has just exited, and its `exit` event will follow.
  }
}

/** Adapts an Electron port for `MemberLink`. */
export function linkPortOf(port: MessagePortMain): LinkPort {
  return {
    onMessage: (handler) => {
      port.on('message', ({ data }) => handler(data));
      port.start();
    },
    onClose: (handler) => void port.on('close', handler),
    send: (frame) => port.postMessage(frame),
    close: () => port.close(),
  };
}
