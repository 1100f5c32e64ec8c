/** Runs the index in its own thread, so that neither queries nor indexing delay writes. */
import { workerData } from 'node:worker_threads';
import { serveThread } from '../../base/runtime/thread.ts';
import { openIndex } from './index-file.ts';

serveThread(openIndex((workerData as { readonly file: string }).file));
