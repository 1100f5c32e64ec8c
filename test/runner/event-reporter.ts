/** A reporter for `node:test` that sends its events to the runner. `transcript.ts` reads them. */
import { Transform } from 'node:stream';
import type { TestEvent } from 'node:test/reporters';
import { inspect } from 'node:util';

/** Precedes each event, a line of JSON. Events share stdout with the tests, which keeps both in order on any system. */
export const EVENT_PREFIX = '\u001Etest-event ';

export interface Outcome {
  readonly type: 'passed' | 'failed' | 'skipped';
  readonly title: string;
  readonly nesting: number;
  readonly isSuite: boolean;
  readonly ms: number;
  /** The error, or the reason for skipping. A test that failed only through its subtests has none. */
  readonly detail: string | undefined;
}

export type RunEvent =
  | Outcome
  | { readonly type: 'start' | 'diagnostic'; readonly text: string; readonly nesting: number }
  | { readonly type: 'end'; readonly ok: boolean };

/** Node also sends its totals as diagnostics. */
const TOTAL = /^(?:tests|suites|pass|fail|skipped|cancelled|todo|duration_ms) [\d.]+$/;

function toRunEvent({ type, data }: TestEvent): RunEvent | undefined {
  if (type === 'test:start') return { type: 'start', text: data.name, nesting: data.nesting };
  if (type === 'test:summary') return { type: 'end', ok: data.success };
  if (type === 'test:diagnostic' && !TOTAL.test(data.message))
    return { type: 'diagnostic', text: data.message, nesting: data.nesting };
  if (type !== 'test:pass' && type !== 'test:fail') return undefined;
  const { name: title, nesting, details, skip, todo } = data;
  const test = { title, nesting, isSuite: details.type === 'suite', ms: details.duration_ms };
  if (type === 'test:fail' && todo === undefined) {
    const { error } = data.details;
    const isInherited = Reflect.get(error, 'failureType') === 'subtestsFailed';
    const detail = `test at ${data.file}:${data.line}\n${inspect(error.cause ?? error)}`;
    return { ...test, type: 'failed', detail: isInherited ? undefined : detail };
  }
  const reason = skip ?? todo;
  if (reason === undefined) return { ...test, type: 'passed', detail: undefined };
  return { ...test, type: 'skipped', detail: typeof reason === 'string' ? reason : 'no reason given' };
}

export default new Transform({
  writableObjectMode: true,
  transform(source: TestEvent, _encoding, done) {
    const event = toRunEvent(source);
    done(null, event && `${EVENT_PREFIX}${JSON.stringify(event)}\n`);
  },
});
