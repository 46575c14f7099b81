import {
  distinct,
  type Headline,
  headlines,
  listOf,
  plural,
  repairs,
  subjects,
  type SuggestionContext,
  type Suggestions,
} from '../../../../kit/index.ts'
import { type GeneralsConfig, START } from '../../protocol/config.ts'
import { nextCase } from '../../view-model/controls.ts'
import { untilOutcome } from '../../view-model/outcome.ts'
import { liarsOf } from '../../view-model/describe.ts'
import type { CouncilView, GeneralsView } from '../../view-model/view-types.ts'
import { absence, absences, cutText, names, nextTimer, runAgain, they, tooLate } from './words.ts'

const SYNCHRONY =
  'The algorithm assumes that every loyal letter arrives within its round. A lieutenant cannot tell a crash, a cut or a delay from a silent traitor, so a missing letter counts as “retreat”.'

export function ofCouncil(view: GeneralsView, council: CouncilView, context: SuggestionContext): Headline {
  const { world } = context
  const { bound } = world.config as GeneralsConfig
  const loyal = view.people.filter(({ traitor }) => traitor === null)
  const lieutenants = loyal.filter(({ role }) => role === 'lieutenant')
  const out = loyal.filter((one) => absence(one) !== null)
  const all = listOf(absences(out), { empty: '' })
  const absent = all.length > 38 ? `${out.length} loyal generals are out` : all || undefined
  const ids = lieutenants.map(({ id }) => id)
  const timer = nextTimer(context, ids, 'round')
  if (timer !== undefined) {
    const cut = world.cuts.length > 0 && cutText(world)
    const fault = absent ?? cut
    const text = `The generals exchange letters for ${plural(council.rounds, 'round')}${fault ? `, but ${fault}` : ''}.`
    const why = `They decide when the last round ends. ${SYNCHRONY}`
    return headlines.waiting(text, why, { waitsUntil: timer.dueAt, suggestions: experiments(view) })
  }
  if (council.outcome !== null)
    return tooLate(view, context, START + council.rounds * bound) ?? outcomeOf(view, council, council.outcome, absent)
  const asleep = lieutenants.find(({ standing }) => standing === 'waits')
  if (asleep?.status === 'up')
    return headlines.busy(`${asleep.id} runs again, and decides late.`, null, { suggestions: [runAgain(view)] })
  return headlines.stuck(
    asleep ? `${absence(asleep)}, and has not decided.` : 'No loyal lieutenant is left to decide.',
    asleep ? SYNCHRONY : 'Generals have no disk, so a restart does not bring back their letters.',
    { isHopeless: asleep === undefined, suggestions: asleep ? repairs(world, [asleep.id]) : [runAgain(view)] },
  )
}

