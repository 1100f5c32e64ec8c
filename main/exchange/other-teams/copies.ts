/**
 * Copies and moves to another team, as jobs. The writes are an import of the other team, which has its own plan and
 * journal. The member loads this module on first use, or if its data folder has such jobs.
 *
 *     reading ─► preview ─► copying ─► removing (a move) ─► done, stopped or failed ─► undoing ─► undone
 */
import { once } from 'node:events';
import { ApiError } from '../../contract/api-error.ts';
import type { FileImport, KeyName, Params, Result, TeamCopy } from '../../contract/index.ts';
import { NO_PROGRESS, withFailures } from '../../base/runtime/job-progress.ts';
import { type Job, STOPPED } from '../../base/runtime/job.ts';
import type { Jobs } from '../../base/runtime/jobs.ts';
import { expiryWarnings } from '../../data/expiry/warnings.ts';
import { findFolder } from '../../data/folders/find-folder.ts';
import { initializeTitle } from '../../data/folders/titles.ts';
import type { ImportJob } from '../imports/import-job.ts';
import { t } from '../../shared/messages/teams.ts';
import { COPY_STATE, type CopyState, keysFile, readSavedKeys, type SavedKeys } from './copy-record.ts';
import { eraseMoved } from './erasure.ts';
import { MovedComments } from './moved-comments.ts';
import type { CopyPorts, CopyTeam, MoveTeams } from './ports.ts';
import { removeCopied, type Removal } from './removal.ts';
import { onlyInTarget, restoreRemoved } from './restoration.ts';
import { CopySelection, copyDestinationOf } from './selection.ts';

/** The copies out of one team. The calls with an id throw ApiError `NOT_FOUND`. */
export interface Copies {
  /** @throws ApiError `BAD_REQUEST`, `NOT_FOUND`, `TEAM_UNAVAILABLE`, `NO_TEAM`, `FORBIDDEN`, `OVERLOADED`. */
  start(params: Params<'startTeamCopy'>): Promise<Result<'startTeamCopy'>>;
  list(): readonly TeamCopy[];
  run(id: string): TeamCopy;
  progress(id: string): Promise<TeamCopy>;
  stop(id: string): Promise<TeamCopy>;
  undo(id: string): Promise<TeamCopy>;
  close(): Promise<void>;
}

type CopyJob = Job<CopyState>;

const RUNNING_MAX = 4;
const FAILURES_MAX = 100;
const PROGRESS_MS = 200;

