import { type Event, type WhyNot, who } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'

/** Explains the risks of a lost disk and the remedy. */
export function whyLostEntriesMatter(event: Event<Raft>): WhyNot | null {
  if (event.type !== 'noted' || event.note.type !== 'forgotEntries') return null
  const { server, upTo } = event.note
  const texts = [
    `A commit counts on the disks of a majority (§5.3). ${who(server)} was counted up to entry ${upTo}, and until it has them again they are on one disk fewer.`,
    `It may have forgotten its vote, too, and could vote twice in a term (§5.2).`,
    `An operator removes ${who(server)} from the configuration before it starts without its disk, and adds it as a new server: that one gets the log first and votes afterwards (thesis §4.2.1).`,
  ]
  const question = `What does it mean that ${who(server)} has forgotten entries?`
  return { isAside: true, question, reasons: texts.map((text) => ({ text, about: [server] })) }
}
