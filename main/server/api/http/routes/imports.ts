/** Imports the body of a request that is an archive, a Word document or an export of Evernote. */
import type { IncomingMessage } from 'node:http';
import { ApiError } from '../../../../contract/api-error.ts';
import type { FileImportReport } from '../../../../contract/index.ts';
import { checkParams } from '../../../../base/formats/schemas.ts';
import { tooLarge } from '../../../../base/formats/values.ts';
import { codePage } from '../../../../exchange/imports/calls.ts';
import type { ImportJob } from '../../../../exchange/imports/import-job.ts';
import type { Imports, NewImport } from '../../../../exchange/imports/imports.ts';
import { fileImportReportOf } from '../../../../exchange/imports/report.ts';
import {
  formatOfBytes,
  formatOfFile,
  formatOfHead,
  FORMAT_SNIFF_BYTES,
} from '../../../../exchange/imports/sources/recognize.ts';
import { discard, readStart } from '../exchange.ts';

interface BodyImport extends NewImport {
  /** The file's name, from which a document takes its title. */
  readonly name: string;
  readonly dryRun: boolean;
  /** A given parameter that only a spreadsheet takes. With it, any other body is refused. */
  readonly sheetParameter?: string | undefined;
  readonly sheetBytesMax: number;
}

/** Returns the body instead if it has to be a spreadsheet. @throws ApiError if nothing or only a part was imported. */
export async function importBody(
  request: IncomingMessage,
  imports: Imports,
  { name, dryRun, sheetParameter, sheetBytesMax, ...target }: BodyImport,
): Promise<FileImportReport | Buffer> {
  if (target.codePage !== undefined) checkParams(codePage, target.codePage, 'codePage');
  const body = await readStart(request, sheetBytesMax);
  if (Buffer.isBuffer(body) && (await formatOfBytes(body)) === 'other') return body;
  const notSheet = tooLarge('spreadsheet', sheetBytesMax);
  let job: ImportJob | undefined;
  try {
    if (sheetParameter !== undefined)
      throw Buffer.isBuffer(body)
        ? new ApiError('BAD_REQUEST', `${sheetParameter}: only for spreadsheets. Remove it.`)
        : notSheet;
    job = imports.create(target);
    const { onDisk } = await job.upload(
      name.replaceAll('/', '-'),
      Buffer.isBuffer(body) ? [body] : recognized(body, notSheet),
    );
    if ((await formatOfFile(onDisk, job.job.files)) === 'other') throw notSheet;
    job[dryRun ? 'preview' : 'run']();
    const ended = await job.ended();
    if (ended.error === undefined) return fileImportReportOf(ended, dryRun);
    const { code, message, phrase: _, ...facts } = ended.error;
    throw new ApiError(code, message, facts);
  } catch (error) {
    if (!request.readableEnded) discard(request);
    throw error;
  } finally {
    if (job?.job.isSaved === false) await job.job.stop();
  }
}

/** Fails at the first bytes of a body that is in no known format. */
async function* recognized(body: AsyncIterable<Buffer>, refusal: ApiError): AsyncGenerator<Buffer, void> {
  let head: Buffer | undefined = Buffer.alloc(0);
  for await (const chunk of body) {
    head &&= Buffer.concat([head, chunk]);
    if (head !== undefined && head.length >= FORMAT_SNIFF_BYTES) {
      if (formatOfHead(head) === 'other') throw refusal;
      head = undefined;
    }
    yield chunk;
  }
}
