/** Starts a team of three desktop apps in the tray, and fills it. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { HIDDEN_SWITCH } from '../../../main/desktop/autostart.ts';
import { ask, freePort, socketOf, soon } from '../../cluster/harness/member-harness.ts';
import { allSeeAll, writeToAll, type Asked } from '../../cluster/harness/team-steps.ts';
import { INVENTORY, item, put, send, times, untilIndexed, type Entry } from '../screens/fill.ts';
import { App, type Site } from './app.ts';
import { filesOf, notesOf, type Office } from './office.ts';

const BATCH_KEYS = 250;

export interface Team {
  /** The measured app. */
  readonly laptop: App;
  readonly teammate: Asked;
  readonly untilConnected: () => Promise<void>;
}

export async function startTeam(site: Site, checkout: string, office: Office): Promise<Team> {
  const teammate = await startDesktop(site, checkout, 'ana', '--create-team=Office');
  const invite = async (name: string) =>
    startDesktop(site, checkout, name, `--join=${(await send(teammate, 'POST', 'invites')).json().invite}`);
  const laptop = await invite('laptop');
  const members = [teammate, laptop, await invite('ben')];
  const untilConnected = (): Promise<void> => soon(() => allSeeAll(members));
  await untilConnected();
  await fill(teammate, office);
  for (const member of members) await untilIndexed(member);
  return { laptop: laptop.app, teammate, untilConnected };
}

async function startDesktop(
  site: Site,
  checkout: string,
  name: string,
  entry: string,
): Promise<Asked & { readonly app: App }> {
  const main = `await import(${JSON.stringify(pathToFileURL(resolve(checkout, 'dist/main/index.js')).href)});`;
  const network = ['--no-mdns', '--no-dht', '--phones=127.0.0.1:0', `--listen=/ip4/127.0.0.1/tcp/${await freePort()}`];
  const app = await App.create({ ...site, dir: join(site.dir, name) }, main, [
    `--name=${name}`,
    `--machine=${name}`,
    ...network,
  ]);
  await writeFile(join(app.dataDir, 'desktop.json'), JSON.stringify({ closeToTray: true }));
  app.start(HIDDEN_SWITCH, entry);
  const member: Asked = { ask: (method, path, options) => ask(socketOf(app.dataDir), method, path, options) };
  await soon(async () => assert.ok((await send(member, 'GET', 'members')).json().length > 0));
  return { ...member, app };
}

async function fill(member: Asked, office: Office): Promise<void> {
  await send(member, 'PUT', 'buckets/Inventory/columns', { columns: INVENTORY });
  await putAll(member, 'Inventory', times(office.rows, item));
  await putAll(member, 'Notes', notesOf(office));
  for (const { key, value } of filesOf(office))
    await writeToAll(member, `/v1/buckets/Files/keys/${key}`, { body: value });
}

/** Retries, because a batch can miss its quorum while all apps compete for the cores. */
async function putAll(member: Asked, bucket: string, entries: readonly Entry[]): Promise<void> {
  const puts = entries.map((entry) => ({ ...entry, writeId: randomUUID() }));
  for (let from = 0; from < puts.length; from += BATCH_KEYS)
    await soon(() => put(member, bucket, puts.slice(from, from + BATCH_KEYS)));
}
