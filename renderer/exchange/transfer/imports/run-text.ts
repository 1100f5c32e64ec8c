import type { FileImport } from '../../../../main/contract/index.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { withoutKeyMarks } from '../../../../main/shared/meaning/rows.ts';
import { t } from './messages.ts';
import { folderName } from '../../../client/folder-names.ts';

/** A destination as the user sees it, such as "Notes / Photos". */
export function destinationText({ bucket, prefix }: Pick<FileImport, 'bucket' | 'prefix'>): string {
  return visible(
    [
      folderName(bucket),
      ...withoutKeyMarks(prefix)
        .split('/')
        .filter((part) => part !== ''),
    ].join(' / '),
  );
}

/** One sentence about the progress or the result of an import. */
export function runText(run: FileImport): string {
  const { state, done, total, written } = run;
  const folder = destinationText(run);
  if (state === 'importing') return t('importingInto', { folder, done, total });
  if (state === 'undoing') return t('undoingIn', { folder, done, total });
  if (state === 'undone') return t(run.failed > 0 ? 'partlyUndoneIn' : 'undoneIn', { folder });
  if (state !== 'done') return t('stoppedIn', { folder, count: written });
  return run.failed > 0
    ? t('partlyImportedInto', { folder, count: written, failed: run.failed })
    : t('importedInto', { folder, count: written });
}
