/** Compares the versions of a workbook or a text document. */
import type { Api, KeyName, ReadResult, Sibling } from '../../../../main/contract/index.ts';
import { displayMessageOf } from '../../../client/client.ts';
import { formatSize } from '../../../ui/format/size.ts';
import { mergeInput, type Column } from '../model/siblings.ts';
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

/** The other versions' changes that are missing from a saved file. */
export interface Lacking {
  /** The saved file. */
  readonly dot: string;
  /** Without the conflicts that the user has decided. */
  readonly changes: readonly Change[];
  /** Includes the changes that are too many to list. */
  readonly count: number;
  /** The file has every compared change, and no sibling is a deletion. */
  readonly isComplete: boolean;
  /** Why the file could not be compared. */
  readonly error?: string;
}

/** Compares `own` with its siblings. Never rejects. @param decided The ids of the places that the user has decided. */
export async function lackingIn(
  api: CompareApi,
  name: KeyName,
  {
    read,
    own,
    labelOf,
  }: { readonly read: ReadResult; readonly own: Sibling; readonly labelOf: (column: Column) => string },
  decided: ReadonlySet<string>,
): Promise<Lacking> {
  const input = mergeInput(read);
  const all = documentVersions(input, input.columns.map(labelOf));
  const into = all.find(({ column }) => column.authors.some(({ dot }) => dot === own.dot));
  try {
    if (into === undefined) throw new Error(t('notCompared'));
    const { changes, totals } = await compareVersions(api, name, all, into);
    const unlisted = totals.changes - changes.length;
    const absent = changes.filter(({ question }) => question === undefined);
    // A cell that is still empty was not copied, whatever the user has answered about it.
    const undecided = absent.filter(({ id, isDisputed, before }) => !decided.has(id) || (!isDisputed && before === ''));
    const isComplete = absent.length + unlisted === 0 && !read.siblings.some(({ deleted }) => deleted);
    return { dot: own.dot, changes: undecided, count: undecided.length + unlisted, isComplete };
  } catch (error) {
    return { dot: own.dot, changes: [], count: 0, isComplete: false, error: displayMessageOf(error) };
  }
}

async function compareCells(
  api: CompareApi,
  name: KeyName,
  { original, versions, into }: Compared,
): Promise<Comparison> {
  const dots = { original: dotOf(original), dots: versions.map(dotOf), ...(into && { into: dotOf(into) }) };
  const { comparison, exceeded } = await api.compareWorkbooks({ ...name, ...dots });
  if (exceeded !== undefined) throw new Error(t('tooLarge', { ...exceeded }));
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