function outcomeOf(
  view: GeneralsView,
  { lieutenants }: CouncilView,
  { says, good }: NonNullable<CouncilView['outcome']>,
  absent: string | undefined,
): Headline {
  const { people, problem } = view
  const liars = liarsOf(view)
  const loyal = lieutenants.filter(({ id, decided }) => decided !== null && !liars.includes(id))
  const doing = (order: string) => loyal.flatMap(({ id, decided }) => (decided === order ? id : []))
  const attack = doing('attack')
  const retreat = doing('retreat')
  const gaps = loyal.flatMap(({ id, reports }) => {
    const senders = reports.length === 0 ? ['C'] : reports.flatMap(({ from, value }) => (value ? [] : from))
    return senders.flatMap((from) => (liars.includes(from) ? [] : { id, from }))
  })
  const missed = gaps.length > 1 && `${names(distinct(gaps.map(({ id }) => id)))} missed loyal letters`
  const fault = absent ?? (missed || (gaps[0] && `${gaps[0].id} got no letter from ${gaps[0].from} in time`))
  const silent = distinct([...people.flatMap((one) => (absence(one) ? one.id : [])), ...gaps.map(({ from }) => from)])
  const faulty = new Set([...liars, ...silent]).size
  const most = view.promise?.most ?? 0
  const again = [{ ...runAgain(view), label: 'Run again without faults' }]
  const isTooFew = problem === 'oral' && people.length === 3
  const why = fault
    ? `${they(silent, 'counts as a traitor', 'count as traitors')}: a crash, a cut or a delay looks like a traitor’s silence, and a missing letter means “retreat”.\nThat makes ${faulty} faulty of ${people.length} generals, and the plan is made for ${plural(most, 'traitor')}.`
    : reasonOf(view)
  // The diagram shows the letters that were sent, and not why one is missing.
  const subject = fault ? null : subjects.headline('decisions')
  if (good) {
    const all = absent
      ? attack.length > 0
        ? they(attack, 'attacks', 'attack')
        : they(retreat, 'retreats', 'retreat')
      : says
    if (fault && faulty > most) {
      const long = `${all}, but without a guarantee: ${fault}${liars.length > 0 ? `, and ${they(liars, 'lies', 'lie')}` : ''}.`
      const text = long.length > 105 ? `${all}, but ${faulty} faulty generals are too many for a guarantee.` : long
      return headlines.warning(text, why, { suggestions: [...again, ...experiments(view)] })
    }
    const despite =
      liars.length === 0 ? '' : `, despite the ${liars.length === 1 ? 'traitor' : 'traitors'} ${names(liars)}`
    const note = fault ?? (isTooFew && liars.length > 0 ? 'Three generals cannot guarantee this' : undefined)
    const text = `${all}${despite}.${note ? ` ${note}.` : ''}`
    return headlines.good(text, subject, { why, suggestions: experiments(view) })
  }
  const isSplit = attack.length > 0 && retreat.length > 0
  const result = isSplit ? `${attack[0]} attacks, while ${retreat[0]} retreats` : says
  const lead = fault ?? (isTooFew ? 'Three generals are too few' : liars.length > 1 ? 'The traitors win' : undefined)
  return headlines.broken(`${lead ?? 'A goal is missed'}${fault ? ', and' : ':'} ${result}.`, subject, {
    why,
    suggestions: fault ? again : cures(view),
  })
}

function reasonOf(view: GeneralsView): string {
  const generals = view.people.length
  const liars = liarsOf(view).length
  if (view.problem === 'signed')
    return 'A traitor can withhold a signed order, but cannot change it. If the commander signs two different orders, the lieutenants pass both on, see that it lies, and all retreat.'
  if (generals === 3 && liars === 1)
    return 'A lieutenant with two different letters cannot tell who lied. If it always obeyed, a lying commander could split the two lieutenants. So a tie means retreat, and then a lying lieutenant can overrule a loyal commander.\nNo rule works in both cases. A fourth general breaks the tie; m traitors take 3m + 1 generals.'
  const rule = 'Each lieutenant follows the majority of its letters, and a tie means retreat.'
  if (view.promise?.holds) return `${rule} With enough loyal generals, the true copies outvote the false ones.`
  return `${rule} A liar can send each one a different copy, which tips one majority and not another.\n${view.promise?.says} m traitors take 3m + 1 generals and m + 1 rounds.`
}

function cures(view: GeneralsView): Suggestions {
  const generals = view.people.length
  const liars = liarsOf(view).length
  const seven = { servers: Math.max(7, generals), config: { traitors: 2 }, ...untilOutcome(view) }
  return [
    generals === 3 && liars === 1 && { control: 'add-lieutenant' },
    view.problem === 'oral' && liars === 1 && { control: 'signatures', label: 'Sign the orders' },
    liars === 2 && { label: `Use ${seven.servers} generals, 3 rounds`, begin: seven },
    liars > 1 && { control: 'one-traitor' },
    runAgain(view),
  ]
}

function experiments(view: GeneralsView): Suggestions {
  const generals = view.people.length
  const liars = liarsOf(view)
  const isOral = view.problem === 'oral'
  // Of three generals, a lying lieutenant is the case that oral messages cannot solve.
  const begin = { servers: 3, config: { traitors: 1, liars: 'L2 flip' }, ...untilOutcome(view) }
  return [
    liars.length === 0 && { control: 'traitor=C', label: 'Let the commander lie' },
    isOral && generals === 3 && !liars.includes('L2') && { label: 'Let L2 lie instead', begin },
    { control: nextCase(view).id },
    liars.length === 1 && { control: 'add-traitor' },
    generals > 3 && { label: 'Try only 3 generals', ...(isOral ? { begin } : { control: 'servers=3' }) },
    !isOral && { control: 'signatures', label: 'Do without signatures' },
  ]
}
