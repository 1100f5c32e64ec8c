// @tier ci
/**
 * Native binaries ship as one npm package per platform. A lock file that lacks some of them installs here but fails
 * elsewhere, so these tests check every platform.
 */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { PROJECT_ROOT } from '../../../main/scripts/build.ts';

const PLATFORMS = ['linux-x64', 'linux-arm64', 'win32-x64', 'darwin-x64', 'darwin-arm64'] as const;
type Platform = (typeof PLATFORMS)[number];

/** With fewer variants, a dependency is an extra for one system, like `fsevents`, rather than a per-platform binary. */
const VARIANTS_MIN = 3;
const ASK_TIMEOUT_MS = 300_000;
const UNREACHABLE =
  /\b(E429|E5\d\d|ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENETUNREACH|EHOSTUNREACH|ERR_SOCKET_TIMEOUT)\b/;

interface Locked {
  readonly version: string;
  readonly integrity?: string;
  readonly os?: readonly string[];
  readonly cpu?: readonly string[];
  readonly libc?: readonly string[];
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}
type Lock = Readonly<Record<string, Locked>>;

interface Variant extends Locked {
  readonly name: string;
}

const lockIn = (folder: string): Lock =>
  (JSON.parse(readFileSync(join(folder, 'package-lock.json'), 'utf8')) as { packages: Lock }).packages;
const lock = lockIn(PROJECT_ROOT);

/** Resolves a package as Node does: from the dependent's folder upwards. */
function locked(name: string, user: string): Locked | undefined {
  for (let folder = user; ; folder = dirname(folder)) {
    const found = lock[`${folder === '.' ? '' : `${folder}/`}node_modules/${name}`];
    if (found !== undefined || folder === '.') return found;
  }
}

/** The platform variants, keyed by the package that depends on them. */
function families(): ReadonlyMap<string, readonly Variant[]> {
  const found = new Map<string, readonly Variant[]>();
  for (const [path, { optionalDependencies = {} }] of Object.entries(lock)) {
    const variants = Object.keys(optionalDependencies).flatMap((name) => {
      const variant = locked(name, path === '' ? '.' : path);
      return variant?.os === undefined ? [] : [{ ...variant, name }];
    });
    const wanted = Object.keys(optionalDependencies).length;
    if (wanted >= VARIANTS_MIN && variants.length > 0) found.set(path, variants);
  }
  return found;
}

function fits({ os = [], cpu = [], libc = ['glibc'] }: Variant, platform: Platform): boolean {
  const [system = '', processor = ''] = platform.split('-');
  return os.includes(system) && cpu.includes(processor) && (system !== 'linux' || libc.includes('glibc'));
}

test('the lock file has every binary for every platform', () => {
  const found = families();
  assert.ok(found.has('node_modules/rolldown'), 'rolldown must be among the checked packages');
  const lacking = [...found].flatMap(([user, variants]) =>
    PLATFORMS.filter((platform) => !variants.some((one) => fits(one, platform))).map(
      (platform) => `${user}: ${platform}`,
    ),
  );
  assert.deepEqual(lacking, []);
});

test('the database package includes a binary for every platform', () => {
  const prebuilds = join(PROJECT_ROOT, 'node_modules/classic-level/prebuilds');
  const files: Readonly<Record<Platform, string>> = {
    'linux-x64': 'linux-x64/classic-level.node',
    'linux-arm64': 'linux-arm64/classic-level.armv8.node',
    'win32-x64': 'win32-x64/classic-level.node',
    'darwin-x64': 'darwin-x64+arm64/classic-level.node',
    'darwin-arm64': 'darwin-x64+arm64/classic-level.node',
  };
  assert.deepEqual(
    PLATFORMS.filter((platform) => !existsSync(join(prebuilds, files[platform]))),
    [],
  );
});

test('the npm registry has every platform’s binaries', { timeout: ASK_TIMEOUT_MS }, async (t) => {
  const variants = [...families().values()].flat().filter((one) => PLATFORMS.some((platform) => fits(one, platform)));
  const wanted = new Map(variants.map((one) => [`${one.name}@${one.version}`, one]));
  const folder = mkdtempSync(join(tmpdir(), 'ringleaf-platforms-'));
  try {
    // Use aliases, so that two versions of one package can coexist.
    const dependencies = Object.fromEntries(
      [...wanted.keys()].map((spec, index) => [`binary-${index}`, `npm:${spec}`]),
    );
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'platforms', version: '1.0.0', dependencies }));
    const failure = await resolveAll(folder);
    if (failure !== null && UNREACHABLE.test(failure)) {
      t.skip(
        `the npm registry cannot be reached: nobody knows whether it has the binaries for ${PLATFORMS.join(', ')}`,
      );
      return;
    }
    assert.equal(failure, null);
    const there = lockIn(folder);
    const others = [...wanted]
      .filter(([, { integrity }], index) => there[`node_modules/binary-${index}`]?.integrity !== integrity)
      .map(([spec]) => spec);
    assert.deepEqual(others, [], 'the registry differs from the lock file');
  } finally {
    rmSync(folder, { recursive: true });
  }
});

/**
 * Resolves all dependencies in one npm run, without downloading them.
 * @returns npm's error output, or `null` on success.
 */
async function resolveAll(folder: string): Promise<string | null> {
  const args = [
    'install',
    '--package-lock-only',
    '--force',
    '--ignore-scripts',
    '--no-audit',
    '--no-fund',
    '--fetch-retries=1',
  ];
  try {
    await promisify(execFile)('npm', args, { cwd: folder, timeout: ASK_TIMEOUT_MS });
    return null;
  } catch (error) {
    return String((error as { stderr?: string }).stderr ?? error);
  }
}
