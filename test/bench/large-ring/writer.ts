/** Writes through one member at a fixed rate, alternating between overwrites and new keys. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Answer, RunningMember } from '../../cluster/harness/member-harness.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { BUCKET, CONTENT_TYPE, type Keys, nameOf, valueOf } from './keys.ts';

const WRITES_PER_SECOND = 10;
const RETRY_MS = 250;
/** Keeps retries from piling up while the member is unavailable. */
export const IN_FLIGHT_MAX = 50;

export interface WriteSample {
  /** The latency of each put, including its retries. */
  readonly tookMs: number[];
  retries: number;
}

export class Writer {
  readonly #member: RunningMember;
  readonly #keys: Keys;
  readonly #abort: AbortController;
  readonly #inFlight = new Map<number, Promise<void>>();
  readonly #timer = setInterval(() => this.#startWrite(), 1_000 / WRITES_PER_SECOND);
  #sample: WriteSample = { tookMs: [], retries: 0 };
  #started = 0;

  /** @param abort Stops the writer, and is aborted by a write that keeps failing. */
  constructor(member: RunningMember, keys: Keys, abort: AbortController) {
    this.#member = member;
    this.#keys = keys;
    this.#abort = abort;
    abort.signal.addEventListener('abort', () => clearInterval(this.#timer));
  }

  /** Returns what was measured since the last call. */
  takeSample(): WriteSample {
    const sample = this.#sample;
    this.#sample = { tookMs: [], retries: 0 };
    return sample;
  }

  /** Resolves once every write is acknowledged. */
  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.#inFlight.values());
    this.#abort.signal.throwIfAborted();
  }

  #startWrite(): void {
    if (this.#inFlight.size >= IN_FLIGHT_MAX) return;
    this.#started += 1;
    const drawn = Math.floor(Math.random() * this.#keys.count);
    const isNew = this.#started % 2 === 0 || this.#inFlight.has(drawn);
    const key = isNew ? this.#keys.add() : drawn;
    const write = (isNew ? this.#put(key, 0) : this.#overwrite(key))
      .catch((error: unknown) => this.#abort.abort(error))
      .finally(() => this.#inFlight.delete(key));
    this.#inFlight.set(key, write);
  }

  /** The read must find the last acknowledged value, or the overwrite would hide its loss. */
  async #overwrite(key: number): Promise<void> {
    const version = this.#keys.versionOf(key);
    const expected = valueOf(key, version).toString('base64');
    const read = await this.#retry(
      `Reading version ${version} of ${nameOf(key)}`,
      () => this.#member.ask('GET', pathOf(key), { headers: { accept: 'application/json' } }),
      (answer) =>
        answer.status <= 300 && answer.json().siblings.some(({ value }: { value: string }) => value === expected),
    );
    await this.#put(key, version + 1, read.json().context);
    this.#keys.acknowledge(key, version + 1);
  }

  async #put(key: number, version: number, context?: string): Promise<void> {
    const headers = { 'content-type': CONTENT_TYPE, 'x-causal-context': context };
    const beganMs = performance.now();
    await this.#retry(
      `Writing ${nameOf(key)}`,
      () => this.#member.ask('PUT', pathOf(key), { headers, body: valueOf(key, version) }),
      ({ status }) => status === 200,
    );
    this.#sample.tookMs.push(performance.now() - beganMs);
  }

  async #retry(what: string, send: () => Promise<Answer>, isGood: (answer: Answer) => boolean): Promise<Answer> {
    const deadlineMs = performance.now() + PATIENCE_MS;
    for (let attempt = 1; ; attempt += 1) {
      const answer = await send();
      if (isGood(answer)) return answer;
      const failure = `${what} failed: ${answer.status} ${answer.text.slice(0, 300)}`;
      if (performance.now() > deadlineMs) throw new Error(failure);
      if (this.#sample.retries === 0) console.error(`${failure} Retrying.`);
      this.#sample.retries += 1;
      await sleep(attempt * RETRY_MS);
      this.#abort.signal.throwIfAborted();
    }
  }
}

function pathOf(key: number): string {
  return `/v1/buckets/${BUCKET}/keys/${nameOf(key)}`;
}
