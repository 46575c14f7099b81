import { isWrong } from '../../../check/answers/judged-answer.ts'
import { chainOf } from '../../../features/situation/chain.ts'
import { WHAT_HAPPENED } from '../../../features/situation/what-happened.ts'
import { moveTypes } from '../../../kit/testing/move-types.ts'
import type { SituationCheck } from '../../../kit/testing/situation-check.ts'
import type { Player, Screen } from './player.testing.ts'

const LONGEST_HEADLINE = 110

/** Forged messages, lying disks and planted bugs rightly break a protocol. */
export const BREAKING = ['message:replace', 'inject', 'disk:lying', 'configure:mistakes']

/** Whether a move has rightly broken the protocol, so that only the wording can be checked. */
export function isBroken({ timeline }: Player, { menu, breaking }: SituationCheck): boolean {
  const types = timeline.run().commands.flatMap(({ command }) => moveTypes(command))
  // A lab without all moves makes these only by its own controls, and must tell them truly.
  return menu !== undefined && types.some((type) => BREAKING.includes(type) || breaking?.[type] !== undefined)
}

/** Whether all that is under way has to end. */
export const isEndPromised = (player: Player, { context }: Screen, check: SituationCheck): boolean =>
  context.unaccounted.length === 0 &&
  !context.faults.some(({ kind }) => ENDLESS.includes(kind)) &&
  !isBroken(player, check)

const ENDLESS = ['loss', 'delay', 'link', 'held', 'bandwidth']

/** What is wrong with the situation on screen. */
export function findingsOf(player: Player, screen: Screen, check: SituationCheck): string[] {
  const { situation, context } = screen
  const isOwn = situation.id !== WHAT_HAPPENED && !isBroken(player, check)
  const found = [
    ...commonFindings(screen),
    ...hiddenFailures(screen),
    isOwn && check.contradiction(situation, player.timeline.world, context),
  ]
  return found.filter((one) => typeof one === 'string')
}

/** No headline may contradict the judge or a monitor, however long ago they spoke since the last action. */
function hiddenFailures({ headline, situation, context }: Screen): (string | false)[] {
  const { answers, violations, requests, actedAt } = context
  const wrong = answers.filter((one) => isWrong(one) && one.at > actedAt)
  const own = wrong.find(({ verdict, operation }) => verdict === 'lost' || requests.some(({ id }) => id === operation))
  const broken = violations.find(({ at }) => at > actedAt) ?? wrong.find(({ promise }) => promise === 'broken')
  const tellsBroken =
    situation.state === 'broken' ||
    headline.text.startsWith('A property is broken') ||
    headline.wrong?.promise === 'broken'
  const hidden = tellsBroken ? undefined : (broken ?? (headline.wrong ? undefined : own))
  return [
    hidden !== undefined && `“${headline.text}” hides “${hidden.text}”`,
    headline.wrong !== undefined && !isWrong(headline.wrong) && 'it calls a right answer wrong',
    situation.tells !== undefined && situation.tone === 'good' && 'it tells a wrong answer as a success',
  ]
}

/** What holds for every lab's situation. */
function commonFindings({ situation, context, offers }: Screen): (string | false)[] {
  const { state, text, about = [], waitsUntil, why, causes = chainOf(context) } = situation
  const ids = new Set(context.world.processes.map(({ id }) => id))
  const prefixes = new Set([...ids].map((id) => id.replace(/\d+$/, '')))
  const named = [...text.matchAll(/\b([a-z]+)\d+\b/g)].filter(([, prefix = '']) => prefixes.has(prefix))
  const [offer] = offers
  // Under a fault that the lab does not account for, the headline claims no cause.
  const isBare = situation.id === WHAT_HAPPENED
  return [
    !/[.!?]”?$/.test(text) && 'the headline is no sentence',
    text.length > LONGEST_HEADLINE && `the headline has ${text.length} characters`,
    /undefined|NaN|\bnull\b|\[object/.test(`${text} ${why ?? ''} ${causes.map((one) => one.text).join()}`) &&
      'a value is missing',
    ...[...about, ...named.map(([id]) => id)].map((id) => !ids.has(id) && `${id} is not there`),
    causes.length > 3 && 'more than three causes',
    (state === 'stuck' || state === 'waiting') && !why && !situation.subject && !isBare && 'it does not say why',
    state === 'waiting' && (waitsUntil ?? -1) < context.at && 'it waits for no timer that is running',
    offer === undefined && situation.isHopeless !== true && 'there is no suggestion',
    offer !== undefined && !(offer.commands?.length || offer.begin) && `“${offer.label}” does not change the run`,
  ]
}
