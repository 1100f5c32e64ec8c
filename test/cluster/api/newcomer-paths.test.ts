// @tier ci
// @needs curl, namespaces
/**
 * Follows the tutorials in docs/start as a reader does: pastes each `sh` block into one shell, compares what it prints
 * with the `text` block below it, and saves the other blocks as files. The shell has its own network namespace, so the
 * tutorials' fixed ports are free.
 */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdir, readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { test, type TestContext } from 'node:test';
import { parse } from 'yaml';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { provideNamespaces } from '../../provide/namespaces.ts';
import { blocksOf, pageAt, proseOf, ROOT, type Page } from '../../unit/house/documents.ts';
import { LAUNCHER, removeDir, temporaryDir } from '../harness/member-harness.ts';

/** Runs commands in the tutorial's shell, and returns their standard output and error. */
type Paste = (commands: string) => Promise<string>;

interface PrometheusConfig {
  readonly rule_files: readonly string[];
  readonly scrape_configs: readonly {
    readonly job_name: string;
    readonly authorization: { readonly credentials_file: string };
    readonly static_configs: readonly { readonly targets: readonly string[] }[];
  }[];
}

const END_OF_OUTPUT = '<end of output>';
/** Kills the shell's background jobs by their ids when it ends, also by SIGTERM or because this process has died. */
const SHELL_SETUP = `exec 2>&1; trap 'for pid in $(jobs -p); do kill -KILL $pid; done; wait' EXIT`;

test('the programmer’s tutorial prints what it shows', TIMEOUT, async (t) => {
  assert.deepEqual(await follow(t, pageAt('docs/start/programmer.md')), ['cart.mjs', 'runs.mjs']);
});

test('the operator’s tutorial prints what it shows, and its Prometheus jobs work', TIMEOUT, async (t) => {
  const page = pageAt('docs/start/operator.md');
  const saved = await follow(t, page, async (path, paste) => {
    const config = parse(await readFile(path, 'utf8')) as PrometheusConfig;
    await checkScrapes(config, paste);
    await checkAlerts(config, dirname(path), page);
  });
  assert.deepEqual(saved, ['prometheus.yml']);
});

async function checkScrapes({ scrape_configs: jobs }: PrometheusConfig, paste: Paste): Promise<void> {
  const scrapes = jobs.flatMap(({ authorization, static_configs: configs }) =>
    configs.flatMap(({ targets }) => targets.map((target) => ({ target, file: authorization.credentials_file }))),
  );
  assert.equal(new Set(scrapes.map(({ target }) => target)).size, 3);
  for (const { target, file } of scrapes) {
    const curl = `curl -sS -w '\\n%{http_code}' --oauth2-bearer "$(cat ${file})" http://${target}`;
    assert.match(await paste(`${curl}/metrics`), /^ringleaf_ready 1\n[^]*\n200$/m);
    assert.match(await paste(`${curl}/v1/buckets`), /\n403$/);
  }
}

/** Checks that the rule files have the alerts that the page names, and that `RingleafDown` covers each job. */
async function checkAlerts(config: PrometheusConfig, folder: string, page: Page): Promise<void> {
  const rules = (await Promise.all(config.rule_files.map((file) => readFile(join(folder, file), 'utf8')))).join('\n');
  for (const [, alert] of proseOf(page).matchAll(/`(Ringleaf\w+)`/g))
    assert.ok(rules.includes(`- alert: ${alert}\n`), `there is no alert ${alert}`);
  const covered = /up\{job=~"(.+)"\} == 0/.exec(rules)?.[1] ?? assert.fail('no rule watches the scrapes');
  for (const { job_name: job } of config.scrape_configs) assert.match(job, new RegExp(`^${covered}$`));
}

/**
 * Follows a tutorial, and checks that it leaves no process and no file behind.
 * @param onSaved Runs after each file is saved, while the members run.
 * @returns the names of the saved files.
 */
async function follow(
  t: TestContext,
  page: Page,
  onSaved?: (path: string, paste: Paste) => Promise<void>,
): Promise<readonly string[]> {
  const { clone, paste } = await openShell(t);
  const before = await readdir(clone);
  const blocks = blocksOf(page);
  const saved: string[] = [];
  for (const [index, { language, text }] of blocks.entries()) {
    if (language === 'sh') {
      const next = blocks[index + 1];
      // This test runs in a project that is installed already.
      assertShown(await paste(text.replace(/^npm ci\n/, '')), next?.language === 'text' ? next.text : '', text);
    } else if (language === 'text') assert.equal(blocks[index - 1]?.language, 'sh', `no command prints ${text}`);
    else {
      const lead = page.text.slice(0, page.text.indexOf(text));
      const [, folder = '', name = ''] =
        /folder `(\S+)` as `(\S+)`:\s+```\w+\n$/.exec(lead) ?? assert.fail(`the page names no file for ${text}`);
      const path = join(clone, folder, name);
      await writeFile(path, text);
      saved.push(name);
      await onSaved?.(path, paste);
    }
  }
  assert.equal(await paste('jobs -pr'), '');
  assert.deepEqual(await readdir(clone), before);
  return saved;
}

function assertShown(printed: string, shown: string, commands: string): void {
  assert.equal(printed.trimEnd(), shown.trimEnd(), `${commands}\nprinted:\n${printed}\n\nThe page shows:\n${shown}`);
}

/** Starts bash in a temporary clone, in a network namespace that has only a loopback. */
async function openShell(t: TestContext): Promise<{ readonly clone: string; readonly paste: Paste }> {
  await provideNamespaces();
  const home = await temporaryDir();
  const clone = await makeClone(home);
  const shell = spawn('unshare', ['--net', 'sh', '-c', 'ip link set lo up && exec bash'], {
    cwd: clone,
    env: {
      HOME: home,
      PATH: [dirname(process.execPath), process.env['PATH']].join(delimiter),
      NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'],
    },
    stdio: ['pipe', 'pipe', 'inherit'],
    timeout: PATIENCE_MS,
  });
  const closed = new Promise((resolve) => shell.once('close', resolve));
  t.after(async () => {
    shell.kill('SIGTERM');
    await closed;
    await removeDir(home);
  });
  const lines = createInterface({ input: shell.stdout })[Symbol.asyncIterator]();
  shell.stdin.write(`${SHELL_SETUP}\n`);

  async function paste(commands: string): Promise<string> {
    shell.stdin.write(`{\n${commands}\n} < /dev/null; echo '${END_OF_OUTPUT}'\n`);
    let output = '';
    for (let line = await lines.next(); line.done !== true; line = await lines.next()) {
      if (line.value.endsWith(END_OF_OUTPUT)) return output + line.value.slice(0, -END_OF_OUTPUT.length);
      output += `${line.value}\n`;
    }
    throw new Error(`The shell ended or timed out during:\n${commands}\n${output}`);
  }
  return { clone, paste };
}

/** Creates what the tutorials use of a clone after `npm ci`. Its `ringleaf` runs the launcher of the other tests. */
async function makeClone(parent: string): Promise<string> {
  const clone = join(parent, 'clone');
  const bin = join(clone, 'node_modules/.bin');
  await mkdir(bin, { recursive: true });
  await writeFile(join(bin, 'ringleaf'), `#!/bin/sh\nexec node '${LAUNCHER}' "$@"\n`, { mode: 0o755 });
  for (const name of ['package.json', 'dist', 'monitoring']) await symlink(join(ROOT, name), join(clone, name));
  return clone;
}
