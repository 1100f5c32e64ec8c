import type { Expiry } from '../contract/index.ts';

/** The warning for a program that brings keys into a bucket. Returns `undefined` if the bucket has no rule. */
export function expiryWarning({ bucket, field, afterS, paused }: Expiry, isMirror: boolean): string | undefined {
  if (field === undefined && afterS === undefined) return undefined;
  const when =
    afterS === undefined
      ? `at the time in "${field ?? ''}", and at once if that has passed`
      : `after ${afterS} s without a change`;
  return [
    `Keys in "${bucket}" expire ${when}.`,
    ...(isMirror ? ['The mirror then removes their files from the disk.'] : []),
    ...(paused === undefined ? [] : [`The rule is paused on this device (${paused}).`]),
  ].join(' ');
}
