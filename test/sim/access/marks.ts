/** The marks by which the checkers recognize a forgery. */

/** The actor, write id, value, key, bucket and member that forgeries name. */
export const FORGED = 'forged';
/** Forged epochs and versions of settings. Honest members stay far below it. */
export const FORGED_NUMBER = 100_000;
