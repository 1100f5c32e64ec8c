/**
 * Preloaded into members by `npm run bench -- peers --profile`. One SIGUSR2 starts the CPU profiler, and the next one
 * saves the profile as `PID.cpuprofile` in the folder `BENCH_PROFILE_DIR`. The file has the suffix `.part` in between.
 */
import { renameSync, writeFileSync } from 'node:fs';
import { Session } from 'node:inspector';
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';

const SAMPLE_MICROS = 1_000;

if (isMainThread) {
  const file = join(process.env['BENCH_PROFILE_DIR'] ?? '.', `${process.pid}.cpuprofile`);
  const session = new Session();
  let isRunning = false;
  session.connect();
  session.post('Profiler.enable');
  session.post('Profiler.setSamplingInterval', { interval: SAMPLE_MICROS });
  process.on('SIGUSR2', () => {
    isRunning = !isRunning;
    if (isRunning) session.post('Profiler.start', () => writeFileSync(`${file}.part`, ''));
    else
      session.post('Profiler.stop', (_, { profile }) => {
        writeFileSync(`${file}.part`, JSON.stringify(profile));
        renameSync(`${file}.part`, file);
      });
  });
}
