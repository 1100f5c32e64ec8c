/** The commands that show and empty the Trash, and show what takes the space. */
import { standardInput } from '../../base/device/standard-input.ts';
import type { Emptying, SpaceReport, TrashAmount, TrashRow } from '../../contract/index.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { saysYes } from '../team/neighbour-commands.ts';
import { type Marks, requireWhole } from '../output/gaps.ts';
import { joinMarks } from '../output/pages.ts';
import { show, showName, formatTerminalTable } from '../output/table.ts';

export async function trash(call: Invocation): Promise<ExitCode> {
  if (call.has('list')) return list(call);
  const contents = await call.api.trashContents(scopeOf(call));
  const { emptying } = await call.api.emptying({});
  await requireWhole(call, 'this count', contents);
  return call.print({ ...contents, emptying }, () => `${amount(contents)}\n${progress(emptying)}`);
}

async function list(call: Invocation): Promise<ExitCode> {
  const { bucket: named, key } = scopeOf(call);
  const { buckets, ...gaps } = named === undefined ? await call.api.buckets({}) : { buckets: [named] };
  const items: (TrashRow & { readonly bucket: string })[] = [];
  let marks: Marks = gaps;
  for (const bucket of buckets) {
    let after: string | undefined;
    do {
      const { items: found, ...page } = await call.api.trashItems({ bucket, key, after });
      items.push(...found.map((row) => ({ bucket, ...row })));
      marks = { ...marks, ...page, ...joinMarks(marks, page) };
      after = page.next;
    } while (after !== undefined);
  }
  await requireWhole(call, 'this list', marks);
  const rows = items.map((one) => [showName(one.bucket), showName(one.key), one.writtenAt, one.version ?? null]);
  return call.print({ items, ...(hasGaps(marks) && { maybeStale: true }) }, () =>
    formatTerminalTable(['BUCKET', 'KEY', 'DELETED', 'VERSION'], rows),
  );
}

export async function emptyTrash(call: Invocation): Promise<ExitCode> {
  const ifUnchanged = call.has('yes') ? undefined : await confirmed(call);
  const result = await call.api.emptyTrash({ ...scopeOf(call), ifUnchanged });
  if (hasGaps(result)) call.warn('offline devices may hold records that stay in the Trash');
  return call.print(result, () => `emptied ${amount(result.emptied)}\n${progress(result.emptying)}`);
}

export async function space(call: Invocation): Promise<ExitCode> {
  const report = await call.api.space({});
  await requireWhole(call, 'this report', report);
  return call.print(report, spaceTables);
}

function spaceTables(report: SpaceReport): string {
  const { records, fileParts, localCopies, searchIndex, archives, free } = report.device;
  const device = [
    ['records', size(records)],
    ['file parts', size(fileParts)],
    ['local copies', size(localCopies)],
    ['search index', size(searchIndex)],
    ['archives', size(archives)],
    ['free', free === null ? null : size(free)],
  ];
  const folders = report.folders.map((one) => [
    showName(one.bucket),
    ...[one.current, one.earlier, one.trash].map(size),
  ]);
  const largest = report.largest.map(({ bucket, key, bytes }) => [showName(bucket), showName(key), size(bytes)]);
  return [
    formatTerminalTable(['THIS DEVICE', 'SIZE'], device),
    formatTerminalTable(['BUCKET', 'CURRENT', 'EARLIER', 'TRASH'], folders),
    formatTerminalTable(['BUCKET', 'LARGEST FILES', 'SIZE'], largest),
  ].join('\n');
}

/** @returns The token of the contents that the user agreed to. @throws CliError (exit 1) without that agreement. */
async function confirmed(call: Invocation): Promise<string> {
  const contents = await call.api.trashContents(scopeOf(call));
  if (contents.items === 0) return contents.token;
  const warning = `this deletes ${amount(contents)} on every device, and cannot be undone`;
  if (!standardInput().isTTY || !process.stderr.isTTY) throw new CliError(1, `${warning}; add --yes to confirm`);
  call.warn(warning);
  if (!(await saysYes('Empty the Trash? [y/N] '))) throw new CliError(1, 'nothing was emptied');
  return contents.token;
}

/** @throws CliError (exit 1) if an argument and an option name different things. */
function scopeOf(call: Invocation): Readonly<Record<'bucket' | 'key' | 'version', string | undefined>> {
  const [bucket, key] = (['bucket', 'key'] as const).map((name, index) => {
    const word = call.words[index];
    const option = call.option(name);
    if (word !== undefined && option !== undefined && word !== option)
      throw new CliError(1, `"${word}" and --${name} ${option} conflict; nothing was done`);
    return word ?? option;
  });
  return { bucket, key, version: call.option('version') };
}

function hasGaps({ partial, maybeStale }: Marks): boolean {
  return partial !== undefined || maybeStale === true;
}

function progress(emptying: Emptying | null): string {
  if (emptying === null) return '';
  const names = emptying.waitingFor.map(({ member, name }) => show(name || member)).join(', ');
  return `being freed: ${amount(emptying)}${names === '' ? '' : `; waiting for ${names}`}\n`;
}

function amount({ items, bytes }: TrashAmount): string {
  return `${items} ${items === 1 ? 'item' : 'items'} (${size(bytes)})`;
}

function size(bytes: number): string {
  if (bytes < 1_000) return `${bytes} B`;
  const [unit, factor] = bytes < 1e6 ? ['KB', 1e3] : bytes < 1e9 ? ['MB', 1e6] : ['GB', 1e9];
  return `${(bytes / factor).toFixed(1)} ${unit}`;
}
