import { whoAll } from '../../../base/names.ts'
import { formatInstant, type Micros, MS, SECOND } from '../../../base/units.ts'
import { isWrong } from '../../../check/answers/judged-answer.ts'
import type { OperationRecord } from '../../../check/history.ts'
import { same } from '../../../check/plain.ts'
import { hasMistake } from '../../../contract/definition/config.ts'
import type { AnyLab } from '../../../contract/definition/definition.ts'
import { settingText } from '../../../contract/narration/change-words.ts'
import type { WorldView } from '../../../contract/narration/world-view.ts'
import type { RunSummary } from '../../../contract/pace/played.ts'
import { type Damage, damageText, wipedText } from '../../../contract/run/damage.ts'
import { withFullStop } from '../../../contract/situation/sentences.ts'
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

/** The words of a deck's last slide, the worst news first. */
export function resultOf(lab: AnyLab, run: Ended): { title: string; lines: string[] } {
  const { damage, stops, end, world } = run
  const wrong = run.answers.filter(isWrong)
  const stopped = stops.reduce((sum, { from, to }) => sum + (to ?? end) - from, 0)
  const spans = stops.map(
    ({ from, to }) => `from ${formatInstant(from)} to ${to === null ? 'the end' : formatInstant(to)}`,
  )
  const pause =
    stops.at(-1)?.to === null ? 'writes have stopped' : stopped > 0 && `writes stopped for ${roughly(stopped)}`
  const down = world.processes.flatMap(({ id, status }) => (status === 'up' ? [] : id))
  const worst = damageText(damage) || (wrong.length > 0 && plural(wrong.length, 'wrong answer')) || pause
  const lines = [
    damage.broken.length > 0 && `Broken: ${listOf(damage.broken.map(({ monitor }) => monitor))}.`,
    wipedText(damage),
    wrong[0] &&
      `${wrong.length > 1 ? `The first of ${wrong.length} wrong answers` : 'A wrong answer'}: ${wrong[0].text}`,
    pause && `No write could commit for ${roughly(stopped)}: ${listOf(spans, { max: 3 })}.`,
    requestsText(lab, run),
    down.length > 0 && `Not running at the end: ${listOf(whoAll(down), { max: 9 })}.`,
    world.cuts.length > 0 && 'The network is still cut.',
    damage.broken.length === 0 && `Last step: ${run.headline}`,
    settingsText(lab, world.config),
  ]
  return {
    title: worst ? `Result: ${worst}` : 'Result',
    lines: lines.flatMap((line) => (line ? withFullStop(line) : [])),
  }
}

function requestsText(lab: AnyLab, { operations, actions, answers, end }: Ended): string {
  const asked = operations.filter(({ byCommand, call }) => byCommand && actions.some(({ at }) => at === call))
  if (asked.length === 0) return ''
  const wrong = new Set(answers.filter(isWrong).map(({ operation }) => operation))
  const served = asked.filter(
    (one) => !wrong.has(one.id) && (one.return ?? Infinity) <= end && lab.outcomeText(one.outcome).verdict === 'ok',
  )
  const longest = Math.max(...asked.map((one) => Math.min(one.return ?? end, end) - one.call))
  return `Requests served correctly: ${served.length} of ${asked.length}. The longest wait was ${roughly(longest)}.`
}

/** The mistakes, and the settings that differ from the lab's defaults. */
function settingsText(lab: AnyLab, config: object): string {
  const now = config as Record<string, never>
  const usual = lab.defaults.config as Record<string, never>
  const texts = [
    ...lab.mistakes.filter((one) => hasMistake(lab, config, one)).map(({ label }) => `the mistake “${label}”`),
    ...lab.settings
      .filter(({ key, kind }) => kind.type !== 'text' && now[key] !== undefined && !same(now[key], usual[key]))
      .map((one) => `“${one.label}” ${settingText(one)(now[one.key] as never)}`),
  ]
  return texts.length === 0 ? '' : `Settings: ${listOf(texts, { max: 10 })}.`
}
