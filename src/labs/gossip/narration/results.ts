import { amountOf, castName, type LabResults, type Played, type RunResult, timeOf, toMs } from '../../../kit/index.ts'
import type { Gossip } from '../types.ts'
import { accusationsIn } from './facts.ts'
import { readIn } from './request-in.ts'

export const results: LabResults<Gossip> = (run) => [...reads(run), ...spread(run), accusation(run), ...detection(run)]

const reads = ({ lines }: Played<Gossip>): RunResult[] =>
  lines.flatMap((line) => {
    const read = readIn(line)
    if (read === null) return []
    const { at, seq } = line
    const name = read.client === null ? read.server : castName(read.client)
    const common = {
      id: `answer ${read.client ?? read.server} at ${toMs(at)} ms`,
      topic: 'the answers',
      request: `${name}’s read`,
      at,
      subject: { type: 'event', seq },
    } as const
    return read.missing === null
      ? {
          ...common,
          state: 'right',
          weight: 30,
          says: `${name} reads ${read.answer === null ? 'no' : 'the newest'} news`,
        }
      : {
          ...common,
          state: 'stale',
          kind: 'wrong',
          grade: 'allowed',
          weight: 100,
          says: `${name}’s read misses the newest news`,
        }
  })

function spread({ view: { record, rumours, lostWrite }, world, situation }: Played<Gossip>): RunResult[] {
  const topic = 'who knows the news'
  const head = { id: 'spread', topic }
  const [rumour] = rumours
  if (lostWrite) {
    const says = `“${lostWrite.name}” is lost`
    return [
      {
        ...head,
        state: 'lost',
        kind: 'loss',
        grade: 'allowed',
        isRepeat: true,
        weight: 95,
        says,
        at: lostWrite.lostAt,
      },
    ]
  }
  if (record === null || rumour === undefined) return []
  const { doneIn, rounds, late, learners } = record
  const process = learners.at(-1)?.id
  const common = {
    at: rumour.lastAt,
    subject: process === undefined ? undefined : ({ type: 'process', process } as const),
  }
  if (doneIn === null) {
    const known = rumour.at.length
    const of = rumour.of
    if (known === of)
      return [{ ...head, state: 'all', weight: 42, says: `all running servers know “${rumour.name}”`, at: world.now }]
    const says = `only ${known} of ${of} servers hear “${rumour.name}”`
    const harm = situation.state === 'busy' ? { isSetback: true } : ({ kind: 'stuck', grade: 'allowed' } as const)
    return [
      { ...head, state: 'stuck', ...harm, weight: 55, says, generally: 'some servers miss the news', at: world.now },
    ]
  }
  const all = `all know “${rumour.name}” after`
  const wasted = [...rounds, ...late].reduce((sum, { repeated }) => sum + repeated, 0)
  const waste = { title: 'Wasted calls', value: wasted, unit: 'calls', margin: Math.max(5, wasted / 4) }
  return [
    {
      ...head,
      state: 'all',
      ...amountOf(all, { title: 'Rounds until all know', value: doneIn, unit: 'rounds', margin: 1 }),
      weight: 42,
      isRace: true,
      ...common,
    },
    {
      id: 'spread time',
      topic,
      ...timeOf(all, 'Time until all know', rumour.lastAt - rumour.begunAt),
      weight: 21,
      isRace: true,
      ...common,
    },
    // Lost calls are not counted, so loss would seem to save some.
    ...(world.network.loss > 0
      ? []
      : [{ id: 'waste', topic: 'the wasted calls', ...amountOf('the servers waste', waste), weight: 15, ...common }]),
  ]
}

/** Makes the stage follow the probes of one server. */
const following = (world: Played<Gossip>['world'], id: string) => ({
  focus: world.ids('server').indexOf(id),
  follows: 1,
})

function accusation({ lines, world }: Played<Gossip>): RunResult {
  const wrong = accusationsIn(lines).filter(({ isDown }) => !isDown)
  const declared = wrong.find(({ step }) => step === 'declared')
  const first = declared ?? wrong[0]
  const topic = 'the false alarms'
  if (first === undefined)
    return { id: 'accusation', topic, state: 'none', weight: 5, says: 'no live server is suspected' }
  const { by, node, at, seq } = first
  return {
    id: 'accusation',
    topic,
    window: following(world, node),
    at,
    subject: { type: 'event', seq },
    ...(declared
      ? {
          state: 'declared',
          grade: 'allowed',
          weight: 50,
          says: `${by} wrongly declares ${node} dead`,
          generally: 'a live server is declared dead',
        }
      : {
          state: 'suspected',
          isSetback: true,
          weight: 40,
          says: `${by} suspects ${node}, which is alive`,
          generally: 'a live server is suspected',
        }),
  }
}

/** The times from the last crash to its suspicion and its verdict. */
function detection({ actions, lines, world }: Played<Gossip>): RunResult[] {
  const crash = actions.findLast(({ command }) => command.type === 'crash')
  if (crash?.command.type !== 'crash') return []
  const { process } = crash.command
  return (['declared', 'suspected'] as const).map((step) => {
    const first = accusationsIn(lines).find((one) => one.step === step && one.node === process && one.at >= crash.at)
    const [words, weight] = step === 'declared' ? ['declared dead', 38] : [step, 24]
    const common = {
      id: `${step} after ${toMs(crash.at)} ms`,
      topic: 'the time to notice a crash',
      weight,
      isRace: true,
      window: following(world, process),
    }
    if (first === undefined)
      return { ...common, state: 'not yet', isSetback: true, says: `${process} is not yet ${words}` }
    const time = timeOf(`${process} is ${words} after`, `Time until a crashed server is ${words}`, first.at - crash.at)
    return { ...common, ...time, state: step, at: first.at, subject: { type: 'event', seq: first.seq } }
  })
}
