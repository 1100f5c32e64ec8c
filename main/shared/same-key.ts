import type { KeyName } from '../contract/index.ts';

export function isSameKey(a: KeyName, b: KeyName): boolean {
  return a.bucket === b.bucket && a.key === b.key;
}

/** Identifies a key in maps and sets. Neither part can contain NUL. Stored names and hashes must not depend on it. */
export function keyId({ bucket, key }: KeyName): string {
  return `${bucket}\0${key}`;
}

/** Drops all properties but the bucket and the key. */
export function keyNameOf({ bucket, key }: KeyName): KeyName {
  return { bucket, key };
}
