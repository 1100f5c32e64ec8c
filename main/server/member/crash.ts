import type { Log } from '../../base/runtime/scope.ts';

/** `EX_SOFTWARE` of sysexits.h. Node's own code is 1, which means a wrong option, so systemd would not restart. */
const CRASH_EXIT_CODE = 70;

/** Logs an uncaught error and exits, because a member with a broken invariant must be restarted. */
export function exitOnCrash(log: Log): void {
  const crash = (error: unknown): void => {
    try {
      log('error', 'The member stops after an unexpected error.', { err: error });
    } finally {
      process.exit(CRASH_EXIT_CODE);
    }
  };
  // The desktop app's command line already has listeners that exit with 1.
  process.prependListener('uncaughtException', crash);
  // Since Electron 37, a utility process only warns of these.
  process.prependListener('unhandledRejection', crash);
}
