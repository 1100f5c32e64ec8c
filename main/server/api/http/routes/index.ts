/** All routes of a member's listener. */
import { concurrencyLimit } from '../../../../base/engine/backoff.ts';
import type { Dispatch } from '../../dispatch.ts';
import type { WindowTeams } from '../../team-dispatch.ts';
import { linkRoute } from '../download-links.ts';
import { refuseIgnored, undeclared } from '../narrowing.ts';
import type { Route } from '../router.ts';
import type { Watchers } from '../watch.ts';
import { batchRoute } from './batch.ts';
import { callRoutes } from './calls.ts';
import { keyRoutes } from './keys.ts';
import { memberRoutes, type MemberBackend } from './member.ts';
import { sheetRoutes } from './sheets.ts';
import { transferRoutes } from './transfer.ts';

/** Concurrent exports and imports. An import may buffer a line of 136 MiB. */
const TRANSFERS_MAX = 4;

export function allRoutes(
  dispatch: Dispatch,
  backend: MemberBackend,
  watchers: Watchers,
  teams?: WindowTeams,
): readonly Route[] {
  const inTurn = concurrencyLimit(TRANSFERS_MAX, 'Too many exports and imports at once; try again.');
  const routes: readonly Route[] = [
    ...[...keyRoutes(dispatch), batchRoute(dispatch)].map(withQueryCheck),
    ...callRoutes(dispatch),
    ...[...transferRoutes(dispatch, watchers, inTurn), ...sheetRoutes(dispatch, inTurn)].map(withQueryCheck),
    linkRoute(dispatch, teams),
    ...memberRoutes(backend, () => routes),
  ];
  return routes.map((route) => withAccessCheck(route, dispatch));
}

/** The routes of calls check for themselves, because their body may repeat a parameter of the query. */
function withQueryCheck(route: Route): Route {
  return {
    ...route,
    handle(exchange, args) {
      if (exchange.query.size > 0) refuseIgnored(route, undeclared(route, exchange.query), args);
      return route.handle(exchange, args);
    },
  };
}

function withAccessCheck(route: Route, dispatch: Dispatch): Route {
  const { needs, handle } = route;
  if (needs === 'call' || needs === 'reader') return route;
  return {
    ...route,
    handle(exchange, args) {
      dispatch.require(needs);
      return handle(exchange, args);
    },
  };
}
