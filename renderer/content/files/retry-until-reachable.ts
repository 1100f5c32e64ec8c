/** Retries a call until the member is reachable. This bridges a phone's brief network losses and a member's restart. */
import { isCode } from '../../client/client.ts';

const RETRY_MS = 1_000;

export function isUnreachable(error: unknown): boolean {
  return isCode(error, 'ENGINE_UNREACHABLE') || isCode(error, 'ENGINE_SILENT');
}

/** @param signal Aborts the retries with `signal.reason`. */
export async function retryUntilReachable<T>(attempt: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (!isUnreachable(error)) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    signal?.throwIfAborted();
  }
}
