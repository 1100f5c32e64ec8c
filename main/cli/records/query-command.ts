/** The `query` command. */
import { isForPeople, keyTexts } from '../connection/titled-rows.ts';
import type { ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { warnOfNoBucket } from '../output/no-bucket.ts';
import { printPage, readPages } from '../output/pages.ts';
import { show, showName, formatTerminalTable } from '../output/table.ts';

export async function queryCommand(call: Invocation): Promise<ExitCode> {
  const bucket = call.word(0, 'BUCKET');
  const [view, where, sort, fields] = (['view', 'where', 'sort', 'fields'] as const).map((name) => call.option(name));
  const page = await readPages(call, {
    field: 'records',
    read: (paging) =>
      call.api.queryRecords({ bucket, prefix: call.option('prefix'), view, where, sort, fields, ...paging }),
  });
  const { records, partial, warnings } = page;
  const { columns } = isForPeople(call) ? await call.api.columns({ bucket }) : { columns: [] };
  const linkOf = (name: string, key: unknown) => {
    const folder = columns.find(({ field, kind }) => field === name && kind === 'link')?.folder;
    return folder !== undefined && typeof key === 'string' ? { bucket: folder, key } : undefined;
  };
  const links = records.flatMap(({ values }) => Object.entries(values).flatMap((cell) => linkOf(...cell) ?? []));
  const textOf = await keyTexts(call, [...records.map(({ key }) => ({ bucket, key })), ...links]);
  const cellOf = (name: string, value: unknown): unknown => {
    const link = linkOf(name, value);
    return link === undefined ? value : textOf(link);
  };
  printPage(call, page, () => {
    const names = [...new Set(records.flatMap(({ values }) => Object.keys(values)))];
    const rows = records.map(({ key, values }) => [
      showName(textOf({ bucket, key })),
      ...names.map((name) => (Object.hasOwn(values, name) ? cellOf(name, values[name]) : undefined)),
    ]);
    return formatTerminalTable(['key', ...names.map(showName)], rows);
  });
  // `readPages` has warned of the page's gap.
  const firstOmission = warnings.find(({ omits }) => omits)?.message;
  for (const { code, message } of warnings)
    if (code !== 'MAYBE_STALE' && message !== firstOmission) call.warn(show(message));
  const inConflict = records.filter(({ siblings }) => siblings > 1).length;
  if (inConflict > 0) call.warn(`${inConflict} records have conflicts; showing the newest versions`);
  if (partial === undefined && records.length === 0) await warnOfNoBucket(call, bucket);
  return 0;
}
