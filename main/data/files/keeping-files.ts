/** Lets code that copies versions between keys copy large files safely. */
import type { WriteOutcome } from '../../../p2p/index.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { decodeManifest } from '../../base/formats/manifest.ts';
import type { Files } from './files.ts';

/** An engine whose writes of a file's manifest also protect the file's parts from garbage collection. */
export function keepingFiles(engine: Engine, files: Pick<Files, 'keep'>): Engine {
  return {
    ...engine,
    async execute(command) {
      if (command.kind !== 'put' || command.value === undefined) return engine.execute(command);
      const manifest = decodeManifest(command.value, command.contentType);
      if (manifest === undefined) return engine.execute(command);
      const { bucket, key, w } = command;
      const put = (): Promise<WriteOutcome> => expectWithRetry(engine, command, 'written');
      return { ...(await files.keep({ bucket, key, w }, manifest, put)), kind: 'written' };
    },
  };
}
