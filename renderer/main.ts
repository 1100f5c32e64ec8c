import './ui/styles/tokens.css';
import './ui/styles/base.css';
import './ui/styles/patterns.css';
import './ui/styles/workspace.css';
import './ui/styles/page.css';
import './ui/styles/phone.css';
import { mount } from 'svelte';
import Root from './app/Root.svelte';
import { App } from './context/app.svelte.ts';
import { connectWindowClient } from './client/client.ts';
import { followKeyboard } from './ui/keyboard/phone-keyboard.ts';
import { rememberRoutes, restoreLastRoute } from './app/last-route.ts';
import { Features } from './app/features.ts';
import { WindowLanguage } from './ui/language.svelte.ts';
import { windowStorage } from './client/window-storage.ts';

const target = document.getElementById('app');
if (target === null) throw new TypeError('index.html has no #app');
followKeyboard();
/** A phone's code is removed from the URL before the first status. */
const hadHash = window.location.hash !== '';
// The first status unlocks the storage, and makes encrypted items readable.
windowStorage.lock(() => {
  if (!hadHash && restoreLastRoute(window, windowStorage)) window.dispatchEvent(new HashChangeEvent('hashchange'));
  features.uploads.adoptUnfinished();
});
restoreLastRoute(window, windowStorage);
rememberRoutes(window, windowStorage);
const language = new WindowLanguage({ de: () => import('./app/german.ts') });
const app = new App(connectWindowClient());
const features = new Features(app);
// Mount after a timeout, so that responses that have already arrived are handled first and appear in the first paint.
void language.ready.then(() =>
  setTimeout(() => {
    target.replaceChildren();
    mount(Root, { target, props: { app, features, language } });
    // The desktop app's member is still starting, so there is time to load the chunk of the shell's lazy parts.
    if (app.desktop.isAvailable) import('./app/tree/FolderTree.svelte').catch(() => undefined);
  }),
);
