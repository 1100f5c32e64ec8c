import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';

const MODULE = new URL('../../../../main/desktop/member-utility.ts', import.meta.url).href;
const ELECTRON = `
  import { EventEmitter } from 'node:events';
  export const child = new EventEmitter();
  export const utilityProcess = { fork: () => child };`;

test('a fatal error of V8 in the member is reported without its environment, and throws nothing', () => {
  const report = JSON.stringify({
    header: { event: 'Empty MaybeLocal' },
    environmentVariables: { RINGLEAF_PASSPHRASE: 'correct horse' },
  });
  const input = `
    import { registerHooks } from 'node:module';
    const fake = ${JSON.stringify(`data:text/javascript,${encodeURIComponent(ELECTRON)}`)};
    registerHooks({ resolve: (name, context, next) => next(name === 'electron' ? fake : name, context) });
    const { child } = await import('electron');
    const { spawnMember } = await import("${MODULE}");
    const calls = [];
    const record = (value) => calls.push(value);
    spawnMember({ file: 'member.js', args: [], onFatalError: record }, { onMessage: record, onExit: record });
    child.emit('error', 'FatalError', 'v8::ToLocalChecked', ${JSON.stringify(report)});
    child.emit('error', 'FatalError', 'v8::Other', '{"header":');
    child.emit('exit', 11);
    console.log(JSON.stringify(calls));`;
  assert.deepEqual(JSON.parse(execFileSync(process.execPath, ['--input-type=module'], { input, encoding: 'utf8' })), [
    { location: 'v8::ToLocalChecked', reason: 'Empty MaybeLocal' },
    { location: 'v8::Other' },
    11,
  ]);
});
