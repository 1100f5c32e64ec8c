/** The script of the "Start here" page. It is served as a single file, so it may import only types. */
import type { MemberState, Version } from '../progress.ts';
import type { TourState } from '../tour.ts';

const POLL_MS = 500;
const EUROS = new Intl.NumberFormat('en', { style: 'currency', currency: 'EUR' });
const POWER_LABELS = { stopped: 'Off', starting: 'Starting…', stopping: 'Stopping…' };

let shownState = '';
let commandError = '';

function find<T extends Element = HTMLElement>(selector: string, root: ParentNode = document): T {
  const found = root.querySelector<T>(selector);
  if (found === null) throw new Error(`The page has no ${selector}.`);
  return found;
}

function create(tag: string, ...children: readonly (Node | string)[]): HTMLElement {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

/** Leaves equal text alone, because a screen reader announces every change to a live region. */
function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}

function row(label: string, value: string, tone: string): HTMLElement {
  const badge = create('span', value);
  badge.className = 'badge';
  badge.dataset['tone'] = tone;
  return create('li', `${label} `, badge);
}

function countHints(count: number): string {
  return count === 1 ? '1 hint' : `${count} hints`;
}

function versionRow({ author, fields: { price, status, finish } }: Version): HTMLElement {
  return create(
    'li',
    create('strong', typeof price === 'number' ? EUROS.format(price) : 'No price'),
    create('span', [status, finish].filter((value) => typeof value === 'string').join(' · ')),
    create('span', `by ${author}`),
  );
}

function statusOf({ power, isCut, report }: MemberState): readonly [label: string, tone: string] {
  if (power !== 'running') return [POWER_LABELS[power], 'neutral'];
  if (isCut) return ['Disconnected', 'danger'];
  return report === null ? ['Not responding', 'warn'] : ['Online', 'ok'];
}

function showMember(member: MemberState, index: number, record: string): void {
  const { name, person, power, isCut, report } = member;
  const cards = find('#members');
  if (cards.children.length <= index) cards.append(find<HTMLTemplateElement>('#member').content.cloneNode(true));
  const card = find(`article:nth-of-type(${index + 1})`, cards);
  const [label, tone] = statusOf(member);
  card.ariaLabel = name;
  card.dataset['tone'] = tone;
  setText(find('h3', card), name);
  setText(find('.state', card), label);
  setText(find('.window', card), `${person}’s window`);
  setLink(find('.window', card), member, record);
  setLink(find('.record', card), member, record, 'keys');

  const showSwitch = (selector: string, title: string, isOn: boolean, [on, off]: readonly string[]): void => {
    const input = find<HTMLInputElement>(selector, card);
    input.ariaLabel = `${title} for ${name}`;
    input.checked = isOn;
    input.dataset['command'] = `${isOn ? off : on}/${index}`;
  };
  showSwitch('.power', 'Power', power === 'running' || power === 'starting', ['on', 'off']);
  showSwitch('.network', 'Network', !isCut, ['connect', 'cut']);

  const showList = (selector: string, rows: readonly HTMLElement[], empty: string): void =>
    find(selector, card).replaceChildren(...(rows.length > 0 ? rows : [create('li', report ? empty : 'Unknown')]));
  const { peers = [], versions = [] } = report ?? {};
  const seen = peers.map((peer) => row(peer.name, peer.liveness, peer.liveness === 'alive' ? 'ok' : 'danger'));
  const held = peers
    .filter(({ hints }) => hints > 0)
    .map((peer) => row(`for ${peer.name}`, countHints(peer.hints), 'warn'));
  showList('.peers', seen, 'None');
  showList('.hints', held, 'None');
  showList('.versions', versions.map(versionRow), 'Not found');
  setText(find('.siblings', card), versions.length > 1 ? `${versions.length} siblings` : '');
}

/**
 * Links to a route of a member's window, if the member is running. Each member has one tab, whose name tells the window
 * which merge leads back to the tour (`renderer/workspace/conflicts/tour.ts`).
 */
