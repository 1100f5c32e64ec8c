import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import { defineCalls, type EngineHost, engineOf } from '../../base/engine/call.ts';
import { dot, keyName } from '../../base/formats/schemas.ts';
import { readVersion } from '../../data/files/calls.ts';
import { t } from '../../shared/messages/errors.ts';
import type { FileTexts } from './file-texts.ts';
import { TEXT_BYTES_MAX } from './kinds.ts';

export interface FileTextHost extends EngineHost {
  readonly session: { readonly documents: Pick<FileTexts, 'read'> };
}

/** A text is cut between characters, so it can end this far before the limit. */
const CUT_SLACK_BYTES = 3;

export const FILE_TEXT_CALLS = defineCalls<FileTextHost>()({
  fileText: {
    needs: 'reader',
    params: v.strictObject({ ...keyName, dot }),
    phone: true,
    async handle(host, { dot, ...name }) {
      const version = await readVersion(engineOf(host), name, dot);
      if (version === undefined || version.value === null)
        throw new ApiError('NOT_FOUND', t.phrase('noSuchFileVersion'));
      const value = Buffer.from(version.value, version.encoding);
      const text = (await host.session.documents.read(name, { value, contentType: version.contentType })) ?? null;
      const isCut = Buffer.byteLength(text ?? '') >= TEXT_BYTES_MAX - CUT_SLACK_BYTES;
      return { text, ...(isCut && { cutAtBytes: TEXT_BYTES_MAX }) };
    },
  },
});
