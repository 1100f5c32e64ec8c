/** Short histories in which three devices edit, move and delete one record apart, played on real members. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import type { KeyName, ReadResult } from '../../../main/contract/index.ts';
import { ClusterNode } from '../../../main/embed/cluster-node.ts';
import { untilConnected, untilSettled } from '../../../main/embed/cluster-waits.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { removeDir, soon, temporaryDir, until } from './member-harness.ts';

type Trio = readonly [ClusterNode, ClusterNode, ClusterNode];
type Script = (ada: Person, ben: Person, cleo: Person) => Promise<void>;

const NOTE = 'one\n\ntwo\n\nthree\n\nfour\n';

export const SCRIPTS = {
  async 'deleted-and-renamed'(ada, ben) {
    await ada.create('N.md', NOTE);
    await ben.separate();
    await ada.edit('N.md', 'one');
    await ada.delete('N.md');
    await ben.move('N.md', 'M.md');
  },
  async 'deleted-and-resolved'(ada, ben, cleo) {
    await ada.create('N.md', NOTE);
    await cleo.separate();
    await ada.edit('N.md', 'one');
    await ada.separate();
    await ada.edit('N.md', 'two');
    await cleo.edit('N.md', 'three');
    await ben.delete('N.md');
    await ben.separate(cleo);
    await ben.edit('N.md', 'four');
  },
  async 'lent-and-returned'(ada, ben, cleo) {
    await ada.create('a/N.json', '{"state":"in"}');
    await cleo.separate();
    const job = await ada.fill('a/N.json', 'state', 'lent');
    await ada.separate();
    await ada.undo(job);
    await ben.move('a/', 'b/');
    await cleo.move('a/N.json', 'a/M.json');
    await ben.separate(cleo);
  },
  async 'created-twice'(ada, ben) {
    await ada.create('N.json', '{"name":"Hammer","stock":10}');
    await ada.delete('N.json');
    await ben.separate();
    await ada.create('N.json', '{"name":"Drill","stock":10}');
    await ben.create('N.json', '{"name":"Saw","stock":10}');
    await ada.move('N.json', 'Drill.json');
    await ben.move('N.json', 'Saw.json');
    await ada.take('Drill.json', 1);
    await ben.take('Saw.json', 3);
  },
} satisfies Record<string, Script>;

export async function startTrio(t: TestContext): Promise<Trio> {
  const dir = await temporaryDir();
  const optionsOf = (name: string) => ({ name, machine: name, dataDir: join(dir, name) });
  const founder = new ClusterNode({ ...optionsOf('m1'), createTeam: 'Test', partitions: 8 }, dir);
  const nodes = [founder, new ClusterNode(optionsOf('m2'), dir), new ClusterNode(optionsOf('m3'), dir)] as const;
  t.after(async () => {
    await Promise.all(nodes.map((node) => node.close()));
    await removeDir(dir);
  });
  for (const node of nodes) await node.start([], () => founder.process.call('invite', {}));
  return nodes;
}

/** Plays the script in a new bucket, with the members as Ada, Ben and Cleo, and reconnects them. */
export async function play(nodes: Trio, bucket: string, script: Script): Promise<void> {
  const personAt = (index: 0 | 1 | 2): Person => new Person(nodes, nodes[index], bucket);
  await settle(nodes);
  await send(nodes[0], 'PUT', `buckets/${bucket}`, { merging: 'auto', n: 'all', r: 1, w: 1 });
  await settle(nodes);
  try {
    await script(personAt(0), personAt(1), personAt(2));
  } finally {
    await regroup(nodes, nodes);
  }
}

export function settle(nodes: Trio): Promise<void> {
  return untilSettled(nodes, PATIENCE_MS);
}

/** The siblings of each listed key, in sorted order. A deletion is `null`. */
export async function contentAt(node: ClusterNode, bucket: string): Promise<Record<string, (string | null)[]>> {
  const content: Record<string, (string | null)[]> = {};
  for (const { key } of JSON.parse(await send(node, 'GET', `buckets/${bucket}/keys`)).keys as KeyName[]) {
    const { siblings = [] } = await read(node, { bucket, key });
    content[key] = siblings.map(({ value }) => value).toSorted((a, b) => String(a).localeCompare(String(b)));
  }
  return content;
}

