/** The page's window gets this event before a menu of the desktop app pastes as plain text. */
export const PLAIN_PASTE_EVENT = 'ringleaf-plain-paste';
