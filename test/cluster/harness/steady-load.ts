/**
 * Generates puts and gets through one member and records which writes were acknowledged.
 *
 * Each put sends the context of the key's last acknowledged write, so each attempt has one parent. An acknowledged
 * write may only be replaced by an attempt that descends from it.
 */
import { Agent, request } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import type { RunningMember } from './member-harness.ts';

type Kind = 'get' | 'put';

/** Request outcomes for one time interval. */
export interface Stretch {
  readonly startMs: number;
  endMs: number;
  /** Latency of each successful request. */
  readonly tookMs: Readonly<Record<Kind, number[]>>;
  /** `refused` counts 429 responses; `failed` counts all other errors. */
  refused: number;
  failed: number;
  /** Number of failures by error text. */
  readonly failures: Map<string, number>;
}

interface Key {
  readonly name: string;
  /** For each attempt, the acknowledged attempt whose context it sent, or -1. */
  readonly parents: number[];
  acknowledged: number;
  context: string | undefined;
  isBusy: boolean;
}

interface Reply {
  readonly status: number;
  readonly body: string;
}

const BUCKET_PATH = '/v1/buckets/load/keys/';
const TICK_MS = 5;
const TIMEOUT_MS = 5_000;
const SOCKETS_MAX = 256;
const WORDS_MAX = 200;

export class SteadyLoad {
  readonly #agent = new Agent({ keepAlive: true, maxSockets: SOCKETS_MAX });
  readonly #member: RunningMember;
  readonly #valueBytes: number;
  readonly #keys: readonly Key[];
  readonly #underWay = new Set<Promise<void>>();
  #stretch = newStretch();
  #isRunning = false;
  #running: Promise<void> = Promise.resolve();