/** Returns the answer's text. Retries a 503, and accepts a conflict or a miss only for a read. */
async function send(
  { member }: ClusterNode,
  method: string,
  path: string,
  body?: object | string,
  more: Record<string, string> = {},
): Promise<string> {
  const headers = {
    authorization: `Bearer ${new URL(member.ui).searchParams.get('token')}`,
    accept: 'application/json',
    'content-type': 'application/json',
    'idempotency-key': randomUUID(),
    ...more,
  };
  const request = { method, headers, body: typeof body === 'object' ? JSON.stringify(body) : (body ?? null) };
  let [status, text] = [0, ''];
  await until(`${member.name} answers ${method} ${path}`, async () => {
    const response = await fetch(`${member.http}/v1/${path}`, request);
    [status, text] = [response.status, await response.text()];
    return status !== 503;
  });
  assert.ok(status < 300 || (method === 'GET' && [300, 404].includes(status)), `${method} ${path}: ${text}`);
  return text;
}

const pathOf = ({ bucket, key }: KeyName): string => `buckets/${bucket}/keys/${encodeURIComponent(key)}`;

async function read(node: ClusterNode, name: KeyName): Promise<Partial<ReadResult>> {
  return JSON.parse(await send(node, 'GET', pathOf(name)));
}

/** Makes `group` a group of its own. The cuts come first, so that no member briefly connects two groups. */
async function regroup(nodes: Trio, group: readonly ClusterNode[]): Promise<void> {
  await settle(nodes);
  const id = randomUUID();
  for (const node of group) node.group += id;
  await untilConnected(nodes);
  for (const node of group) node.group = id;
  await untilConnected(nodes);
  await settle(nodes);
}

class Person {
  readonly #nodes: Trio;
  readonly #node: ClusterNode;
  readonly #bucket: string;

  constructor(nodes: Trio, node: ClusterNode, bucket: string) {
    this.#nodes = nodes;
    this.#node = node;
    this.#bucket = bucket;
  }

  /** From now on, this person's device reaches only those of `others`. */
  separate(...others: readonly Person[]): Promise<void> {
    return regroup(
      this.#nodes,
      [this, ...others].map((person) => person.#node),
    );
  }

  create(key: string, text: string): Promise<void> {
    return this.#replace('PUT', key, () => text);
  }

  /** Puts a word of the note into capitals. The save resolves a conflict with a deletion. */
  edit(key: string, word: string): Promise<void> {
    return this.#replace('PUT', key, (text = assert.fail(`${key} has no text`)) =>
      text.replace(word, word.toUpperCase()),
    );
  }

  delete(key: string): Promise<void> {
    return this.#replace('DELETE', key, () => undefined);
  }

  async take(key: string, amount: number): Promise<void> {
    await send(this.#node, 'PATCH', pathOf({ bucket: this.#bucket, key }), { add: { stock: -amount } });
  }

  async move(from: string, to: string): Promise<void> {
    const bucket = this.#bucket;
    const item = { from: { bucket, key: from }, to: { bucket, key: to }, folder: from.endsWith('/') };
    assert.partialDeepStrictEqual(JSON.parse(await send(this.#node, 'POST', 'move', item)), { moved: 1 });
  }

  /** Sets a field as the window fills a column. Returns the job's id. */
  async fill(key: string, field: string, value: string): Promise<string> {
    const records = [{ key, fields: [{ field, to: JSON.stringify(value) }] }];
    const { id } = JSON.parse(await send(this.#node, 'POST', `buckets/${this.#bucket}/changes`, { records }));
    await this.#awaitJob(id, 'done');
    return id;
  }

  async undo(job: string): Promise<void> {
    await send(this.#node, 'POST', `jobs/${job}/undo`);
    await this.#awaitJob(job, 'undone');
  }

  #awaitJob(job: string, state: string): Promise<void> {
    return soon(async () =>
      assert.partialDeepStrictEqual(JSON.parse(await send(this.#node, 'GET', `jobs/${job}`)), { state, failed: 0 }),
    );
  }

  async #replace(method: string, key: string, change: (text?: string) => string | undefined): Promise<void> {
    const name = { bucket: this.#bucket, key };
    const { context, siblings = [] } = await read(this.#node, name);
    const [text] = siblings.flatMap(({ value }) => value ?? []);
    await send(this.#node, method, pathOf(name), change(text), {
      ...(key.endsWith('.md') && { 'content-type': 'text/markdown' }),
      ...(context && { 'x-causal-context': context }),
    });
  }
}
