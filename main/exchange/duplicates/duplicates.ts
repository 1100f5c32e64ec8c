/** Duplicates of a table or top-level folder, as jobs. Each is an import whose items are read from the same team. */
import * as v from 'valibot';
import { createImportUndoId } from '../../../p2p/write-id.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Params } from '../../contract/index.ts';
import { type Failures, PROGRESS, reported, withFailures } from '../../base/runtime/job-progress.ts';
import type { Job } from '../../base/runtime/job.ts';
import type { Jobs } from '../../base/runtime/jobs.ts';
import { hasNoLiveKeys, isKnownEmpty, isNewBucket } from '../../data/columns/contents.ts';
import { readSchema } from '../../data/columns/schemas.ts';
import type { Files } from '../../data/files/files.ts';
import { copyProperties, type PropertyPorts } from '../../data/folder-properties/properties.ts';
import { findFolder, type FindPorts } from '../../data/folders/find-folder.ts';
import { keepFolder, MADE_NAME_BYTES_MAX } from '../../data/folders/made-folders.ts';
import { initializeTitle, readTitle } from '../../data/folders/titles.ts';
import { t } from '../../shared/messages/errors.ts';
import { undoImport } from '../import-bases/bases.ts';
import { ImportJob } from '../imports/import-job.ts';
import type { ImportTeam } from '../imports/ports.ts';
import type { Item } from '../imports/reader.ts';
import type { ImportState } from '../imports/record.ts';
import { NO_IMPORT_TALLY } from '../imports/tally.ts';

export interface Duplicates {
  /** Returns the job's id. @throws ApiError `NOT_FOUND`, `KEY_EXISTS`, `OVERLOADED`. */
  start(params: Params<'duplicateFolder'>): Promise<string>;
}

type DuplicateTeam = ImportTeam & FindPorts & PropertyPorts & { readonly files: Pick<Files, 'read'> };

interface State extends ImportState {
  readonly source: string;
  readonly title: string;
  /** The source's keys that could not be read. */
  readonly unread: Failures;
}

const STATE = reported<State>({
  ...PROGRESS,
  bucket: v.string(),
  source: v.string(),
  title: v.string(),
  unread: v.object({ failures: PROGRESS.failures, failed: v.number() }),
});
const RUNNING_MAX = 4;
const NUMBER_MAX = 1_000;
const FAILURES_MAX = 100;

export async function openDuplicates(jobs: Jobs, team: DuplicateTeam): Promise<Duplicates> {
  const { engine } = team;
  const runner = await jobs.open<State>({
    name: 'duplicate',
    version: 3,
    schema: STATE,
    limits: { running: RUNNING_MAX },
    describe: ({ state: { source, bucket, title } }) => ({
      kind: 'duplicate',
      items: [{ bucket: source, key: '', folder: true }],
      details: { bucket, title },
    }),
    // The folder is created before its first key.
    hasChanged: () => true,
    async run(job) {
      await createFolder(team, job.state);
      await new ImportJob(team, job).runPlan(false);
      const { unread, failures, failed } = job.state;
      job.report({
        failures: [...unread.failures, ...failures].slice(0, FAILURES_MAX),
        failed: unread.failed + failed,
      });
    },
    async undo(job) {
      const { bucket } = job.state;
      await undoImport(team, job, { fallback: true, keeps: [], writeId: createImportUndoId(job.id) });
      if (await isKnownEmpty(engine, bucket)) await keepFolder(engine, bucket, false);
    },
  });

  function begin(source: string, bucket: string, title: string): string {
    const counts = { notes: 0, records: 0, pictures: 0, files: 0, bytes: 0 };
    const found = { total: 0, counts, tables: [], leftOut: [], leftOutCounts: {} };
    const options = { prefix: '', fallback: true, isCopy: true } as const;
    const unread = { failures: [], failed: 0 };
    runner.checkRoom();
    const job = runner.create({ ...found, ...NO_IMPORT_TALLY, ...options, source, bucket, title, unread });
    new ImportJob(team, job, { items: readItems(team, job) }).run();
    return job.id;
  }

  return {
    async start({ bucket: source, title: wanted }) {
      if ((await readSchema(engine, source)).columns.length === 0 && (await isKnownEmpty(engine, source)))
        throw new ApiError('NOT_FOUND', t.phrase('folderEmpty'));
      for (const title of wanted === undefined ? numbered((await readTitle(engine, source)).title) : [wanted]) {
        const { existing, bucket } = await findFolder(engine, team, title);
        const isUnused = existing.length === 0 && bucket !== source && (await hasNoLiveKeys(engine, bucket));
        // A job that is still reading has not created its folder.
        if (isUnused && !runner.list().some((job) => job.isRunning && job.state.title === title))
          return begin(source, bucket, title);
      }
      throw new ApiError('KEY_EXISTS', t.phrase('moveTargetTaken'));
    },
  };
}

/** `Stock 2`, `Stock 3`, …, shortened to the longest name that an empty folder may have. */
function* numbered(title: string): Generator<string, void> {
  for (let number = 2; number <= NUMBER_MAX; number += 1) {
    const suffix = ` ${number}`;
    const { read } = new TextEncoder().encodeInto(title, new Uint8Array(MADE_NAME_BYTES_MAX - suffix.length));
    yield title.slice(0, read) + suffix;
  }
}

async function* readItems({ engine, files }: DuplicateTeam, job: Job<State>): AsyncGenerator<Item, void> {
  const { CopySelection } = await import('../other-teams/selection.ts');
  const selected = { bucket: job.state.source, toBucket: job.state.bucket, keys: [], folders: [''] };
  const selection = new CopySelection({ engine, files }, selected, job.signal);
  // Permanent ids stay with the originals, so that labels and link columns still lead there.
  for await (const item of selection.items()) yield item.kind === 'value' ? { ...item, ids: [] } : item;
  job.report({ unread: withFailures(job.state.unread, selection.failures) });
}

/** Repeating it after an interruption does no harm. */
async function createFolder(team: DuplicateTeam, { source, bucket, title }: State): Promise<void> {
  const { engine } = team;
  if (title !== bucket) await initializeTitle(engine, { bucket, title, formerTitles: [] });
  if (await isNewBucket(engine, bucket)) await copyProperties(team, source, bucket, 'duplicate');
  await keepFolder(engine, bucket, true);
}
