/** An HTTPS client for 127.0.0.1 that verifies the certificate against a test root and the URL's name. */
import type { IncomingMessage } from 'node:http';
import { request, type RequestOptions } from 'node:https';
import { text } from 'node:stream/consumers';
import type { TestCertificate } from '../../certificates.ts';

export async function askSecurely(
  root: TestCertificate,
  url: string,
  {
    body,
    headers,
    method,
  }: Pick<RequestOptions, 'method'> & {
    readonly headers?: Readonly<Record<string, string>>;
    readonly body?: string;
  } = {},
): Promise<Pick<IncomingMessage, 'statusCode' | 'headers'> & { readonly text: string }> {
  const { host, hostname: servername, port, pathname: path } = new URL(url);
  const options = { host: '127.0.0.1', port, path, method, servername, ca: root.cert, agent: false };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request({ ...options, headers: { host, ...headers } }, resolve)
      .on('error', reject)
      .end(body);
  });
  return { statusCode: response.statusCode, headers: response.headers, text: await text(response) };
}
