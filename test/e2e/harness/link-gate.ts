/** Intercepts the WebSocket between a window and its member, to delay calls, fail them or cut the connection. */
import type { Page, WebSocketRoute } from 'playwright-core';
import type { ApiErrorBody, CallName, ClientFrame } from '../../../main/contract/index.ts';

type Params = Readonly<Record<string, unknown>>;

interface Refusal {
  readonly why: ApiErrorBody;
  readonly isMeant: (params: Params) => boolean;
}

export class LinkGate {
  readonly #held = new Set<CallName>();
  readonly #refused = new Map<CallName, Refusal>();
  readonly #lines = new Set<readonly [WebSocketRoute, WebSocketRoute]>();
  #waiting: (() => void)[] = [];
  #isCut = false;

  /** Installs the gate. Call it before loading the page. */
  static async before(page: Page): Promise<LinkGate> {
    const gate = new LinkGate();
    await page.routeWebSocket(/\/v1\/socket/, (window) => gate.#connect(window));
    return gate;
  }

  /** Delays calls of this name until `release`. */
  hold(call: CallName): void {
    this.#held.add(call);
  }

  refuse(call: CallName, why: ApiErrorBody, isMeant: (params: Params) => boolean = () => true): void {
    this.#refused.set(call, { why, isMeant });
  }

  /** Stops holding and refusing calls, and forwards the held ones. */
  release(): void {
    this.#held.clear();
    this.#refused.clear();
    for (const pass of this.#waiting.splice(0)) pass();
  }

  /** Closes all connections and rejects new ones until `mend`. */
  async cut(): Promise<void> {
    this.#isCut = true;
    this.#waiting = [];
    const lines = [...this.#lines];
    this.#lines.clear();
    await Promise.all(lines.flatMap((ends) => ends.map((end) => end.close())));
  }

  mend(): void {
    this.#isCut = false;
  }

  #connect(window: WebSocketRoute): void {
    if (this.#isCut) return void window.close();
    const member = window.connectToServer();
    this.#lines.add([window, member]);
    member.onMessage((text) => window.send(text));
    window.onMessage((text) => {
      const { id, call, params } = JSON.parse(String(text)) as Extract<ClientFrame, { readonly call: unknown }>;
      const refusal = this.#refused.get(call);
      if (refusal?.isMeant(params as Params)) window.send(JSON.stringify({ id, error: refusal.why }));
      else if (this.#held.has(call)) this.#waiting.push(() => member.send(text));
      else member.send(text);
    });
  }
}
