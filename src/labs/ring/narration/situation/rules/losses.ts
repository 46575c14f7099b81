import { joinSentences, who } from '../../../../../kit/index.ts'
import { copyOf, isLost } from '../../../view-model/standing.ts'
import { rule } from '../store-facts.ts'
import { clip, keysText, verb, warning } from '../words.ts'

const NO_SOURCE = 'A new copy can only be made from another one.'

export const DISK_WIPED = rule({
  id: 'disk-wiped',
  when: ({ last, context }) => last?.type === 'wipe' && context.wiped,
  say({ view: { lost }, lostWrite: tells }, { clause }) {
    const keys = lost[0] && `${keysText(lost)} ${verb(lost, 'is', 'are')} lost.`
    const rest = tells ? 'It had the last copy of a stored value.' : 'Every key still has a copy on another server.'
    return { ...warning(joinSentences(`${clause}.`, keys ?? rest), NO_SOURCE), tells }
  },
})

export const LAST_COPY_REMOVED = rule({
  id: 'last-copy-lost',
  when: ({ view, removed }) => removed && view.lost.some((key) => copyOf(key, removed)) && removed,
  say({ view, lostWrite: tells }, id) {
    const keys = keysText(view.lost.filter((key) => copyOf(key, id)))
    return { ...warning(`${who(id)} was removed, and took the only copy of ${keys} with it.`, NO_SOURCE), tells }
  },
})

export const KEY_LOST = rule({
  id: 'key-lost',
  claim: true,
  when: ({ key, view, isRush }) => key && !isRush && isLost(key, view) && key,
  say: (_, { key }) => warning(`${clip(key)} is lost: no owner has it. More copies cannot bring it back.`, NO_SOURCE),
})
