/**
 * The search index of an encrypted data folder. A full disk can tear a block that also holds committed bytes, so the
 * index recovers from damage while it runs: the call that meets a damaged block and all later calls fail with
 * `INDEX_DAMAGED`, until `sums` begins the next comparison with an empty index.
 */
import { rmSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Cipher, DataKey } from '../../../storage/cipher/data-key.ts';
import { EncryptedSqlite } from './encrypted-sqlite.ts';
import { openIndex } from './index-file.ts';
import { INDEX_DAMAGED, type IndexCalls } from './protocol.ts';

interface Opened {
  readonly sqlite: EncryptedSqlite;
  readonly index: IndexCalls;
}

export function openEncryptedIndex(file: string, key: DataKey): IndexCalls {
  const cipher = key.cipher('search');
  let opened: Opened | undefined = open(file, cipher);

  const discardIfDamaged = (sqlite: EncryptedSqlite): void => {
    if (!sqlite.isDamaged) return;
    opened = undefined;
    sqlite.close();
    throw new Error(INDEX_DAMAGED);
  };
  const guarded = <T>(call: (index: IndexCalls) => T): T => {
    if (opened === undefined) throw new Error(INDEX_DAMAGED);
    const { sqlite, index } = opened;
    try {
      return call(index);
    } finally {
      // SQLite ignores some read errors, such as those of a checkpoint.
      discardIfDamaged(sqlite);
    }
  };
  const calls = (Object.keys(opened.index) as (keyof IndexCalls)[]).map((name) => [
    name,
    (...args: unknown[]) => guarded((index): unknown => Reflect.apply(index[name], index, args)),
  ]);

  return {
    ...(Object.fromEntries(calls) as IndexCalls),
    sums() {
      if (opened === undefined) {
        rmSync(dirname(file), { recursive: true, force: true });
        opened = open(file, cipher);
      }
      return guarded((index) => index.sums());
    },
    close() {
      try {
        opened?.index.close();
      } finally {
        opened?.sqlite.close();
      }
    },
  };
}

function open(file: string, cipher: Cipher): Opened {
  const sqlite = new EncryptedSqlite(cipher);
  try {
    return { sqlite, index: openIndex(file, () => sqlite.connect(file)) };
  } catch (error) {
    sqlite.close();
    throw error;
  }
}
