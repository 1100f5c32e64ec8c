/** A device's report holds this many of its latest aliases. */
export const REPORTED_ALIASES_MAX = 32;
/** A corrected name applies to this many other computers of its person. */
export const ALIAS_MEMBERS_MAX = 16;
/** An administrator's report holds this many orders for phones, which take a fifth of its bytes. */
export const PHONE_ORDERS_MAX = 100;
/** The highest stamp in a report. It is far below a register's, so that a later change of an alias can always win. */
export const REPORT_STAMP_MAX = 2 ** 50;
