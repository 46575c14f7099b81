import { whoAll } from '../../../base/names.ts'
import { formatInstant, type Micros, MS, SECOND } from '../../../base/units.ts'
import type { OperationRecord } from '../../../check/history.ts'
import { same } from '../../../check/plain.ts'
import { hasMistake } from '../../../features/definition/config.ts'
import type { AnyLab } from '../../../features/definition/definition.ts'
import type { WorldView } from '../../../features/narration/world-view.ts'
import { badNews, isBad, resultText } from '../../../features/outcome/result.ts'
import type { RunSummary } from '../../../features/pace/played.ts'
import { type Damage, wipedText } from '../../../features/run/damage.ts'
import { withFullStop } from '../../../features/situation/sentences.ts'
import { listOf, plural } from '../../../kit/text.ts'

/** A run that was played by hand, at its last step. */
interface Ended extends RunSummary {
  damage: Damage
  world: WorldView
  end: Micros
  operations: readonly OperationRecord[]
  headline: string
}

export const roughly = (time: Micros): string =>
  time < SECOND ? `${Number((time / MS).toFixed(time < MS ? 3 : 0))} ms` : `${(time / SECOND).toFixed(1)} s`

/** The slide has room for this many results beside its title. */
const MOST_RESULTS = 4

/** The words of a deck's result, the worst news first. */
export function resultOf(lab: AnyLab, run: Ended): { title: string; lines: string[] } {
  const { damage, stops, end, world } = run
  const news = badNews(run.outcome)
  const stopped = stops.reduce((sum, { from, to }) => sum + (to ?? end) - from, 0)
  const spans = stops.map(
    ({ from, to }) => `from ${formatInstant(from)} to ${to === null ? 'the end' : formatInstant(to)}`,
  )
  const pause =
    stops.at(-1)?.to === null ? 'writes have stopped' : stopped > 0 && `writes stopped for ${roughly(stopped)}`
  const down = world.processes.flatMap(({ id, status }) => (status === 'up' ? [] : id))
  const [worst] = news
  const title = worst && !worst.isSentence ? worst : undefined
  const told = news.filter((one) => one !== title)
  const lines = [
    ...told.slice(0, MOST_RESULTS).map(resultText),
    told.length > MOST_RESULTS && `${plural(told.length - MOST_RESULTS, 'more thing')} went wrong.`,
    wipedText(damage),
    pause && `No write could commit for ${roughly(stopped)}: ${listOf(spans, { max: 3 })}.`,
    requestsText(run),
    down.length > 0 && `Not running at the end: ${listOf(whoAll(down), { max: 9 })}.`,
    world.cuts.length > 0 && 'The network is still cut.',
    worst === undefined && `Last step: ${run.headline}`,
    mistakesText(lab, world.config),
    run.settings.length > 0 && `Settings: ${run.settings.join('; ')}.`,
  ]
  return {
    title: title || pause ? `Result: ${title?.says ?? pause}` : 'Result',
    lines: lines.flatMap((line) => (line ? withFullStop(line) : [])),
  }
}

function requestsText({ operations, actions, outcome, end }: Ended): string {
  const asked = operations.filter(({ byCommand, call }) => byCommand && actions.some(({ at }) => at === call))
  if (asked.length === 0) return ''
  const served = asked.filter(({ id }) =>
    outcome.some((one) => one.request && same(one.subject, { type: 'operation', id }) && !isBad(one) && !one.isSetback),
  )
  const longest = Math.max(...asked.map((one) => Math.min(one.return ?? end, end) - one.call))
  return `Requests served correctly: ${served.length} of ${asked.length}. The longest wait was ${roughly(longest)}.`
}

/** A mistake explains a result even if the topic or story switched it on. */
function mistakesText(lab: AnyLab, config: object): string {
  const labels = lab.mistakes.filter((one) => hasMistake(lab, config, one)).map(({ label }) => `“${label}”`)
  return labels.length === 0
    ? ''
    : `The run has the ${labels.length > 1 ? 'mistakes' : 'mistake'} ${listOf(labels, { max: 9 })}.`
}
