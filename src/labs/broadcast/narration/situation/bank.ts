import {
  capitalize,
  cutOff,
  type Headline,
  headlines,
  isUnderWay,
  repairs,
  type SuggestionContext,
  type WorldView,
} from '../../../../kit/index.ts'
import type { BankView, Owed, PhotoView } from '../../view-model/view-types.ts'
import { coins } from '../labels.ts'
import { asks, asksOwed } from '../subjects.ts'
import { blockOf, progress } from './links.ts'

export function ofBank(view: BankView, { world }: SuggestionContext): Headline {
  const { photo, mistakes, servers } = view
  const told = tell(view, world)
  const mends = repairs(world, told.about)

  const hasCaught = photo?.isComplete === true && photo.links.some((link) => link.coins > 0)
  return {
    ...told,
    suggestions: [
      ...(told.state === 'stuck' ? mends : []),
      mistakes.balancesOnly &&
        told.state === 'broken' && { control: 'record-links', label: 'Replay, and record the links' },
      !mistakes.balancesOnly && hasCaught && { control: 'record-links', label: 'Replay with balances only' },
      !isUnderWay(told) && { control: 'snapshot' },
      { control: 'pay' },
      ...mends,
      world.cuts.length === 0 && cutOff([servers.at(-1)?.id ?? ''], world),
    ],
  }
}

function tell(view: BankView, world: WorldView): Headline {
  const { photo, servers, owed, coins: all } = view
  if (photo?.problem) return headlines.broken(`${capitalize(photo.problem)}.`, asks('snapshot', [], photo.snapshot))
  if (servers.every(({ status }) => status !== 'up'))
    return headlines.allStopped('Balances, payments and recordings are safe on disk.')
  if (photo !== null && !photo.isComplete) return taking(view, photo, world)
  const blocked = owed.find((one) => one.type === 'Payment' && blockOf(one, world) !== null)
  if (blocked !== undefined) {
    const text = `${blocked.from}’s payment to ${blocked.to} waits: ${blockOf(blocked, world)}.`
    return headlines.stuck(text, asksOwed(blocked), { about: [blocked.to, blocked.from] })
  }
  if (photo === null) {
    const why = 'Coins that are under way are in no balance. So asking each server for its balance would miss them.'
    return headlines.calm(`The servers share ${coins(all)}, but each knows only its own balance.`, why)
  }
  const onLinks = photo.links.reduce((sum, link) => sum + link.coins, 0)
  return headlines.good(
    `The snapshot has all ${coins(photo.total)}: ${photo.total - onLinks} in balances, ${onLinks} on links.`,
    asks('snapshot', [], photo.snapshot),
  )
}

function taking({ servers, owed, mistakes }: BankView, photo: PhotoView, world: WorldView): Headline {
  const unrecorded = servers.filter((_, i) => photo.balances[i] === null).map(({ id }) => id)
  const open = photo.links.filter(({ state }) => state === 'recording')
  const isDue = ({ from, to }: Owed) =>
    !unrecorded.includes(from) && (unrecorded.includes(to) || open.some((link) => link.from === from && link.to === to))
  const due = owed.filter(isDue)
  const lacks = ({ from, to }: Owed) => `The snapshot waits for the marker from ${from} to ${to}`
  const why =
    'A snapshot ends when a marker has passed along every link. There is no timeout, and no server can be left out.'
  const text = 'A snapshot is under way: each server records its balance at its first marker.'
  const blocked = due.find((one) => blockOf(one, world) !== null)
  // With balances only, any one marker will do.
  const now =
    blocked && !mistakes.balancesOnly ? null : progress(due, world, { busy: headlines.busy(text, why), lacks })
  if (now !== null) return now
  if (blocked !== undefined)
    return headlines.stuck(`${lacks(blocked)}: ${blockOf(blocked, world)}.`, asksOwed(blocked), {
      about: [blocked.to, blocked.from],
    })
  if (mistakes.starterOnly)
    return headlines.broken(
      'This snapshot cannot end: only its starter sends markers.',
      asks('snapshot', [], photo.snapshot),
      { why },
    )
  return headlines.warning('This snapshot cannot end: a server has lost its part of it.', why)
}
