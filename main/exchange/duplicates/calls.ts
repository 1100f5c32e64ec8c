/** The call that duplicates a table or folder. */
import * as v from 'valibot';
import { defineCalls } from '../../base/engine/call.ts';
import { optional, userBucket } from '../../base/formats/schemas.ts';
import type { Jobs } from '../../base/runtime/jobs.ts';
import { MADE_NAME_BYTES_MAX } from '../../data/folders/made-folders.ts';
import { folderTitleSchema } from '../../data/folders/validation.ts';
import { withoutPhrases } from '../../data/jobs/calls.ts';
import type { Duplicates } from './duplicates.ts';

export interface DuplicatesHost {
  readonly session: { readonly duplicates: Duplicates; readonly jobs: Jobs };
}

export const DUPLICATE_CALLS = defineCalls<DuplicatesHost>()({
  duplicateFolder: {
    needs: 'editor',
    params: v.strictObject({
      bucket: userBucket,
      title: optional(
        v.pipe(folderTitleSchema, v.maxBytes(MADE_NAME_BYTES_MAX, `at most ${MADE_NAME_BYTES_MAX} bytes`)),
      ),
    }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/duplicate',
      summary: 'Start copying a table or folder to a new one',
      query: { title: 'text' },
      errors: ['NOT_FOUND', 'KEY_EXISTS'],
      body: withoutPhrases,
    },
    handle: async ({ session }, params) => session.jobs.use(await session.duplicates.start(params)),
  },
});
