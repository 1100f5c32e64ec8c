/** A phone loses its network for moments, and a member that starts anew is back soon: what somebody adds waits for it. */
import { isCode } from '../../client/client.ts';

const AGAIN_MS = 1_000;

/** @param signal Ends the waiting with `signal.reason`. */
export async function onceReached<T>(attempt: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (!isCode(error, 'ENGINE_UNREACHABLE') && !isCode(error, 'ENGINE_SILENT')) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
    signal?.throwIfAborted();
  }
}
