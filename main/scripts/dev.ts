/**
 * `npm run dev [-- --port N]`: the sample team, with one browser window per member on ports N to N + 2. Vite hot-reloads
 * the window, and a change to the member's code restarts the members. The data stays in `.cache/dev`.
 */
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, relative, sep } from 'node:path';
import { parseArgs } from 'node:util';
import { createServer as createViteServer, type Plugin, type ViteDevServer } from 'vite';
import { PROJECT_ROOT } from './build.ts';
import { LOOPBACK, startProxy } from './dev-proxy.ts';
import { helpFiles } from './help-files.ts';
import { runUntilStopped, type SampleTeam } from './sample-team.ts';
import { httpTokenFile } from '../base/device/data-dir.ts';
import { HELP_DIR } from '../shared/help-pages.ts';
import { messageOf } from '../shared/message-of.ts';

const DATA_DIR = '.cache/dev';
const VITE_CACHE = '.cache/vite';
const MEMBER_FOLDERS = ['p2p', 'storage', 'main'];
const MEMBER_SOURCE = /^(?:p2p|storage|main(?!\/(?:desktop|scripts)\/))\/.*\.ts$/;
/**
 * The only paths that Vite may serve, since it requires no token. Its default, the whole project, would expose the
 * members' keys.
 */
const WINDOW_SOURCES = ['renderer', 'main/shared', 'p2p/write-id.ts', 'node_modules', VITE_CACHE];
/** Saving several files at once causes only one restart. */
const DEBOUNCE_MS = 200;

const inProject = (path: string): string => join(PROJECT_ROOT, path);

const { values } = parseArgs({ options: { port: { type: 'string', default: '5173' } } });
const firstPort = Number(values.port);
const logLevel = (['debug', 'info', 'warn'] as const).find((one) => one === process.env['RINGLEAF_LOG_LEVEL']);

await runUntilStopped({ dir: inProject(DATA_DIR), onLog: console.error, logLevel: logLevel ?? 'error' }, main);

async function main(team: SampleTeam): Promise<void> {
  const { vite, port: vitePort } = await startVite();
  restartOnChange(team, vite);
  for (const [index, member] of team.members.entries()) {
    const proxy = await startProxy({
      port: firstPort === 0 ? 0 : firstPort + index,
      vitePort,
      memberPort: () => Number(member.url.port),
    });
    const { port } = proxy.address() as AddressInfo;
    // The token outlasts this run, and any output but a terminal may be a log.
    const query = process.stdout.isTTY
      ? member.url.search
      : `?token=TOKEN with the token in ${httpTokenFile(member.node.dataDir)}`;
    console.log(`${`${member.person}, ${member.name}`.padEnd(24)} http://${LOOPBACK}:${port}/${query}`);
  }
  console.log(`Watching for changes. Delete ${DATA_DIR} to reset the team. Press Ctrl-C to stop.`);
}

/** In middleware mode, because Vite otherwise exits on SIGTERM before the members have stopped. */
async function startVite(): Promise<{ vite: ViteDevServer; port: number }> {
  const server = createHttpServer().listen(0, LOOPBACK);
  await once(server, 'listening');
  const vite = await createViteServer({
    configFile: inProject('vite.config.ts'),
    root: inProject('renderer'),
    cacheDir: inProject(VITE_CACHE),
    clearScreen: false,
    plugins: [serveHelp()],
    server: { middlewareMode: true, hmr: { server }, fs: { allow: WINDOW_SOURCES.map(inProject) } },
  });
  server.on('request', vite.middlewares);
  return { vite, port: (server.address() as AddressInfo).port };
}

/** Serves Help from the pages as they are on disk. */
function serveHelp(): Plugin {
  return {
    name: 'ringleaf-help',
    configureServer({ middlewares }) {
      middlewares.use(`/${HELP_DIR}`, ({ url = '' }, response) => {
        const content = helpFiles(PROJECT_ROOT).get(url.slice(1));
        response.writeHead(content === undefined ? 404 : 200, { 'Content-Type': 'application/json' }).end(content);
      });
    },
  };
}

function restartOnChange(team: SampleTeam, { watcher }: ViteDevServer): void {
  let timer: NodeJS.Timeout | undefined;
  let restarts = Promise.resolve();
  watcher.add(MEMBER_FOLDERS.map(inProject)).on('all', (_event, file) => {
    const path = relative(PROJECT_ROOT, file).replaceAll(sep, '/');
    if (!MEMBER_SOURCE.test(path)) return;
    clearTimeout(timer);
    timer = setTimeout(() => {
      restarts = restarts.then(() => restart(team, path));
    }, DEBOUNCE_MS);
  });
}

async function restart({ cluster }: SampleTeam, changedPath: string): Promise<void> {
  console.log(`${changedPath} changed. Restarting the members…`);
  try {
    await cluster.restart(...cluster.members);
    console.log('The members are running.');
  } catch (error) {
    // Further lines repeat the member's log.
    console.log(`${messageOf(error).split('\n')[0]} Waiting for the next change.`);
  }
}
