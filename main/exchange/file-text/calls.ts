import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { defineCalls, type EngineHost, engineOf } from '../../base/engine/call.ts';
import { dot, integer, keyName, list, optional, text as textSchema } from '../../base/formats/schemas.ts';
import { readVersion } from '../../data/files/calls.ts';
import { t } from '../../shared/messages/errors.ts';
import type { FileTexts } from './file-texts.ts';
import { TEXT_BYTES_MAX } from './kinds.ts';

export interface FileTextHost extends EngineHost {
  readonly session: { readonly documents: Pick<FileTexts, 'read' | 'readBlocks' | 'compare' | 'previews'> };
}

/** A text is cut between characters, so it can end this far before the limit. */
const CUT_SLACK_BYTES = 3;
const VERSIONS_MAX = 100;
const LOCALE_CHARS_MAX = 100;

export const FILE_TEXT_CALLS = defineCalls<FileTextHost>()({
  fileText: {
    needs: 'reader',
    params: v.strictObject({ ...keyName, dot, withBlocks: optional(v.boolean()) }),
    phone: true,
    async handle(host, { dot, withBlocks, ...name }) {
      const { documents } = host.session;
      const version = await readValue(host, name, dot);
      const read = withBlocks === true ? await documents.readBlocks(name, version) : undefined;
      if (read !== undefined) {
        const { blocks, isCut } = read;
        const text = blocks.map(({ texts }) => texts.join('\t')).join('\n');
        return { text, blocks, ...(isCut && { cutAtBytes: TEXT_BYTES_MAX }) };
      }
      const text = (await documents.read(name, version)) ?? null;
      const isCut = Buffer.byteLength(text ?? '') >= TEXT_BYTES_MAX - CUT_SLACK_BYTES;
      return { text, ...(isCut && { cutAtBytes: TEXT_BYTES_MAX }) };
    },
  },
  compareWorkbooks: {
    needs: 'reader',
    params: v.strictObject({ ...keyName, original: dot, dots: list(dot, VERSIONS_MAX), into: optional(dot) }),
    phone: true,
    async handle(host, { original, dots, into = '', ...name }) {
      const versions = await Promise.all([original, ...dots].map((one) => readValue(host, name, one)));
      const index = dots.includes(into) ? dots.indexOf(into) : undefined;
      return host.session.documents.compare(name, versions, index);
    },
  },
  previewSheet: {
    needs: 'reader',
    params: v.strictObject({
      ...keyName,
      dot,
      sheet: optional(integer(0)),
      page: integer(0),
      locale: textSchema(LOCALE_CHARS_MAX),
    }),
    phone: true,
    handle: (host, params) =>
      host.session.documents.previews.page(params, () =>
        readValue(host, { bucket: params.bucket, key: params.key }, params.dot),
      ),
  },
});

async function readValue(
  host: EngineHost,
  name: KeyName,
  wanted: string,
): Promise<{ value: Buffer; contentType: string }> {
  const version = await readVersion(engineOf(host), name, wanted);
  if (version === undefined || version.value === null) throw new ApiError('NOT_FOUND', t.phrase('noSuchFileVersion'));
  return { value: Buffer.from(version.value, version.encoding), contentType: version.contentType };
}
