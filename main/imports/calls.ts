/** Calls that import folders, archives and the exports of other apps. */
import * as v from 'valibot';
import { ApiError } from '../contract/api-error.ts';
import { defineCalls } from '../engine/call.ts';

const declared = {
  params: v.unknown(),
  handle(): never {
    throw new ApiError('NOT_YET', 'Files cannot be imported yet.');
  },
};

export const IMPORT_CALLS = defineCalls<unknown>()({
  openFileImport: declared,
  uploadFileImport: declared,
  previewFileImport: declared,
  runFileImport: declared,
  awaitFileImport: declared,
  fileImports: declared,
  stopFileImport: declared,
  undoFileImport: declared,
});
