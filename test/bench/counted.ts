/**
 * Preloaded into the built members of any checkout by `counts.ts`. It counts the frames that the engine sends and the
 * commits to the store, and prints them as one line of JSON on SIGURG.
 */
import { registerHooks } from 'node:module';
import { isMainThread } from 'node:worker_threads';
import type { Driver } from '../../p2p/index.ts';
import type { OutgoingFrame } from '../../p2p/ports.ts';

export interface Counted {
  /** By the number of the message's kind. */
  readonly frames: Record<number, number>;
  commits: number;
}

/** A frame begins with its version and its kind. */
const KIND_AT = 1;
/** The bundle exports no `Driver`, but keeps the names of classes. */
const DRIVER_CLASS = 'class Driver {';
const HOOK = 'benchCountIn';

const counted: Counted = { frames: {}, commits: 0 };

function countFrame(frame: OutgoingFrame): void {
  const kind = (frame instanceof Uint8Array ? frame : frame[0])?.[KIND_AT] ?? 0;
  counted.frames[kind] = (counted.frames[kind] ?? 0) + 1;
}

function countIn(driverClass: typeof Driver): void {
  const start = driverClass.start.bind(driverClass);
  driverClass.start = async (init) => {
    const commit = init.store.commit.bind(init.store);
    init.store.commit = (batch) => {
      counted.commits += 1;
      return commit(batch);
    };
    const driver = await start(init);
    const attach = driver.attach.bind(driver);
    driver.attach = (transport, addresses) => {
      const send: typeof transport.send = (to, lane, frame) => {
        countFrame(frame);
        transport.send(to, lane, frame);
      };
      attach({ ...transport, send }, addresses);
    };
    return driver;
  };
}

if (isMainThread) {
  Object.assign(globalThis, { [HOOK]: countIn });
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      if (loaded.format !== 'module') return loaded;
      const source = String(loaded.source).replace(DRIVER_CLASS, `$& static { ${HOOK}(this); }`);
      return { ...loaded, source };
    },
  });
  process.on('SIGURG', () => console.log(JSON.stringify(counted)));
}
