import type { OperationRecord } from '../../check/history.ts'
import { readCondition } from '../../contract/conditions/condition-names.ts'
import type { TestSupport } from '../../contract/conditions/findings.ts'
import type { TimedCommand } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { resultText } from '../checks/findings.ts'
import { vacuities } from '../checks/vacuity.ts'
import type { Timeline } from '../timeline/timeline.ts'
import { textsIn } from './verb-of.ts'

export type Support = TestSupport<LabTypes> | undefined

/** Whether a strict test could expect this condition now. */
export function passes(timeline: Timeline, condition: string): boolean {
  const read = readCondition(condition, timeline.known())
  return read.ok && timeline.holds(read.value) && vacuities(timeline, read.value).length === 0
}

/** The true conditions about whatever the user's commands have touched, and about the key that they follow. */
export function factsNow(
  timeline: Timeline,
  support: Support,
  done: readonly TimedCommand<LabTypes>[],
  followed?: string,
): string[] {
  const { world, chronicle } = timeline
  const texts = done.flatMap(({ command }) => ('links' in command ? [] : textsIn(command)))
  const named = (...fields: string[]) => [
    ...new Set(texts.flatMap(([field, text]) => (fields.includes(field) ? text : []))),
  ]
  const servers = named('process', 'id', 'server').filter((id) => world.ids('server').includes(id))
  const stopped = done.flatMap(({ command }) =>
    command.type === 'crash' || command.type === 'pause' ? command.process : [],
  )
  const keys = [...new Set([...named('key'), ...(followed === undefined ? [] : [followed])])]
  const requests = chronicle.history.records.filter(
    ({ byCommand, call }) => byCommand && call >= (done[0]?.at ?? Infinity),
  )
  const choices = [
    ...(support?.outcomes?.(world, { servers, keys, values: named('value', 'rumour'), word }) ?? []),
    ...stopped.map((id) => ['down', 'paused', 'up'].map((status) => `${id} is ${status}`)),
    ...requests.map((record) => answersTo(timeline, record).map((answer) => answer.replace('{}', record.id))),
    ...chronicle.violations.map(({ monitor }) => [`violation of "${monitor}"`]),
  ]
  return [...new Set(choices.flatMap((choice) => choice.find((condition) => passes(timeline, condition)) ?? []))]
}

const word = (text: string): string => (/^[\w.-]+$/.test(text) ? text : `"${text}"`)

/** Labs word an answer differently, and each understands some of these. */
function answersTo({ lab: { history } }: Timeline, record: OperationRecord): string[] {
  const isRead = textsIn({ what: record.what }).every(([field]) => field !== 'value')
  if (record.return === null) return ['not {} succeeded', ...(isRead ? [] : ['not {} was written'])]
  const others = ['{} succeeded', '{} was written', '{} is unknown', '{} failed']
  const answer = history?.answer(record.outcome, record.what)
  if (!isRead || answer?.type !== 'returned') return others
  return [`{} returned ${word(resultText(history?.input(record.what), answer.output))}`, ...others]
}
