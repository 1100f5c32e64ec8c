/** Checks of this device's access, and of other members'. */
import { isActive } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Access } from '../../contract/index.ts';
import { t } from '../../shared/messages/access.ts';
import { nameList } from '../../shared/phrases.ts';
import type { Engine, MemberSnapshot } from './engine.ts';

const NAMES_MAX = 3;

export function isReader(engine: Pick<Engine, 'standing'>): boolean {
  return engine.standing().access === 'reader';
}

export function isRemoved(engine: Pick<Engine, 'standing'>): boolean {
  return engine.standing().status === 'removed';
}

/** Marks an answer that comes from this device's own store or index, if the device receives no changes any more. */
export function markedIfRemoved<T extends object>(
  engine: Pick<Engine, 'standing'>,
  answer: T,
): T & { readonly maybeStale?: true } {
  return isRemoved(engine) ? { ...answer, maybeStale: true } : answer;
}

/**
 * Whether an export takes whatever is reachable. That is the default on a reader, which has a copy of every key, and on
 * a removed device, which reaches nobody.
 */
export function exportsReachable(engine: Pick<Engine, 'standing'>, asked?: unknown): boolean {
  return typeof asked === 'boolean' ? asked : isReader(engine) || isRemoved(engine);
}

/** Whether the member may have writes that the team lacks. A reader has none once it has handed over. */
export function mayHoldWrites({ access, isHandingOver }: Pick<MemberSnapshot, 'access' | 'isHandingOver'>): boolean {
  return access !== 'reader' || isHandingOver;
}

/** A device that has left or was removed passes, so that the engine names that cause. @throws ApiError `FORBIDDEN`. */
export function requireAccess(engine: Pick<Engine, 'standing' | 'members'> | undefined, needed: Access): void {
  if (engine === undefined || needed === 'reader') return;
  const { access, status } = engine.standing();
  if (access === 'admin' || access === needed || !isActive(status)) return;
  const administrators = engine
    .members()
    .filter((one) => one.access === 'admin' && isActive(one.record.status))
    .map(({ record }) => record.person ?? record.name);
  const names = nameList([...new Set(administrators)], NAMES_MAX);
  throw new ApiError('FORBIDDEN', t.phrase(needed === 'admin' ? 'needsAdmin' : 'needsEditor', { names }));
}

/** Resolves at once for an editor or administrator. For a reader it resolves when a promotion is complete. */
export function whenWritable(engine: Pick<Engine, 'standing' | 'onNotice'>): Promise<void> {
  if (!isReader(engine)) return Promise.resolve();
  return new Promise((resolve) => {
    const stop = engine.onNotice(({ kind }) => {
      if (kind !== 'members' || isReader(engine) || engine.standing().status !== 'up') return;
      stop();
      resolve();
    });
  });
}
