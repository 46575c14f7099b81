import type { Command as KernelCommand } from '../../../kernel/command.ts'
import type { LabTypes, ProcessId } from '../../../kernel/types.ts'
import type { ReadMode } from '../protocol/messages.ts'
import type { Operation } from '../protocol/operations.ts'
import type { Command } from '../protocol/store.ts'
import type { RaftView } from '../view-model/view-types.ts'

/** The client of a server has its number: c3 is beside n3. */
export function clientBeside({ clients }: RaftView, server: ProcessId): ProcessId | null {
  return clients.find(({ id }) => id.slice(1) === server.slice(1))?.id ?? null
}

export interface Problem {
  field: 'key' | 'value'
  says: string
}

/** Validates a command. Returns the invalid field and a message, or null. */
export function problemOf(command: Command): Problem | null {
  if ('key' in command && !/^\w{1,12}$/.test(command.key)) {
    return { field: 'key', says: 'A key is 1 to 12 letters, digits or _.' }
  }
  if ('value' in command && !/^\S{1,24}$/.test(command.value)) {
    return { field: 'value', says: 'A value is 1 to 24 characters without spaces.' }
  }
  return null
}

/** Builds a client request, sent to `via` first if given. A null `mode` uses the configured read mode. */
export function invoke(
  client: ProcessId,
  command: Command,
  via: ProcessId | null,
  mode: ReadMode | null,
): KernelCommand<LabTypes> {
  const read = command.type === 'get' ? mode : null
  const operation: Operation = { command, ...(via === null ? {} : { via }), ...(read === null ? {} : { read }) }
  return { type: 'invoke', client, operation }
}

/** Short button labels for the read modes. */
export const READ_NAMES: Readonly<Record<ReadMode, string>> = {
  log: 'log',
  readIndex: 'ReadIndex',
  lease: 'lease',
  followerRead: 'follower',
  dirty: 'dirty',
}
