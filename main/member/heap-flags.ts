/**
 * Makes V8 free the buffers of file parts in minor collections. By default it starts one only after 128 MiB of new
 * buffers, but counts them against the limit of the old generation, which in a quiet process is a few MiB away. A
 * transfer then causes a full collection for every few parts.
 */
import { setFlagsFromString } from 'node:v8';

const FLAGS: readonly string[] = [
  // A minor collection starts when new buffers reach four times this size. The young generation keeps its size.
  '--scavenger-max-new-space-capacity-mb=3',
  // The old generation may triple between full collections. V8 itself picks a factor from 1.1 to 4.
  '--heap-growing-percent=200',
];
/** Older versions may lack a flag, and print an error for it. */
const V8_MAJOR_MIN = 13;

/** Call this after startup, because V8 rejects code that was cached under other flags. */
export function setHeapFlags(): void {
  if (Number.parseInt(process.versions.v8, 10) < V8_MAJOR_MIN) return;
  for (const flag of FLAGS) setFlagsFromString(flag);
}
