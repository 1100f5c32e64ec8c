/** HTTP routes about the member process: its health, readiness, metrics and OpenAPI document. */
import type { Health } from '../../../../contract/index.ts';
import { readinessOf } from '../../../status/readiness.ts';
import type { Backend } from '../../dispatch.ts';
import { JSON_TYPE, sendBytes, sendJson } from '../exchange.ts';
import { json } from '../operation.ts';
import type { Route } from '../router.ts';

export type MemberBackend = Pick<Backend, 'metrics' | 'engine' | 'counts' | 'membership' | 'version'> &
  Partial<Pick<Backend, 'gate' | 'scope'>>;

/** @param allRoutes Returns the routes to document, including these. */
export function memberRoutes(backend: MemberBackend, allRoutes: () => readonly Route[]): readonly Route[] {
  let document: Buffer | undefined;
  return [
    {
      method: 'GET',
      path: '/healthz',
      needs: 'reader',
      operation: {
        id: 'health',
        tag: 'status',
        summary: 'Check whether the member is serving',
        isPublic: true,
        responses: {
          200: { description: 'The member is serving.', content: json('health') },
          503: { description: 'The member is removed or quarantined.', content: json('health') },
        },
      },
      handle({ response }) {
        const health = healthOf(backend);
        sendJson(response, health.status === 'serving' ? 200 : 503, health);
      },
    },
    {
      method: 'GET',
      path: '/readyz',
      needs: 'reader',
      operation: {
        id: 'readiness',
        tag: 'status',
        summary: 'Check whether the member can meet the default quorums',
        isPublic: true,
        responses: {
          200: { description: 'The member is ready.', content: json('readiness') },
          503: { description: 'The member is not ready.', content: json('readiness') },
        },
      },
      handle({ response }) {
        const readiness = readinessOf(backend);
        sendJson(response, readiness.status === 'ready' ? 200 : 503, readiness);
      },
    },
    {
      method: 'GET',
      path: '/metrics',
      needs: 'reader',
      operation: {
        id: 'metrics',
        tag: 'status',
        summary: 'Read the Prometheus metrics',
        description: 'Also accepts a token that was created with `metrics`.',
        responses: { 200: { description: 'Prometheus’s text format.', content: { 'text/plain': 'text' } } },
      },
      async handle({ response }) {
        sendBytes(response, 200, backend.metrics.contentType, Buffer.from(await backend.metrics.text()));
      },
    },
    {
      method: 'GET',
      path: '/v1/openapi.json',
      needs: 'reader',
      operation: {
        id: 'openApi',
        tag: 'status',
        summary: 'Read this document',
        responses: { 200: { description: 'OpenAPI 3.1.', content: json('object') } },
      },
      async handle({ response }) {
        // Loaded on first use to keep startup fast.
        const { openApiDocument } = await import('../../openapi/document.ts');
        document ??= Buffer.from(JSON.stringify(openApiDocument(allRoutes(), backend.version)));
        sendBytes(response, 200, JSON_TYPE, document);
      },
    },
  ];
}

/**
 * Reveals only whether the member is serving, because this route needs no token. A removed member counts as not
 * serving.
 */
function healthOf(backend: MemberBackend): Health {
  const membership = backend.membership();
  if (membership?.status === 'removed') {
    const by = membership.removed?.byName ?? '';
    return { status: 'removed', message: `removed from the team${by === '' ? '' : ` by ${by}`}` };
  }
  return { status: backend.engine()?.condition().quarantine === undefined ? 'serving' : 'quarantined' };
}
