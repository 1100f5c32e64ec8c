/** A device's report holds this many of its latest aliases. */
export const REPORTED_ALIASES_MAX = 32;
/** A corrected name applies to this many other computers of its person. */
export const ALIAS_MEMBERS_MAX = 16;
