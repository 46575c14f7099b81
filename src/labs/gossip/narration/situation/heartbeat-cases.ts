import { formatDuration, listOf } from '../../../../kit/index.ts'
import { secondsText } from '../../protocol/config.ts'
import { asks } from '../subjects.ts'
import { calm, type Facts, headlineCase, warning } from './facts.ts'

const isDown = ({ stopped }: Facts, id: string) => stopped.some((one) => one.id === id && one.status === 'down')

const some = (ids: readonly string[]) => listOf(ids, { max: 4 })

const timeoutText = ({ config: { detector, start, heartbeatTimeout, failTime, cleanupTime } }: Facts): string =>
  detector === 'gossip'
    ? `A row fails when its counter has not risen for ${secondsText(failTime)}, and is removed ${secondsText(cleanupTime)} later.`
    : `A watcher believes a server dead after ${start ? 'its timeout' : secondsText(heartbeatTimeout)} without a heartbeat.`

/** With heartbeats or gossiped counters in place of SWIM. */
export const HEARTBEAT_CASES = [
  headlineCase('false-alarm', {
    when: (facts) => facts.heartbeats?.senders.find(({ id, accusers }) => accusers.length > 0 && !isDown(facts, id)),
    say: (facts, { id, accusers }) =>
      warning(`${id} is believed dead by ${some(accusers)}, but it has not crashed.`, asks('standing', id), {
        why: timeoutText(facts),
      }),
  }),
  headlineCase('missing-heartbeats', {
    when: (facts) => facts.heartbeats?.senders.find(({ id }) => isDown(facts, id)),
    say(facts, { id, accusers, watchers }) {
      const times = facts.heartbeats?.detections.filter((one) => one.id === id).slice(0, 4) ?? []
      const delays = times.map(({ watcher, after }) => `${watcher} took ${formatDuration(after)}.`)
      const nobody = watchers.every((one) => isDown(facts, one))
        ? 'no running server watches it'
        : 'no watcher believes it dead'
      const text = `${id} has crashed, and ${accusers[0] ? `${some(accusers)} noticed` : nobody}.`
      return calm(text, accusers[0] ? asks('standing', id) : null, { why: [timeoutText(facts), ...delays].join(' ') })
    },
  }),
  headlineCase('heartbeats', {
    when: ({ heartbeats }) => heartbeats,
    say(facts) {
      const does = facts.counters ? 'raises its own counter, and gossips its table' : 'sends its watchers heartbeats'
      return calm(`Each running server ${does}.`, timeoutText(facts))
    },
  }),
]
