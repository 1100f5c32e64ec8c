/** Commits texts to a store as a member does, with consistent objects, hashes and Merkle leaves. */
import { EMPTY_OBJECT, applyWrite } from '../../../../../p2p/causality/key-object.ts';
import { type KeyObject } from '../../../../../p2p/causality/sibling.ts';
import { clockHash, decodeObject, encodeObject } from '../../../../../p2p/causality/object-codec.ts';
import { keyRef, type Mutation, type Store } from '../../../../../p2p/index.ts';

interface Name {
  readonly bucket: string;
  readonly key: string;
  readonly partitions: number;
}

let counter = 0;

export async function commitText(store: Store, { text, ...name }: Name & { readonly text: string }): Promise<void> {
  const { ref, before, hash } = await read(store, name);
  counter += 1;
  const dot = { actor: 'AAAAAAAAAAA', counter };
  const sibling = {
    dot,
    value: Buffer.from(text),
    contentType: 'text/plain',
    writtenBy: 'ada',
    writtenAt: counter,
    writeId: '',
  };
  const { object } = applyWrite(before, before.context, sibling);
  const now = clockHash(ref, object);
  const summary = {
    live: 1,
    siblings: object.siblings.length,
    contentType: 'text/plain',
    size: text.length,
    writtenBy: 'ada',
    writtenAt: counter,
    hash: now,
  };
  await store.commit([
    { kind: 'object', ref, object: encodeObject(object), summary, leafDelta: xor(hash, now), keysDelta: 0 },
  ]);
}

export async function dropKey(store: Store, name: Name): Promise<void> {
  const { ref, hash } = await read(store, name);
  const drop: Mutation = { kind: 'drop', ref, leafDelta: hash, keysDelta: 0 };
  await store.commit([drop]);
}

async function read(
  store: Store,
  { bucket, key, partitions }: Name,
): Promise<{ readonly ref: ReturnType<typeof keyRef>; readonly before: KeyObject; readonly hash: Uint8Array }> {
  const ref = keyRef(bucket, key, partitions);
  const stored = await store.read(ref);
  const before = stored === undefined ? EMPTY_OBJECT : decodeObject(stored);
  return { ref, before, hash: stored === undefined ? new Uint8Array(8) : clockHash(ref, before) };
}

function xor(one: Uint8Array, other: Uint8Array): Uint8Array {
  return one.map((byte, at) => byte ^ (other[at] ?? 0));
}
