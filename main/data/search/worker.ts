/** Runs the index in its own thread, so that neither queries nor indexing delay writes. */
import { workerData } from 'node:worker_threads';
import { DataKey } from '../../../storage/cipher/data-key.ts';
import { serveThread } from '../../base/runtime/thread.ts';
import { openEncryptedIndex } from './encrypted-index.ts';
import { openIndex } from './index-file.ts';
import type { IndexInit } from './protocol.ts';

const { file, secret } = workerData as IndexInit;
serveThread(secret === undefined ? openIndex(file) : openEncryptedIndex(file, await DataKey.from(secret)));
