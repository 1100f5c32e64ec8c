/** One member of the sample team, with the HTTP routes that the typed client does not cover. */
import type { ClusterMember } from '../embed/testing.ts';

const REQUEST_TIMEOUT_MS = 60_000;

export class SampleMember {
  readonly node: ClusterMember;
  readonly name: string;
  readonly person: string;
  isCut = false;

  constructor(node: ClusterMember, person: string) {
    this.node = node;
    this.name = node.name;
    this.person = person;
  }

  /** The window's URL, with the token. It survives a restart, unless another program has taken the port. */
  get url(): URL {
    return new URL(this.node.ui);
  }

  request(
    method: string,
    path: string,
    init: { headers?: Record<string, string>; body?: string } = {},
  ): Promise<Response> {
    const authorization = `Bearer ${this.url.searchParams.get('token')}`;
    return fetch(new URL(path, this.url), {
      ...init,
      method,
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
      headers: { ...init.headers, authorization },
    });
  }

  /** @throws If the member refuses the request. */
  async json<T>(method: string, path: string, body?: object): Promise<T> {
    const init = body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
    const response = await this.request(method, path, init);
    if (!response.ok) throw new Error(`${this.name} refused ${method} ${path}: ${await response.text()}`);
    return (await response.json()) as T;
  }
}
