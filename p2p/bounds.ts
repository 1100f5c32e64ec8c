/**
 * Limits shared by the public interfaces, the encoders, and the decoders of data from peers and from disk. They must
 * agree: input that an interface accepts but a decoder rejects would be lost, and would take its member down. Frame
 * limits are in `wire/limits.ts`. Text sizes are in UTF-8 bytes.
 */

/** Largest `n` of a bucket, and therefore also the largest `r` and `w`. */
export const COPIES_MAX = 100;
/** Largest partition count that decoders accept. */
export const PARTITIONS_MAX = 65_536;
/**
 * Largest partition count of a new team. Placement is recomputed in one step after each ring change, which would take
 * over a second with more.
 */
export const PARTITIONS_FOUNDED_MAX = 4_096;
export const TEAM_NAME_BYTES_MAX = 128;
export const BUCKET_BYTES_MAX = 128;
export const KEY_BYTES_MAX = 1_024;
export const CONTENT_TYPE_BYTES_MAX = 255;
export const WRITE_ID_BYTES_MAX = 64;
export const ACTOR_BYTES_MAX = 32;
/** Actors, or exceptions, of one context. Fifty people who edit a key daily add 12,000 a year. */
export const CONTEXT_ENTRIES_MAX = 1_024 * 1_024;
/** Length of a token that is not packed. */
export const TOKEN_CHARS_MAX = 16 * CONTEXT_ENTRIES_MAX;
/** Largest value that a user may write. Repair and transfer accept larger values. */
export const VALUE_BYTES_MAX = 1_024 * 1_024;
/** Most keys in one batch. */
export const BATCH_KEYS_MAX = 1_000;

/** Limits for live typing: a window's unsaved text, and the window's name. Longer text is shown once it is saved. */
export const UNSAVED_BYTES_MAX = 32 * 1_024;
export const WINDOW_NAME_BYTES_MAX = 32;

/** Limits for the fields of a member record. */
export const MEMBER_BYTES_MAX = 128;
export const MEMBER_NAME_BYTES_MAX = 128;
export const PERSON_BYTES_MAX = 128;
export const MACHINE_BYTES_MAX = 128;
export const ZONE_BYTES_MAX = 128;
export const WEIGHT_MAX = 64;
/** Most addresses that a member record may contain. */
export const RECORD_ADDRESSES_MAX = 32;
/** Most addresses that a member advertises and that peers dial. More would only make its record longer. */
export const ADVERTISED_ADDRESSES_MAX = 16;
export const ADDRESS_BYTES_MAX = 256;

export const SIGNATURE_BYTES_MAX = 128;

/** Longest time for which a member accepts pairing requests from nearby devices. */
export const PAIRING_OPEN_MAX_MS = 10 * 60_000;

/** Length of the passphrase that protects a device's key. */
export const PASSPHRASE_CHARS_MIN = 8;
export const PASSPHRASE_CHARS_MAX = 1_024;
/** Size of the secret, stored in the system keychain, that encrypts the device key. */
export const KEYCHAIN_SECRET_BYTES = 32;
/** Size limit for that secret once the keychain has encrypted it; typically about 60 bytes. */
export const KEYCHAIN_SEALED_BYTES_MAX = 512;

/*
 * The limits below apply to monotonic counters that a member advances past any value it receives. Received values must
 * leave headroom, or a single message could exhaust a member's counter.
 */
/** Highest boot number accepted from a peer. A device that starts hourly needs a century to reach it. */
export const BOOTS_MAX = 1_000_000;
/**
 * Heartbeat range of one boot: fifteen years at one per second, after a random start offset that differs between
 * clones.
 */
export const HEARTBEATS_PER_BOOT = 1_000_000_000;
/** Member records that one boot may sign. Each change of address, status or name uses one. */
export const INCARNATIONS_PER_BOOT = 1_000;
/** How many of those may be spent on name changes. Some must remain to keep the member reachable. */
export const RENAMES_PER_BOOT = 500;
/** How many may be spent on revoking the sign-off of a sleep. */
export const SLEEPS_PER_BOOT = 250;
/** Leaves headroom for boots beyond `BOOTS_MAX`. */
export const HEARTBEAT_MAX = 4 * BOOTS_MAX * HEARTBEATS_PER_BOOT;
export const INCARNATION_MAX = 4 * BOOTS_MAX * INCARNATIONS_PER_BOOT;
/** Highest version of a bucket's settings. */
export const SETTINGS_VERSION_MAX = 2 ** 40;
/** Highest tombstone collection epoch. */
export const EPOCH_MAX = 2 ** 40;

/**
 * Free disk space reserved for small values such as notes. Files and large values may not use it, whether they are
 * written locally or replicated.
 */
export const RESERVE_BYTES = 256 * 1024 * 1024;
