import type { KeyName } from '../contract/index.ts';

export function isSameKey(a: KeyName, b: KeyName): boolean {
  return a.bucket === b.bucket && a.key === b.key;
}
