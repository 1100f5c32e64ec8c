import './ui/styles/tokens.css';
import './ui/styles/base.css';
import './ui/styles/popover.css';
import './ui/styles/theirs.css';
import './ui/styles/phone.css';
import { mount } from 'svelte';
import Root from './app/Root.svelte';
import { App } from './context/app.svelte.ts';
import { connect } from './client/client.ts';
import { followKeyboard } from './ui/keyboard.ts';
import { followPlace } from './app/last-place.ts';
import { Features } from './app/features.ts';

const target = document.getElementById('app');
if (target === null) throw new Error('index.html has no #app');
followKeyboard();
followPlace(window);
const app = new App(connect());
const features = new Features(app);
// Answers that are here already are taken first, so that the first picture has them.
setTimeout(() => {
  target.replaceChildren();
  mount(Root, { target, props: { app, features } });
});