  constructor(member: RunningMember, { keys, valueBytes }: { readonly keys: number; readonly valueBytes: number }) {
    this.#member = member;
    this.#valueBytes = valueBytes;
    this.#keys = Array.from({ length: keys }, (_, index) => ({
      name: `k${index}`,
      parents: [],
      acknowledged: -1,
      context: undefined,
      isBusy: false,
    }));
  }

  get acknowledged(): number {
    return this.#keys.reduce((sum, { acknowledged }) => sum + Number(acknowledged >= 0), 0);
  }

  /**
   * Writes every key once.
   * @throws if a write is still unacknowledged after retries.
   */
  async fill(inFlight: number): Promise<void> {
    await inLanes(this.#keys, inFlight, async (key) => {
      for (let tries = 0; key.acknowledged < 0; tries += 1) {
        if (tries > 20) throw new Error(`the write of ${key.name} was not acknowledged`);
        await this.#put(key);
      }
    });
  }

  /** Measures requests per second with `inFlight` concurrent requests. */
  async capacity(inFlight: number, forMs: number): Promise<number> {
    const stretch = this.next();
    const untilMs = performance.now() + forMs;
    await Promise.all(
      Array.from({ length: inFlight }, async () => {
        while (performance.now() < untilMs) await this.#one();
      }),
    );
    this.next();
    return (stretch.tookMs.get.length + stretch.tookMs.put.length) / (forMs / 1_000);
  }

  /** Sends half puts and half gets at a fixed rate until `stop`, however many requests are in flight. */
  start(perSecond: number): void {
    this.#isRunning = true;
    this.#running = this.#run(perSecond);
  }

  async stop(): Promise<void> {
    this.#isRunning = false;
    await this.#running;
    await Promise.all(this.#underWay);
  }

  /** Starts a new interval. A request counts towards the interval in which it began. */
  next(): Stretch {
    this.#stretch.endMs = performance.now();
    this.#stretch = newStretch();
    return this.#stretch;
  }

  /** Keys that hold neither their last acknowledged write nor a descendant of it. */
  async lost(inFlight: number): Promise<readonly string[]> {
    const lost: string[] = [];
    await inLanes(this.#keys, inFlight, async (key) => {
      if (key.acknowledged < 0) return;
      let reply = await this.#ask('GET', key);
      for (let tries = 0; reply.status !== 200 && reply.status !== 300 && tries < 20; tries += 1) {
        await delay(100);
        reply = await this.#ask('GET', key);
      }
      const attempts = attemptsIn(reply);
      if (!attempts.some((attempt) => descends(key, attempt)))
        lost.push(
          `${key.name}: the acknowledged write ${key.acknowledged} is lost; found ${attempts.join()} (${reply.status})`,
        );
    });
    return lost;
  }

  close(): void {
    this.#isRunning = false;
    this.#agent.destroy();
  }

  async #run(perSecond: number): Promise<void> {
    const startMs = performance.now();
    let started = 0;
    while (this.#isRunning) {
      for (const due = ((performance.now() - startMs) / 1_000) * perSecond; started < due; started += 1) {
        const running: Promise<void> = this.#one().finally(() => this.#underWay.delete(running));
        this.#underWay.add(running);
      }
      await delay(TICK_MS);
    }
  }

  async #one(): Promise<void> {
    const key = this.#keys[Math.floor(Math.random() * this.#keys.length)];
    if (key === undefined) return;
    const kind: Kind = key.isBusy || Math.random() < 0.5 ? 'get' : 'put';
    const stretch = this.#stretch;
    const startMs = performance.now();
    const { status, body } = kind === 'get' ? await this.#ask('GET', key) : await this.#put(key);
    if (status === 429) stretch.refused += 1;
    else if (status === 200 || status === 300) stretch.tookMs[kind].push(performance.now() - startMs);
    else {
      stretch.failed += 1;
      const words = `${kind} ${status} ${body.slice(0, WORDS_MAX)}`;
      stretch.failures.set(words, (stretch.failures.get(words) ?? 0) + 1);
    }
  }

  async #put(key: Key): Promise<Reply> {
    const attempt = key.parents.push(key.acknowledged) - 1;
    key.isBusy = true;
    const reply = await this.#ask('PUT', key, `${attempt}`.padEnd(this.#valueBytes));
    key.isBusy = false;
    if (reply.status !== 200) return reply;
    key.acknowledged = attempt;
    key.context = (JSON.parse(reply.body) as { readonly context: string }).context;
    return reply;
  }

  async #ask(method: 'GET' | 'PUT', { name, context }: Key, body?: string): Promise<Reply> {
    const { port, token } = this.#member;
    const headers: Record<string, string> = { authorization: `Bearer ${token}`, accept: 'application/json' };
    if (body !== undefined) headers['content-type'] = 'text/plain';
    if (body !== undefined && context !== undefined) headers['x-causal-context'] = context;
    return new Promise((resolve) => {
      const failed = (error: Error): void => resolve({ status: 0, body: error.message });
      const path = `${BUCKET_PATH}${name}?timeoutMs=${TIMEOUT_MS}`;
      const sent = request({ host: '127.0.0.1', port, method, path, headers, agent: this.#agent }, (answer) => {
        buffer(answer).then((bytes) => resolve({ status: answer.statusCode ?? 0, body: String(bytes) }), failed);
      });
      sent.on('error', failed);
      sent.end(body);
    });
  }
}

export function percentile(sorted: readonly number[], part: number): number {
  return sorted[Math.floor(sorted.length * part)] ?? Number.NaN;
}

function newStretch(): Stretch {
  return {
    startMs: performance.now(),
    endMs: Number.NaN,
    tookMs: { get: [], put: [] },
    refused: 0,
    failed: 0,
    failures: new Map(),
  };
}

function attemptsIn({ status, body }: Reply): readonly number[] {
  if (status !== 200 && status !== 300) return [];
  const { siblings } = JSON.parse(body) as { readonly siblings: readonly { readonly value: string }[] };
  return siblings.map(({ value }) => Number(value));
}

/** Whether `attempt` is the acknowledged attempt or descends from it. */
function descends({ parents, acknowledged }: Key, attempt: number): boolean {
  let at: number | undefined = attempt;
  while (at !== undefined && at > acknowledged) at = parents[at];
  return at === acknowledged;
}

async function inLanes<T>(items: readonly T[], lanes: number, run: (item: T) => Promise<void>): Promise<void> {
  const left = [...items].reverse();
  await Promise.all(
    Array.from({ length: lanes }, async () => {
      for (let item = left.pop(); item !== undefined; item = left.pop()) await run(item);
    }),
  );
}
