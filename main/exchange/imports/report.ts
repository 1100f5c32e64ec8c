/** The forms in which clients see an import. */
import type { FileImport, FileImportReport, Phrase } from '../../contract/index.ts';

/** The answer to a request that imports a file and waits for the end. */
export function fileImportReportOf(ended: FileImport, dryRun: boolean): FileImportReport {
  const { id, app = 'files', state, counts, tables, written, changed, unchanged, superseded = 0, failed } = ended;
  return {
    ...(!dryRun && { id }),
    dryRun,
    app,
    ...(state === 'stopped' && { stopped: true }),
    counts,
    tables,
    otherBuckets: ended.otherBuckets ?? [],
    written,
    changed,
    unchanged,
    superseded,
    failures: ended.failures.map(withoutPhrase),
    failed,
    ...(ended.linksIncomplete && { linksIncomplete: true }),
    ...(ended.legacyNames && { legacyNames: ended.legacyNames }),
    leftOut: { files: ended.leftOut, counts: ended.leftOutCounts },
  };
}

function withoutPhrase<T extends { readonly phrase?: Phrase }>({ phrase: _, ...rest }: T): Omit<T, 'phrase'> {
  return rest;
}
