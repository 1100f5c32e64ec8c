/**
 * For `node --import`. SIGUSR2 blocks every thread of Node's pool, as calls to a hung disk do. The threads open the FIFO
 * `pool` beside the data folder, and continue when a writer opens it.
 */
import { closeSync, open } from 'node:fs';
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';

const THREADS = Number(process.env['UV_THREADPOOL_SIZE'] ?? 4);

if (isMainThread)
  process.on('SIGUSR2', () => {
    const fifo = join(process.argv[process.argv.indexOf('--data-dir') + 1] ?? '', '..', 'pool');
    for (let thread = 0; thread < THREADS; thread += 1) open(fifo, 'r', (error, file) => error ?? closeSync(file));
    process.stderr.write('The pool is blocked.\n');
  });
