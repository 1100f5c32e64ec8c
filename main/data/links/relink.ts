import { isAscii, isUtf8 } from 'node:buffer';
import type { Keys } from '../../base/engine/keys.ts';
import type { KeyName } from '../../contract/index.ts';
import { relinked, type Rewrite } from '../../shared/links/rewrites.ts';
import { rewriteLinks } from '../moves/index.ts';

type Relinked = 'changed' | 'same' | 'skipped';
/** Selects the lines that may change. */
export type LineFilter = (line: string) => boolean;

const OTHER_CHARSET = /;\s*charset=(?!"?utf-?8\b)/i;

/** Rewrites the links in each sibling of a key. `skipped` means that this would have changed a text's charset, or more than links. */
export function relink(keys: Keys, name: KeyName, rewrites: readonly Rewrite[], only?: LineFilter): Promise<Relinked> {
  return keys.inTurn(name, () => relinkSiblings(keys, name, rewrites, only));
}

async function relinkSiblings(
  keys: Keys,
  name: KeyName,
  rewrites: readonly Rewrite[],
  only?: LineFilter,
): Promise<Relinked> {
  const results = new Set<'changed' | 'skipped'>();
  const { siblings } = await keys.read(name);
  for (const sibling of siblings) {
    const bytes = Buffer.from(sibling.value ?? []);
    // In other charsets, Latin-1 maps each byte to itself. Only links in ASCII are then found and written.
    const isUnicode = isUtf8(bytes) && !OTHER_CHARSET.test(sibling.contentType);
    const charset = isUnicode ? 'utf8' : 'latin1';
    const usable = rewrites.filter(({ from, to, label = '' }) => isUnicode || isAscii(Buffer.from(from + to + label)));
    if (usable.length < rewrites.length || bytes.includes(0)) results.add('skipped');
    const before = bytes.toString(charset);
    const after = relinked(before, sibling.contentType, usable);
    const value = Buffer.from(only === undefined ? after : withLines(before, after, only), charset);
    if (value.equals(bytes)) continue;
    results.add((await rewriteLinks(keys, { name, siblings }, sibling, { value })) ? 'changed' : 'skipped');
  }
  return results.has('skipped') ? 'skipped' : results.has('changed') ? 'changed' : 'same';
}

function withLines(before: string, after: string, only: LineFilter): string {
  const [old, changed] = [before.split('\n'), after.split('\n')];
  if (old.length !== changed.length) return old.every(only) ? after : before;
  return old.map((line, at) => (only(line) ? changed[at] : line)).join('\n');
}
