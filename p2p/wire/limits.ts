/** Limits for the fields of a frame, in addition to `bounds.ts`. Each is checked before memory is allocated. */
import { BUCKET_BYTES_MAX, MEMBER_BYTES_MAX } from '../bounds.ts';
import { LEAVES_PER_PARTITION } from '../ports.ts';

export const WIRE_HASH_BYTES = 8;
export const BOOT_NONCE_BYTES = 32;
export const RELEASE_BYTES = 32;
export const MESSAGE_BYTES = 1024;
export const RECORD_BYTES = 32 * 1024;
/** Largest object, including all siblings, that can be replicated. */
export const OBJECT_BYTES = 64 * 1024 * 1024;
/** Largest frame: the largest object plus its message. */
export const FRAME_BYTES = OBJECT_BYTES + 64 * 1024;
/** A lane is closed if a frame takes longer to arrive, since partial frames hold memory. */
export const FRAME_TIME_MAX_MS = 300_000;
export const SIBLINGS_MAX = 65_536;
/** Bytes of earlier versions in one answer: the default ten of the largest values fit. */
export const HISTORY_REPLY_BYTES = 16 * 1024 * 1024;
export const VERSIONS_IN_REPLY = 1024;
export const MEMBERS_IN_LIST = 1024;
export const RECORDS_IN_DELTA = 256;
/** The number of ranges into which facts are hashed for comparison. */
export const FACT_RANGES = 256;
/** Fact summaries per message: about 16 KB. */
export const FACT_SUMMARIES_MAX = 256;
/** A kind, and a member's id or a bucket's name. */
export const FACT_NAME_BYTES = 1 + Math.max(MEMBER_BYTES_MAX, BUCKET_BYTES_MAX);
/** Heartbeats and rumours in one message: about 1 KB. */
export const NEWS_MAX = 16;
export const FOLLOWED_BUCKETS_MAX = 1_024;
export const PAGE_MAX = 10_000;
export const LEAF_MAX = LEAVES_PER_PARTITION - 1;
/** Partitions per Merkle tree request. Further ones wait for the next. */
export const PARTITIONS_IN_TREE = 1_024;
export const TREE_GROUPS = 32;
export const RANGES_IN_TREE = 256;
export const PATH_BYTES = 16;
/** Size limit for one range's key list or part hashes. */
export const RANGE_BYTES = 64 * 1024;
/** Further messages go into the next `batch`. */
export const MESSAGES_IN_BATCH = 256;
/** Values and objects in one `batch` message. Its first key waits for all of it: 0.2 s on a link of 10 Mbit/s. */
export const BATCH_BYTES = 256 * 1024;
/** Keys in one `read-group` or `replicate-group`. Further keys form another group. */
export const KEYS_IN_GROUP = 64;
/** Objects in one `read-group-reply`. The largest value fits, and further objects are fetched singly. */
export const GROUP_REPLY_BYTES = 2 * 1024 * 1024;
/** The memory that each further key of a message takes while it is served, apart from its object. */
export const SERVED_KEY_BYTES = 2_048;
/** Further keys wait for another request. */
export const KEYS_IN_FETCH = 64;
export const KEYS_IN_PROPOSAL = 512;
/** Statements of the access log in one message. The largest single one fits. */
export const STATEMENTS_BYTES = 512 * 1024;
/** Signed epochs per message. Further ones go into the next. */
export const PROOFS_IN_MESSAGE = 64;
/** Objects read concurrently for one reply. Each takes memory even if it does not fit in the reply. */
export const OBJECTS_AT_ONCE = 4;
/** Memory that a row of a listing takes. */
export const ROW_BYTES = 512;
/** Size limit of a tree or key reply, excluding objects. */
export const TREE_ANSWER_BYTES = 256 * 1024;
export const OBJECTS_IN_REPLY = 1_024;
export const SEGMENT_ID_CHARS = 32;
export const SEGMENTS_IN_REPLY = 256;
/** Further contexts of a message stay whole. */
export const CONTEXTS_IN_MESSAGE = 256;
/** A query for local copies names at most a bucket and two keys, as JSON. */
export const COPIES_QUERY_BYTES = 16 * 1024;
/** Fits a part, the inventory of a file, or a key with a few large siblings. */
export const COPIES_ANSWER_BYTES = 4 * 1024 * 1024;
/** A larger query of the index is not sent, and a larger answer is declined. */
export const INDEX_QUERY_BYTES = 1024 * 1024;
export const INDEX_ANSWER_BYTES = 4 * 1024 * 1024;
/** Fits a device's report with the largest number of phones. */
export const REPORT_BYTES = 64 * 1024;
export const TIMEOUT_MS_MAX = 10 * 60 * 1000;
