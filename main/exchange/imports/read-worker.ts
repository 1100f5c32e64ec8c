/** The worker thread that reads the source of one import and writes its plan. */
import { ApiError, fromDiskError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/imports.ts';
import { systemClock } from '../../base/runtime/clock.ts';
import { type Caller, serveThread } from '../../base/runtime/thread.ts';
import { DataFiles, type SharedFiles } from '../../base/runtime/data-files.ts';
import { messageOf } from '../../shared/message-of.ts';
import type { PlanSummary } from './plan.ts';
import { PlanWriter } from './plan-writer.ts';
import type { ReadCalls, ReadJob } from './read-thread.ts';
import type { ReadContext } from './reader.ts';
import { detectImportReader } from './readers/index.ts';
import { Scratch } from './scratch.ts';
import { ArchiveError } from './sources/archives.ts';
import type { FileEntry } from './sources/entry.ts';
import { listSource } from './sources/source.ts';
import { ZipNames } from './sources/zip-names.ts';

const PROGRESS_MS = 200;

async function read(
  shared: SharedFiles,
  { given, folder, bucket, prefix, codePage, tables, bodies }: ReadJob,
  caller: Caller,
): Promise<PlanSummary> {
  let postedMs = 0;
  let damage: ArchiveError | undefined;
  const onProgress = (): void => {
    if (systemClock.nowMs() - postedMs < PROGRESS_MS) return;
    postedMs = systemClock.nowMs();
    caller.progress(writer.steps);
  };
  async function* watched(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
    try {
      for await (const chunk of chunks) {
        onProgress();
        yield chunk;
      }
    } catch (error) {
      if (error instanceof ArchiveError) damage = error;
      throw error;
    }
  }
  const scratch = new Scratch(await DataFiles.from(shared), folder);
  await scratch.create();
  const writer = new PlanWriter(scratch, { bucket, prefix }, onProgress);
  const spool: ReadContext['spool'] = (chunks) => scratch.spool(watched(chunks));
  const zipNames = new ZipNames(codePage);
  const { files, leftOut } = await listSource(given, { files: scratch.files, spool, onProgress, zipNames });
  for (const one of leftOut) writer.leaveOut(one);
  const guesses = new Map<string, string>();
  const source = {
    files: files.map((file): FileEntry => ({
      ...file,
      chunks: () => watched(file.chunks()),
      onGuess: (charset) => void guesses.set(file.path, charset),
    })),
  };
  const reader = await detectImportReader(source);
  for await (const item of reader.read(source, { bucket, prefix, spool, tables, bodies })) {
    if (damage !== undefined) break;
    await writer.add(
      item.kind === 'value' ? { ...item, formerKey: zipNames.formerKeyOf(item.formerKey ?? item.key) } : item,
    );
  }
  if (damage !== undefined) throw damage;
  for (const [path, charset] of guesses) writer.leaveOut({ name: `${path} (${charset})`, reason: 'encoding' });
  return { ...(await writer.finish(reader.app)), ...(zipNames.legacy && { legacyNames: zipNames.legacy }) };
}

serveThread<ReadCalls>({
  read(this: Caller, shared, job) {
    return read(shared, job, this).catch((thrown: unknown) => {
      const error = fromDiskError(thrown);
      throw error instanceof ApiError
        ? error
        : new ApiError('BAD_REQUEST', t.phrase('notRead', { reason: messageOf(error) }));
    });
  },
});
