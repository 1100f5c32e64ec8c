/** For test files that read many workbooks or imports, or start members, and whose subject is not the threads. */
import { after } from 'node:test';
import { inlineReaders } from './inline-threads.ts';

/** Runs the search index and the readers on the main thread, until the last test of the calling file has ended. */
export async function useInlineWorkers(): Promise<void> {
  after(await inlineReaders());
}
