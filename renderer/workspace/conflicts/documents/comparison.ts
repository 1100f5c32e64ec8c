/** Compares the versions of a workbook or a text document. */
import type { Api, KeyName, ReadResult, Sibling } from '../../../../main/contract/index.ts';
import { formatSize } from '../../../ui/format/size.ts';
import { mergeInput } from '../model/siblings.ts';
import { cellChange, isMadeIn, textChanges, type Change } from './changes.ts';
import { documentVersions, dotOf, officeKindOf, withText, type DocumentVersion } from './versions.ts';
import { t } from './messages.ts';

export interface Comparison {
  readonly changes: readonly Change[];
  readonly results: readonly Change[];
  readonly totals: { readonly changes: number; readonly results: number };
  /** Sentences about what was not compared. */
  readonly caveats: readonly string[];
}

type CompareApi = Pick<Api, 'compareWorkbooks' | 'fileText'>;

interface Compared {
  readonly original: DocumentVersion;
  readonly versions: readonly DocumentVersion[];
  readonly into: DocumentVersion | undefined;
}

/**
 * Without a readable base, one of the current versions serves as the original.
 * @param into Lists only the changes that this version lacks.
 * @throws Error with a displayable message.
 */
export async function compareVersions(
  api: CompareApi,
  name: KeyName,
  all: readonly DocumentVersion[],
  into?: DocumentVersion,
): Promise<Comparison> {
  const compare = officeKindOf(name.key, all) === 'workbook' ? compareCells : compareTexts;
  const base = all.find(({ number }) => number === 0);
  const versions = all.filter((version) => version !== base);
  const withBase = base && (await compare(api, name, { original: base, versions, into }).catch(() => undefined));
  if (withBase !== undefined) return withBase;
  const original = into ?? versions[0];
  if (original === undefined) throw new Error(t('notCompared'));
  const comparison = await compare(api, name, { original, versions, into });
  return { ...comparison, caveats: [t('noBase', { label: original.label }), ...comparison.caveats] };
}

/** Whether `own` has the compared changes of all siblings. False after a deletion, or if the comparison fails. */
export async function hasAllChanges(api: CompareApi, name: KeyName, read: ReadResult, own: Sibling): Promise<boolean> {
  const all = documentVersions(mergeInput(read), []);
  const into = all.find(({ column }) => column.authors.some(({ dot }) => dot === own.dot));
  if (into === undefined || read.siblings.some(({ deleted }) => deleted)) return false;
  const comparison = await compareVersions(api, name, all, into).catch(() => undefined);
  return comparison?.totals.changes === 0;
}

async function compareCells(
  api: CompareApi,
  name: KeyName,
  { original, versions, into }: Compared,
): Promise<Comparison> {
  const dots = { original: dotOf(original), dots: versions.map(dotOf), ...(into && { into: dotOf(into) }) };
  const { comparison } = await api.compareWorkbooks({ ...name, ...dots });
  if (comparison === null) throw new Error(t('notCompared'));
  const { changes, results, totals } = comparison;
  const unlisted = totals.changes - changes.length;
  return {
    changes: changes.map((change) => cellChange(change, versions)),
    results: results.map((change) => cellChange(change, versions)),
    totals,
    caveats: [...(unlisted > 0 ? [t('unlisted', { count: unlisted })] : []), t('onlyCells')],
  };
}

async function compareTexts(
  api: CompareApi,
  name: KeyName,
  { original, versions, into }: Compared,
): Promise<Comparison> {
  const read = await Promise.all([withText(api, name, original), ...versions.map((one) => withText(api, name, one))]);
  const unread = read.find(({ text }) => !text);
  if (unread !== undefined) throw new Error(unread.error ?? t('noText', { label: unread.label }));
  const changes = textChanges(read[0], read.slice(1), into).filter(({ edits }) =>
    edits.some((edit) => !isMadeIn(edit, into)),
  );
  const cutAtBytes = read.find((version) => version.cutAtBytes !== undefined)?.cutAtBytes;
  const caveats = [t('onlyText'), ...(cutAtBytes === undefined ? [] : [t('cut', { size: formatSize(cutAtBytes) })])];
  return { changes, results: [], totals: { changes: changes.length, results: 0 }, caveats };
}
