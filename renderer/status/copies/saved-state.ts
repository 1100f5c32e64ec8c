/** The state of the save badge beside a record's name. */
import type { CopyInfo } from '../../../main/contract/index.ts';
import { isEnough } from './copy-summary.ts';
import { t } from './messages.ts';

export type SavedKind = 'new' | 'unsaved' | 'saving' | 'failed' | 'here' | 'spreading' | 'safe' | 'unknown';

export interface SavedState {
  readonly kind: SavedKind;
  readonly words: string;
}

export interface SavedFacts {
  readonly saving: boolean;
  readonly failed: boolean;
  readonly dirty: boolean;
  /** True if an autosave is scheduled. */
  readonly needsSave: boolean;
  readonly isNew: boolean;
  /** `null` until the replicas have been queried. */
  readonly copies: readonly Pick<CopyInfo, 'member' | 'durable'>[] | null;
  readonly copiesWanted: number;
  readonly selfId: string;
}

export function savedState(facts: SavedFacts): SavedState {
  if (facts.saving) return { kind: 'saving', words: t('saving') };
  if (facts.failed) return { kind: 'failed', words: t('saveFailed') };
  if (facts.dirty)
    return facts.needsSave ? { kind: 'saving', words: t('saving') } : { kind: 'unsaved', words: t('unsaved') };
  if (facts.isNew) return { kind: 'new', words: t('new') };
  if (facts.copies === null) return { kind: 'unknown', words: t('saved') };
  return copiesState(facts.copies, facts.copiesWanted, facts.selfId);
}

function copiesState(copies: NonNullable<SavedFacts['copies']>, wanted: number, selfId: string): SavedState {
  const durable = new Set(copies.filter((copy) => copy.durable).map((copy) => copy.member));
  if (durable.size <= 1 && durable.has(selfId) && wanted > 1) return { kind: 'here', words: t('onThisDevice') };
  const one = durable.has(selfId) ? t('onThisDevice') : t('onOneDevice');
  if (isEnough(durable.size, wanted))
    return { kind: 'safe', words: wanted === 1 ? one : t('onDevices', { count: Math.min(durable.size, wanted) }) };
  return { kind: 'spreading', words: t('onSomeDevices', { count: durable.size, wanted }) };
}