function setLink(link: Element, member: MemberState | undefined, record: string, screen?: string): void {
  if (member?.power !== 'running') return link.removeAttribute('href');
  link.setAttribute('href', screen === undefined ? member.url : `${member.url}#/${screen}/${record}`);
  link.setAttribute('target', `ringleaf-tour ${member.name} #/conflicts/${record}`);
}

function showSteps({ step }: TourState): void {
  const items = Array.from(document.querySelectorAll<HTMLElement>('[data-step]'));
  const current = find(`[data-step=${step}]`);
  const position = items.indexOf(current);
  const focused = document.activeElement?.closest('[data-step]');
  for (const [index, item] of items.entries()) {
    item.ariaCurrent = item === current ? 'step' : null;
    item.classList.toggle('ticked', index < position);
  }
  setText(find('#progress'), `${position} of ${items.length - 1} done`);
  // A finished step hides its buttons, which would drop the keyboard focus.
  if (focused && focused !== current) find('h3', current).focus();
}

/** Aims the steps' buttons at the sides of whichever cut the user has made. */
function showActions({ members, record, agreed }: TourState): void {
  const isOn = members[1]?.power === 'running';
  setText(find('#cut'), isOn ? 'Disconnect Workshop' : 'Turn on Workshop first');
  find('#cut').dataset['command'] = isOn ? 'cut/1' : 'on/1';

  const running = members.filter(({ power }) => power === 'running');
  const isolated = running.find(({ isCut }) => isCut);
  const connected = running.find(({ isCut }) => !isCut);
  const other = connected ?? [...running, ...members].find((member) => member !== isolated);
  for (const [selector, member] of [
    ['#edit-connected', other],
    ['#edit-isolated', isolated],
  ] as const) {
    if (member === undefined) continue;
    const button = find(selector);
    setText(button, `Edit on ${member.name}`);
    button.dataset['command'] = `edit/${members.indexOf(member)}`;
    button.classList.toggle('used', member.report?.versions.some(({ dot }) => !agreed.includes(dot)) === true);
  }
  const waiting = members.flatMap(({ report }) => report?.peers ?? []).reduce((sum, { hints }) => sum + hints, 0);
  setText(find('#waiting'), `${countHints(waiting)} pending`);
  setLink(find('#merge'), connected ?? isolated, record, 'conflicts');
  setLink(find('#ring'), connected ?? isolated, record, 'ring');
}

async function request(method: string, path: string): Promise<string> {
  const headers = { authorization: `Bearer ${location.hash.slice(1)}` };
  const response = await fetch(`/${path}`, { method, headers }).catch(() => {
    throw new Error('The demo has stopped. Run “npm run demo” to start it again.');
  });
  if (response.status === 401) throw new Error('Open the full URL printed by “npm run demo”.');
  if (!response.ok) throw new Error(((await response.json()) as Error).message);
  return response.text();
}

async function refresh(): Promise<void> {
  try {
    const text = await request('GET', 'state');
    setText(find('#error'), commandError);
    find('main').hidden = false;
    if (text === shownState) return;
    shownState = text;
    const state = JSON.parse(text) as TourState;
    for (const [index, member] of state.members.entries()) showMember(member, index, state.record);
    showActions(state);
    showSteps(state);
  } catch (error) {
    setText(find('#error'), (error as Error).message);
    find('main').hidden = true;
  }
}

async function run(control: HTMLElement, command: string): Promise<void> {
  // `disabled` would drop the keyboard focus.
  if (control.ariaDisabled === 'true') return;
  control.ariaDisabled = 'true';
  commandError = '';
  await request('POST', command).catch((error: Error) => (commandError = error.message));
  await refresh();
  control.ariaDisabled = null;
}

async function poll(): Promise<void> {
  await refresh();
  setTimeout(() => void poll(), POLL_MS);
}

document.addEventListener('click', (event) => {
  const control = event.target as HTMLElement;
  const { command } = control.dataset;
  if (command === undefined) return;
  // A switch moves only when the member's state has changed.
  if (control instanceof HTMLInputElement) event.preventDefault();
  void run(control, command);
});
void poll();
