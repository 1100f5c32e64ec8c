/** The content that an undelete restores. A record has several last versions if it was deleted twice, or in a conflict. */
import type { ReadSibling } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { aligned } from '../../../base/formats/aligning.ts';
import { isSame } from '../../../base/formats/versions.ts';
import type { KeyName } from '../../../contract/index.ts';
import { readMergeRules } from '../../columns/schemas.ts';
import { mergedOf, provenBase, tracedRounds } from '../late/merge-base.ts';
import { counted } from '../record/counted.ts';
import { Acts } from '../record/acts.ts';
import { whyUnproven } from '../proofs/proof.ts';

export interface DeletedContent {
  readonly contents: readonly ReadSibling[];
  /** The common ancestor of two contents that clash. */
  readonly base?: ReadSibling | undefined;
}

/** Merges concurrent versions into one. If they clash, it returns each different one, with all movements of counts. */
export async function mergeLastVersions(
  keys: Keys,
  name: KeyName,
  versions: readonly ReadSibling[],
): Promise<DeletedContent> {
  const { siblings } = await keys.read(name);
  const records = await Promise.all(versions.map((one) => counted(keys, name, one, siblings)));
  const values = records.map((one) => ({ ...aligned(one, records), name }));
  const left = new Map(values.map(({ version }) => [version.dot, version]));
  const rules = await readMergeRules(keys.engine, name.bucket);
  const rounds = values.length > 1 ? await tracedRounds(keys, values).catch(unlessUnproven) : undefined;
  for (const { of, base } of rounds ?? []) {
    const [a, b] = of.map((dot) => left.get(dot));
    const merged = a && b && mergedOf(a, b, base, true, { ...rules, key: name.key });
    if (a === undefined || b === undefined || merged === undefined) break;
    left.set(a.dot, { ...a, value: merged.value, contentType: merged.contentType }).delete(b.dot);
  }
  const contents = [...left.values()].filter((one, at, all) => all.findIndex((other) => isSame(one, other)) === at);
  const [a, b, ...more] = values;
  if (contents.length < 2 || a === undefined || b === undefined || more.length > 0) return { contents };
  const acts = await Acts.readFor(keys, [a, b]);
  const base = acts && (await provenBase(keys, acts, a, b).catch(unlessUnproven));
  return { contents, base: base && aligned(base, values).version };
}

/** Without a proof, the versions return as siblings without a base. */
function unlessUnproven(error: unknown): undefined {
  whyUnproven(error);
  return undefined;
}