export async function startCopies(jobs: Jobs, ports: CopyPorts): Promise<Copies> {
  /** Present from the end of reading until the keys are saved. */
  const readKeysOf = new WeakMap<CopyJob, SavedKeys>();
  const runner = await jobs.open<CopyState>({
    name: 'copy',
    version: 4,
    schema: COPY_STATE,
    limits: { running: RUNNING_MAX, refusal: () => t.phrase('tooManyCopies', { max: RUNNING_MAX }) },
    unknown: () => t.phrase('unknownCopy'),
    describe: (job) => ({
      kind: 'copy',
      items: [{ bucket: job.state.bucket, key: '', folder: true }],
      details: infoOf(job),
    }),
    hasChanged: ({ written, removed }) => written + removed > 0,
    run: (job) => write(ports, job).finally(() => eraseRemoved(ports, job)),
    undo: (job) => revert(ports, job),
    // The import may have failed, or its team may be gone.
    discard: (job) =>
      findTargetImport(ports, job).then(
        ({ imported }) => imported.job.stop(),
        () => undefined,
      ),
  });
  const saveKeys = async (job: CopyJob): Promise<void> => {
    const keys = readKeysOf.get(job);
    await findTargetImport(ports, job);
    await job.makeFolder();
    if (keys !== undefined) await keysFile(job).write(keys);
    readKeysOf.delete(job);
    job.report({ phase: 'copying', done: 0, written: 0 });
  };

  return {
    async start(params) {
      const { bucket, toTitle, keys = [], folders = [], move = false, erase, dryRun = false } = params;
      if (move && erase === undefined) throw new ApiError('BAD_REQUEST', t.phrase('eraseRequired'));
      const team = ports.idOf(params.team);
      const source = await ports.team(ports.id);
      const target = await ports.team(team);
      // Two members of one team would compare each key with itself, and a move would delete the only one.
      if (source.teamId === target.teamId) throw new ApiError('BAD_REQUEST', t.phrase('sameTeam'));
      const readOnly = (move ? [target, source] : [target]).find(({ isReader }) => isReader);
      if (readOnly !== undefined) throw new ApiError('FORBIDDEN', t.phrase('readOnly', { team: readOnly.name }));
      const toBucket = toTitle === undefined ? (params.toBucket ?? bucket) : await bucketTitled(target, toTitle);
      const warnings = await expiryWarnings(target.expiry, [toBucket]);
      const isExposed = !target.isEncrypted && (await ports.hasEncryptedTeam());
      runner.checkRoom();
      const selected = { bucket, toBucket, keys, folders };
      const reading = new AbortController();
      const selection = new CopySelection(source, selected, reading.signal);
      const options = { bucket: toBucket, items: selection.items(), fallback: true };
      const imported = target.imports.create(options);
      const counts = { notes: 0, records: 0, pictures: 0, files: 0, bytes: 0 };
      const tally = { ...NO_PROGRESS, counts, written: 0, unchanged: 0, removed: 0, shared: 0, kept: 0 };
      const references = {
        targetTeamId: target.teamId,
        importId: imported.job.id,
        unread: { failures: [], failed: 0 },
      };
      const job = runner.create({
        team,
        teamName: target.name,
        bucket,
        toBucket,
        ...(toTitle !== undefined && { toTitle }),
        move,
        ...(move && { erase: erase === true, erased: 0 }),
        ...tally,
        ...references,
        phase: 'reading',
      });
      const read = async (): Promise<void> => {
        job.signal.addEventListener('abort', () => reading.abort(job.signal.reason));
        imported.preview();
        const previewed = await follow(job, imported);
        readKeysOf.set(job, { selected, copied: selection.copied });
        job.report({ unread: withFailures(job.state.unread, selection.failures) });
        job.report({ ...tallyOf(job, previewed), ...(selection.isMaybeStale && { maybeStale: true }) });
      };
      if (dryRun) job.preview(read);
      else job.run(() => read().then(() => saveKeys(job)));
      return {
        ...infoOf(job),
        ...warnings,
        ...(isExposed && { encryptionWarning: t('plainTarget', { team: target.name }) }),
      };
    },
    list: () => runner.list().map(infoOf),
    run(id) {
      const job = runner.get(id);
      expect(job, job.status === 'preview');
      job.run(saveKeys);
      job.report({ phase: 'copying' });
      return infoOf(job);
    },
    progress: async (id) => infoOf(await runner.get(id).progress()),
    stop: async (id) => infoOf(await runner.get(id).stop()),
    async undo(id) {
      const job = runner.get(id);
      expect(job, job.isSaved && job.status !== 'running');
      return infoOf(await job.undo());
    },
    close: () => runner.close(),
  };
}

async function bucketTitled(team: CopyTeam, title: string): Promise<string> {
  const { existing, bucket } = await findFolder(team.engine, team, title);
  if (existing.length > 1) throw new ApiError('BAD_REQUEST', t.phrase('ambiguousTitle', { team: team.name, title }));
  return bucket;
}

function infoOf({ id, status, error, isSaved, state: all }: CopyJob): TeamCopy {
  const { phase, targetTeamId: _, importId: __, unread: ___, areLinksIncomplete, ...info } = all;
  const isRunning = status === 'open' || status === 'previewing' || status === 'running';
  const state = isRunning ? phase : status === 'undone' && info.failed > 0 ? 'failed' : status;
  return {
    id,
    state,
    ...info,
    ...(areLinksIncomplete === true && { linksIncomplete: true }),
    ...(status === 'stopped' && !isSaved && { written: 0 }),
    ...(error && { error }),
  };
}

async function write(ports: CopyPorts, job: CopyJob): Promise<void> {
  const { target, imported } = await findTargetImport(ports, job);
  const { toBucket, toTitle: title = toBucket } = job.state;
  if (title !== toBucket) await initializeTitle(target.engine, { bucket: toBucket, title, formerTitles: [] });
  if (imported.job.status === 'preview') imported.run();
  const result = await follow(job, imported);
  if (!job.state.move) return;
  const source = await ports.team(ports.id);
  const { selected, copied } = await readSavedKeys(job);
  await job.checkpoint({ phase: 'removing', done: 0, total: copied.length, removed: 0, shared: 0 });
  const failed = new Set(result.failures.map(({ key }) => key));
  const keys = new Set(selected.keys);
  await removeCopied(
    {
      source,
      target,
      targetOf: (name) => copyDestinationOf(name, selected),
      // The import names only its first failures.
      hasFailed: ({ key }) => failed.has(key) || result.failed > result.failures.length,
      isSelected: ({ bucket, key }: KeyName) =>
        bucket === selected.bucket && (keys.has(key) || selected.folders.some((prefix) => key.startsWith(prefix))),
      isNamed: ({ bucket, key }) => bucket === selected.bucket && keys.has(key),
      job,
      erases: job.state.erase === true,
      signal: job.signal,
      onResults: (results) => count(job, results),
    },
    copied,
  );
}

