import { isAscii, isUtf8 } from 'node:buffer';
import { union } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { relinked, type Rewrite } from '../../shared/links/rewrites.ts';
import { covering } from '../../base/formats/versions.ts';
import type { MovePorts } from '../moves/ports.ts';
import { marksToRewrite } from '../moves/write-marks.ts';
import { attempt } from '../moves/proofs/proof.ts';
import { replaceVersions } from '../moves/proofs/replace.ts';

type Relinked = 'changed' | 'same' | 'skipped';
/** Selects the lines that may change. */
export type LineFilter = (line: string) => boolean;

const OTHER_CHARSET = /;\s*charset=(?!"?utf-?8\b)/i;

/** Rewrites the links in each sibling of a key. `skipped` means that this would have changed a text's charset, or more than links. */
export function relink(
  ports: MovePorts,
  name: KeyName,
  rewrites: readonly Rewrite[],
  only?: LineFilter,
): Promise<Relinked> {
  return ports.keys.inTurn(name, () => relinkSiblings(ports, name, rewrites, only));
}

async function relinkSiblings(
  ports: MovePorts,
  name: KeyName,
  rewrites: readonly Rewrite[],
  only?: LineFilter,
): Promise<Relinked> {
  const results = new Set<'changed' | 'skipped'>();
  const { siblings } = await ports.keys.read(name);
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
    const step = {
      id: [sibling.dot],
      past: union(covering([sibling]), marksToRewrite(sibling)),
      kind: 'relink',
    } as const;
    const writing = replaceVersions(ports, { name, siblings }, { ...sibling, value }, step, { kind: 'relinked' });
    results.add((await attempt(writing)).failure === undefined ? 'changed' : 'skipped');
  }
  return results.has('skipped') ? 'skipped' : results.has('changed') ? 'changed' : 'same';
}

function withLines(before: string, after: string, only: LineFilter): string {
  const [old, changed] = [before.split('\n'), after.split('\n')];
  if (old.length !== changed.length) return old.every(only) ? after : before;
  return old.map((line, at) => (only(line) ? changed[at] : line)).join('\n');
}
