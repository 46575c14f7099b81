import { idOf, parseDelay, parseWhole, splitAmount, type Verb } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'

const expected = (example: string, text: string) => ({ error: `expected a text such as “${example}”, found “${text}”` })

/** Verbs that change the network or the disks during a run. */
export const timingVerbs: readonly Verb<Raft>[] = [
  {
    name: 'bandwidth',
    says: 'Limits each link to this many bytes a second; 0 ends the limit.',
    example: { bandwidth: '1000 B/s' },
    read(text) {
      const bytes = parseWhole(/^(.*)B\/s\s*$/.exec(text)?.[1] ?? '', 0, 1e12)
      if (bytes === null) return expected('1000 B/s', text)
      return { command: { type: 'network', settings: { bandwidth: bytes } } }
    },
  },
  {
    name: 'sync',
    says: 'Fixes the time of a sync on the disk of one server, or of `all`.',
    example: { sync: 'n2 50ms' },
    read(text, _options, world) {
      const [name, time] = splitAmount(world, text)
      const process = idOf(world, name)
      const sync = parseDelay(time)
      if (sync === null || (name !== 'all' && !world.has(process))) return expected('n2 50ms', text)
      return { command: { type: 'disk', sync, ...(name !== 'all' && { process }) } }
    },
  },
  {
    name: 'forgeVote',
    says: 'A RequestVote of this term appears on a link. Its sender never sent it.',
    example: { forgeVote: 'n2 > n1 term 1000' },
    read(text, _options, world) {
      const [, sender = '', receiver = '', term] = /^([^>]+)>(.*\S)\s+term\s+(\d{1,9})\s*$/.exec(text) ?? []
      const from = idOf(world, sender.trim())
      const to = idOf(world, receiver.trim())
      if (!world.has(from) || !world.has(to)) return expected('n2 > n1 term 1000', text)
      const fields = { term: Number(term), candidateId: from, lastLogIndex: 0, lastLogTerm: 0, transfer: false }
      return { command: { type: 'inject', from, to, message: { type: 'RequestVote', ...fields } } }
    },
  },
]