/** Also runs after a stop or a failure, for the records that were deleted until then. */
async function eraseRemoved(ports: CopyPorts, job: CopyJob): Promise<void> {
  if (job.state.erase !== true || job.isStoppedForUndo) return;
  const { erased, failures } = await eraseMoved(await teamsOf(ports, job), job, job.signal);
  // A restart resets `removed`, and the run may have ended before it counted again.
  const removed = Math.max(job.state.removed, erased + failures.length);
  job.report({ removed, erased, ...withFailures(job.state, failures) });
}

/** The source is restored first, so that a failure leaves the keys in both teams. */
async function revert(ports: CopyPorts, job: CopyJob): Promise<void> {
  const { signal } = job;
  const teams = await teamsOf(ports, job);
  const { source } = teams;
  const places = await restoreRemoved(teams, job, signal);
  job.report({ removed: 0, ...(job.state.erased !== undefined && { erased: 0 }) });
  const { target, imported } = await findTargetImport(ports, job);
  await imported.job.stop();
  const { selected, copied } = await readSavedKeys(job);
  const comments = await MovedComments.open(source, target, job);
  await comments.restore();
  await imported.undo([
    ...(await onlyInTarget(
      { source, target, targetOf: (name) => copyDestinationOf(name, selected), signal },
      copied,
      places,
    )),
    ...(await comments.commentedInTarget(imported.job)),
  ]);
  const { failures, failed, kept = 0 } = await follow(job, imported);
  await comments.eraseCopies();
  job.report({ failures, failed, kept });
}

/** Mirrors the import's progress until it rests. @throws its error, or the signal's reason. */
async function follow(job: CopyJob, imported: ImportJob): Promise<FileImport> {
  const { signal } = job;
  const aborted = once(signal, 'abort');
  while (imported.job.isRunning && !signal.aborted) {
    job.report(tallyOf(job, imported.info));
    await Promise.race([imported.job.progress(PROGRESS_MS), aborted]);
  }
  if (signal.reason === STOPPED) await imported.job.stop();
  const { state, error } = imported.info;
  job.report(tallyOf(job, imported.info));
  signal.throwIfAborted();
  if (error !== undefined) throw new ApiError(error.code, error.phrase ?? error.message);
  if (state === 'stopped') throw STOPPED;
  return imported.info;
}

function tallyOf({ state: { unread } }: CopyJob, info: FileImport): Partial<CopyState> {
  const { done, total, counts, written, unchanged } = info;
  const failures = [...unread.failures, ...info.failures].slice(0, FAILURES_MAX);
  const areLinksIncomplete = info.linksIncomplete === true;
  return { done, total, counts, written, unchanged, failures, failed: unread.failed + info.failed, areLinksIncomplete };
}

function count(job: CopyJob, results: readonly Removal[]): void {
  const countOf = (kind: Removal): number => results.filter((result) => result === kind).length;
  const { done, removed, shared } = job.state;
  const failures = results.filter((result) => typeof result === 'object');
  job.report({
    done: done + results.length,
    removed: removed + countOf('removed'),
    shared: shared + countOf('shared'),
    ...withFailures(job.state, failures),
  });
}

async function teamsOf(ports: CopyPorts, job: CopyJob): Promise<MoveTeams> {
  return { source: await ports.team(ports.id), openTarget: () => findTarget(ports, job) };
}

async function findTarget(ports: CopyPorts, { state }: CopyJob): Promise<CopyTeam> {
  const target = await ports.team(state.team);
  if (target.teamId !== state.targetTeamId) throw new ApiError('NOT_FOUND', t.phrase('unknownCopy'));
  return target;
}

async function findTargetImport(ports: CopyPorts, job: CopyJob): Promise<{ target: CopyTeam; imported: ImportJob }> {
  const target = await findTarget(ports, job);
  const imported = target.imports.find(job.state.importId);
  if (imported === undefined) throw new ApiError('NOT_FOUND', t.phrase('unknownCopy'));
  return { target, imported };
}

function expect(job: CopyJob, isAllowed: boolean): void {
  if (!isAllowed) throw new ApiError('BAD_REQUEST', t.phrase('wrongState', { state: infoOf(job).state }));
}
