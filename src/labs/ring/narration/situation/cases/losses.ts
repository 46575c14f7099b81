import { joinSentences, who } from '../../../../../kit/index.ts'
import { actionOf } from '../../../view-model/focus.ts'
import { copyOf, isLost } from '../../../view-model/standing.ts'
import { headlineCase } from '../store-facts.ts'
import { clip, copiesOfKey, keysText, stoppedText, verb, warning } from '../words.ts'

export const lostText = (keys: readonly { key: string }[]): string =>
  `${keysText(keys)} ${verb(keys, 'is', 'are')} lost.`

export const DISK_WIPED = headlineCase('disk-wiped', {
  when: ({ last, context, view, lostWrite }) => last?.type === 'wipe' && (view.lost[0] ?? lostWrite) && context.wiped,
  say({ view: { lost }, lostWrite: tells }, { clause }) {
    const what = lost[0] ? lostText(lost) : 'The last copy of a stored value is lost.'
    return warning(`${clause}. ${what}`, copiesOfKey(lost[0]), { tells })
  },
})

export const LAST_COPY_REMOVED = headlineCase('last-copy-lost', {
  when: ({ view, removed }) => removed && view.lost.some((key) => copyOf(key, removed)) && removed,
  say({ view, lostWrite: tells }, id) {
    const keys = view.lost.filter((key) => copyOf(key, id))
    const text = `${who(id)} was removed, and took the only copy of ${keysText(keys)} with it.`
    return warning(text, copiesOfKey(keys[0]), { tells })
  },
})

export const KEY_LOST = headlineCase('key-lost', {
  claim: true,
  when: ({ key, view, isRush }) => key && !isRush && isLost(key, view) && key,
  say: (_, { key }) =>
    warning(`${clip(key)} is lost: no owner has it. More copies cannot bring it back.`, copiesOfKey({ key })),
})

/** Gives way to a key that the user asks for or picks, and to the sides of a cut. */
export const KEYS_LOST = headlineCase('keys-lost', {
  when: ({ view, shards, outage, context: { inputs } }) =>
    view.lost[0] &&
    view.activity.about !== 'request' &&
    inputs['dismissed'] !== actionOf(view) &&
    !shards &&
    !outage?.isCut,
  say: ({ view, stopped, context }) =>
    warning(
      joinSentences(lostText(view.lost), stopped[0] && `${stoppedText(stopped, context.world)}.`),
      copiesOfKey(view.lost[0]),
    ),
})
