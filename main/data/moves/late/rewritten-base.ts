/** Avoids merge conflicts on a line where one side has only an automatic link rewrite: the other side's line wins. */
import type { ReadSibling } from '../../../../p2p/index.ts';
import { utf8TextOf } from '../../../base/formats/values.ts';

/** A write that changed only links, and the version that it replaced. */
export interface Relink {
  readonly before: ReadSibling;
  readonly after: ReadSibling;
}

export interface Side {
  readonly version: ReadSibling;
  /** The rewrites that the version contains and the base lacks. */
  readonly relinks: readonly Relink[];
}

/** Applies one side's link rewrite to each base line that both sides changed. The order of `sides` is irrelevant. */
export function rewrittenBase(base: ReadSibling, sides: readonly Side[]): ReadSibling {
  const lines = linesOf(base);
  const known = new Set(lines);
  const changes = sides.map(({ version, relinks }) => ({ present: new Set(linesOf(version)), next: stepsOf(relinks) }));
  const rewritten = lines.map((line) => {
    if (changes.some(({ present }) => present.has(line))) return line;
    const results = changes.flatMap(({ present, next }) => {
      const reached = new Set([line]);
      for (const one of reached) for (const later of next.get(one) ?? []) reached.add(later);
      return [...reached].filter((one) => present.has(one) && !known.has(one));
    });
    return results.toSorted()[0] ?? line;
  });
  return lines.length === 0 ? base : { ...base, value: Buffer.from(rewritten.join('\n')) };
}

/** Maps each line to the lines that link rewrites have replaced it with. */
function stepsOf(relinks: readonly Relink[]): ReadonlyMap<string, readonly string[]> {
  const steps = new Map<string, readonly string[]>();
  for (const { before, after } of relinks) {
    const [old, lines] = [linesOf(before), linesOf(after)];
    if (old.length !== lines.length) continue;
    for (const [at, line] of old.entries()) {
      const next = lines[at] ?? line;
      if (next !== line) steps.set(line, [...new Set(steps.get(line)).add(next)]);
    }
  }
  return steps;
}

function linesOf(version: ReadSibling): readonly string[] {
  return utf8TextOf(version)?.split('\n') ?? [];
}
