/** The commands that show which files are on this device, and choose which ones it keeps. */
import type { KeptPlace, LocalCopies, Result } from '../contract/index.ts';
import { CliError, type ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { at } from './member-client.ts';
import { showName, table } from './table.ts';

const BLOCKED = {
  'disk-full': 'kept files are incomplete, because the disk is too full',
  'offline-devices': 'kept files are incomplete until other devices are online',
} as const;

export async function keep(call: Invocation): Promise<ExitCode> {
  const [, name] = call.words;
  const place = name === undefined || call.given.includes('folder') ? { prefix: name ?? '' } : { key: name };
  const report = await put(call, at('buckets', call.word(0, 'BUCKET'), 'local'), { ...place, isKept: !call.forget });
  return showReport(call, report);
}

export async function local(call: Invocation): Promise<ExitCode> {
  const [bucket, prefix] = call.words;
  const limit = call.option('bytes-max');
  if (limit !== undefined && (bucket !== undefined || !/^\d+$/.test(limit)))
    throw new CliError(1, '--bytes-max takes a number of bytes, and applies to all buckets');
  if (limit !== undefined) return showReport(call, await put(call, at('local'), { bytesMax: Number(limit) }));
  if (bucket === undefined) return showReport(call, (await call.client.json({ path: at('local') })) as LocalCopies);
  const query = { prefix, after: call.option('after'), limit: call.option('limit') };
  const page = (await call.client.json({ path: at('buckets', bucket, 'local'), query })) as Result<'localFiles'>;
  const rows = page.files.map((file) => [showName(file.key), file.state, file.kept ?? '', file.bytesHere, file.size]);
  const more = page.next === undefined ? '' : `more: --after ${page.next}\n`;
  call.out(
    call.json ? `${JSON.stringify(page)}\n` : table(['key', 'state', 'kept', 'bytes here', 'size'], rows) + more,
  );
  return 0;
}

async function put(call: Invocation, path: string, body: object): Promise<LocalCopies> {
  const headers = { 'content-type': 'application/json' };
  return (await call.client.json({ method: 'PUT', path, headers, body: JSON.stringify(body) })) as LocalCopies;
}

function showReport(call: Invocation, report: LocalCopies): ExitCode {
  const { bytes, keptBytes, bytesMax, kept, waiting, blockedBy } = report;
  const summary = `${keptBytes} bytes kept, ${bytes - keptBytes} of at most ${bytesMax} other bytes, ${waiting} keys waiting\n`;
  const places = kept.length === 0 ? '' : table(['kept', 'bucket', 'key'], kept.map(cellsOf));
  call.out(call.json ? `${JSON.stringify(report)}\n` : summary + places);
  if (blockedBy !== null) call.warn(BLOCKED[blockedBy]);
  return 0;
}

function cellsOf(place: KeptPlace): readonly string[] {
  const [kind, name] = 'key' in place ? ['file', place.key] : ['folder', place.prefix];
  return [kind, showName(place.bucket), name === '' ? '' : showName(name)];
}
