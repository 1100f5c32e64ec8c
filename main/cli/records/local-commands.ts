/** The commands that show which files are on this device, and choose which ones it keeps. */
import type { KeptPlace, LocalCopies } from '../../contract/index.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { printPage, readPages } from '../output/pages.ts';
import { showName, formatTerminalTable } from '../output/table.ts';

const BLOCKED = {
  'disk-full': 'kept files are incomplete, because the disk is too full',
  'offline-devices': 'kept files are incomplete until other devices are online',
} as const;
const NO_KEEPER = `No running device keeps everything, so some files may not open while devices are off.
Run "ringleaf keep-everything on" on a device that stays on.
`;

export async function keep(call: Invocation): Promise<ExitCode> {
  const [, name] = call.words;
  const place = name === undefined || call.has('folder') ? { prefix: name ?? '' } : { key: name };
  const report = await call.api.keepLocal({ bucket: call.word(0, 'BUCKET'), ...place, isKept: !call.has('forget') });
  return showReport(call, report);
}

export async function keepEverything(call: Invocation): Promise<ExitCode> {
  const [action] = call.words;
  if (action === 'on' || action === 'off')
    return showReport(call, await call.api.keepEverything({ enabled: action === 'on' }));
  if (action !== undefined) throw new CliError(1, `"${action}" is not a valid action; use on or off`);
  return call.print(await call.api.keepers({}), ({ keepers, isEverywhere }) => {
    const rows = keepers.map(({ name, state }) => [showName(name), state]);
    if (rows.length > 0) return formatTerminalTable(['device', 'state'], rows);
    return isEverywhere ? 'Every device stores all files.\n' : NO_KEEPER;
  });
}

export async function local(call: Invocation): Promise<ExitCode> {
  const [bucket, prefix] = call.words;
  const limit = call.option('bytes-max');
  if (limit !== undefined && (bucket !== undefined || !/^\d+$/.test(limit)))
    throw new CliError(1, '--bytes-max takes a number of bytes, and applies to all buckets');
  if (limit !== undefined) return showReport(call, await call.api.limitLocalCopies({ bytesMax: Number(limit) }));
  if (bucket === undefined) return showReport(call, await call.api.localCopies({}));
  const page = await readPages(call, {
    field: 'files',
    read: (paging) => call.api.localFiles({ bucket, prefix, ...paging }),
  });
  const rows = page.files.map((file) => [showName(file.key), file.state, file.kept ?? '', file.bytesHere, file.size]);
  return printPage(call, page, () => formatTerminalTable(['key', 'state', 'kept', 'bytes here', 'size'], rows));
}

function showReport(call: Invocation, report: LocalCopies): ExitCode {
  const { bytes, keptBytes, bytesMax, kept, waiting, blockedBy } = report;
  const summary = `${keptBytes} bytes kept, ${bytes - keptBytes} of at most ${bytesMax} other bytes, ${waiting} keys waiting\n`;
  const places = kept.length === 0 ? '' : formatTerminalTable(['kept', 'bucket', 'key'], kept.map(cellsOf));
  call.print(report, () => summary + places + (report.keepsEverything ? 'This device keeps everything.\n' : ''));
  if (blockedBy !== null) call.warn(BLOCKED[blockedBy]);
  return 0;
}

function cellsOf(place: KeptPlace): readonly string[] {
  const [kind, name] = 'key' in place ? ['file', place.key] : ['folder', place.prefix];
  return [kind, showName(place.bucket), name === '' ? '' : showName(name)];
}
