import type { Message } from '../protocol/messages.ts'

const MESSAGES: Record<Message['type'], true> = {
  Run: true,
  Heartbeat: true,
  Kill: true,
  Done: true,
  Pull: true,
  Part: true,
  PullFailed: true,
  Copy: true,
  Block: true,
  Delete: true,
  Ask: true,
  Find: true,
  Found: true,
  Answer: true,
  Assign: true,
  Line: true,
  Word: true,
  Add: true,
  Added: true,
  Ack: true,
  LineDone: true,
  Load: true,
  Save: true,
  Offset: true,
  Poll: true,
  LogEnd: true,
  BatchView: true,
}

/** The message names that scenarios can use. */
export const messageTypes = Object.keys(MESSAGES) as Message['type'][]
