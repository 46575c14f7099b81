import {
  capitalize,
  crashOf,
  formatDuration,
  type Headline,
  listOf,
  plural,
  repairs,
  timerOf,
} from '../../../../kit/index.ts'
import { LOG, MASTER, STORE } from '../../protocol/config.ts'
import { find } from '../../view-model/controls.ts'
import { jobTrouble } from './job.ts'
import { awaited, hindrance, masterName, type Now, quote, statusOf, stuck } from './words.ts'

const REPLAY =
  'The acker keeps one checksum for a line, so it cannot tell which word is missing. The spout replays the whole line.'
const BUG = 'The buggy code counts a word with a capital letter as another word.'

export function storm(now: Now): Headline {
  const { view, world } = now
  const { followed, state, hosts } = view
  const told = (view.finished ? null : (streamTrouble(now) ?? lostWord(now))) ?? counts(now)
  const isHigh = [view.total, followed, ...view.jars].some(({ count, truth }) => count > truth)
  const cure = isHigh && state !== 'txid' && { control: 'promise=txid', label: 'Count exactly once' }
  const counter = view.machines.find(({ id, status }) => id === hosts['count 1'] && status === 'up')
  const suggestions = [
    ...(told.suggestions ?? []),
    // No repair undoes an overcount.
    ...(told.state === 'calm' ? [cure, ...repairs(world)] : [...repairs(world), cure]),
    ...dropping(now),
    counter && crashOf(counter.id, 'Crash a count task'),
    ask(now),
  ]
  return { ...told, suggestions }
}

export function lambda(now: Now): Headline {
  const { followed, keepCapitals } = now.view
  const told = layerTrouble(now) ?? lostWord(now) ?? views(now)
  const mayRun = hindrance(now, MASTER, LOG) === null
  const suggestions = [
    ...(told.suggestions ?? []),
    ...repairs(now.world),
    { control: 'fix-bug', label: 'Fix the bug' },
    mayRun && (keepCapitals || followed.count !== followed.truth) && { control: 'collect' },
    ...dropping(now),
    { control: 'deploy-bug', label: 'Deploy a bug' },
    ask(now),
  ]
  return { ...told, suggestions }
}

/** Which layer stands still, and what a query gets meanwhile. */
function layerTrouble(now: Now): Headline | null {
  const store = hindrance(now, STORE, STORE)
  const both =
    'The store holds the batch view and the speed view, and answers a query with their sum. Neither layer can write to it now. Both views are on its disk, and come back with it.'
  if (store !== null) return stuck(now, `No query is answered, and both views stand still: ${store}.`, both, [STORE])
  const [speed, batch] = [streamTrouble(now), batchTrouble(now)]
  const told = [speed, batch].find((one) => one?.state === 'waiting') ?? speed ?? batch
  if (told === null) return null
  const { batchLines } = now.view.lambda
  const covered = batchLines === 0 ? 'is still empty' : `covers ${plural(batchLines, 'line')}`
  const answers = `The store still answers from what it has: the batch view ${covered}, and the speed view adds what it has counted since.`
  const log = hindrance(now, LOG, LOG)
  if (log !== null && told.state === 'stuck') {
    const { followed, keepCapitals } = now.view
    const { word, count, truth } = followed
    const effect =
      count === truth
        ? 'No new line arrives, so answers grow old'
        : `${quote(word)} has ${count} instead of ${truth}, and no batch run can correct it`
    const bug = keepCapitals ? ` ${BUG}` : ''
    const why = `Both layers read from the log. The speed layer can only finish the lines that it has read.${bug}\n${answers}`
    return stuck(now, `${effect}: ${log}.`, why, [LOG])
  }
  const other = speed && batch ? ` ${(told === speed ? batch : speed).text}` : ''
  return { ...told, why: `${told.why}\n${answers}${other}` }
}

/** With no word in flight, *Drop a word* only waits for one, so it stands in the menu. */
const dropping = ({ world }: Now) => [
  world.flights.some(({ type }) => type === 'Word') ? { control: 'drop' } : { control: 'drop', more: true as const },
]

const ask = ({ view: { followed } }: Now) => ({ label: `Ask for ${quote(followed.word)}`, ...find(followed.word) })

/** Why lines are not completed. */
function streamTrouble(now: Now): Headline | null {
  const { hosts, machines, system } = now.view
  const halt = system === 'lambda' ? 'The speed view stands still' : 'The count stands still'
  const store = hindrance(now, STORE, STORE)
  const acks = 'A line is done when all its words are counted and stored. Until then it is sent again and again.'
  const unstored = `A count task acks a word only when the store has added it, and ${store}. The counts are on the store’s disk.`
  if (store !== null) return stuck(now, `${halt}: ${store}.`, `${unstored}\n${acks}`, [STORE])
  const tasks = Object.entries(hosts).filter(([task]) => task !== 'total')
  const workers = tasks.map(([, host]) => host)
  const hasSpare = machines.some(({ id, rack }) => rack !== null && hindrance(now, MASTER, id) === null)
  const moving = hasSpare ? awaited(now, workers, halt, `Then it moves the tasks to other workers.\n${acks}`) : null
  if (moving !== null) return moving
  const killed = machines.find(({ id, timeout }) => workers.includes(id) && timeout?.timer === 'supervise')
  if (killed?.timeout) {
    const why = 'The machine still sends heartbeats, so its tasks stay there. Their memory is gone.'
    const text = `The worker process on ${killed.id} has crashed. Its supervisor restarts it.`
    return { state: 'waiting', text, why, waitsUntil: killed.timeout.dueAt }
  }
  const spout = hosts['spout'] ?? ''
  const needs = [...workers.map((host) => [spout, host] as const), ...workers.map((host) => [host, STORE] as const)]
  const [from, to] =
    [...needs, ...(system === 'lambda' ? [[spout, LOG] as const] : [])].find((pair) => hindrance(now, ...pair)) ?? []
  if (from === undefined || to === undefined) return null
  const master = capitalize(masterName(now))
  const text = `${halt}: ${hindrance(now, from, to)}`
  const still = [to, from].find((id) => statusOf(now, id) !== 'up')
  const absent = hindrance(now, MASTER, MASTER)
  if (absent !== null && still !== undefined && workers.includes(still)) {
    const own = listOf(
      tasks.flatMap(([task, host]) => (host === still ? `“${task}”` : [])),
      { max: 3 },
    )
    const why = `${still} ran ${own}. Only ${masterName(now)} gives tasks to other workers, and ${absent}.\n${acks}`
    return stuck(now, `${text}, and without ${masterName(now)} nobody moves its tasks.`, why, [MASTER, still])
  }
  const role = hasSpare
    ? `${master} moves only the tasks of workers that it does not hear.`
    : `${master} would move the tasks of a silent worker, but ${absent ?? 'it reaches no other'}.`
  const runs = [to, from].flatMap((id) => {
    const own = tasks.flatMap(([task, host]) => (host === id ? `“${task}”` : []))
    return own.length > 0 ? `${id} has ${listOf(own, { max: 3 })}. ` : []
  })
  return stuck(now, `${text}.`, `${[...new Set(runs)].join('')}${acks}\n${role}`, [to, from])
}

function batchTrouble(now: Now): Headline | null {
  const { job } = now.view
  const other = [LOG, STORE].find((id) => hindrance(now, MASTER, id))
  const why =
    'The master starts each batch run at the end of the log, and gives its result to the store. Until then, errors of the speed view stay.'
  if (other !== undefined)
    return stuck(now, `No new batch view comes: ${hindrance(now, MASTER, other)}.`, why, [other, MASTER])
  return job?.done === false ? jobTrouble(now, job, 'The batch run') : null
}

function lostWord({ view: { line }, config, at }: Now): Headline | null {
  const lost = line?.tuples.find(({ state }) => state === 'lost')
  if (!line || lost === undefined) return null
  return {
    state: 'waiting',
    tone: 'allowed',
    text: `${quote(lost.word)} is lost, so line ${line.number} stays open until its timeout.`,
    why: `The spout waits between one and two times ${formatDuration(config.tupleTimeout)} for a line. ${REPLAY}`,
    waitsUntil: Math.max(at, line.dueAt ?? at),
    suggestions: [{ control: 'replay' }],
  }
}

const tooHigh = ({ word, count, truth }: Now['view']['followed']): string =>
  `${quote(word)} is counted ${count} times, but has occurred ${truth === 1 ? 'once' : `${truth} times`}.`

function counts(now: Now): Headline {
  const { total, jars, line, state } = now.view
  const twice = `${REPLAY} The words that had already arrived are counted again: at least once.`
  const skips = `${REPLAY} The store keeps each count with the last line that changed it, and skips that line.`
  if (jars.some((jar) => jar.skips !== null))
    return {
      state: 'calm',
      tone: 'good',
      text: `Line ${line?.number} was replayed, and the store skipped its repeats.`,
      why: skips,
    }
  const high = jars.find(({ count, truth }) => count > truth)
  if (high !== undefined) return { state: 'calm', tone: 'allowed', text: tooHigh(high), why: twice }
  if (total.count > total.truth)
    return {
      state: 'calm',
      tone: 'allowed',
      text: `Replays have added ${plural(total.count - total.truth, 'word')} too many.`,
      why: twice,
    }
  const counted =
    total.truth === 0
      ? 'No line is sent yet.'
      : `Of the ${plural(total.truth, 'word')} sent so far, the count has ${total.count}.`
  const nimbus = hindrance(now, MASTER, MASTER)
  if (nimbus === null) return { state: 'calm', text: counted, why: state === 'txid' ? skips : twice }
  const why = 'No word passes through Nimbus. It is needed only to move the tasks of a worker that has failed.'
  return { state: 'calm', text: `${counted} ${nimbus}, but the workers go on.`, why }
}

function views({ view: { keepCapitals, followed, lambda: layers }, world }: Now): Headline {
  const why =
    'Each batch run counts the whole log anew, and replaces the speed view’s part for those lines. No earlier error survives it.'
  const allowed = (text: string): Headline => ({ state: 'calm', tone: 'allowed', text, why })
  if (keepCapitals) return allowed(BUG)
  const waitsUntil = timerOf(world, MASTER, 'submit')?.dueAt
  if (followed.count > followed.truth)
    return {
      ...allowed(`${tooHigh(followed)} A batch run will correct it.`),
      ...(waitsUntil && { state: 'waiting', waitsUntil }),
    }
  const text = `The batch view covers ${plural(layers.batchLines, 'line')}, and the speed view ${layers.sent - layers.batchLines} more.`
  return { state: 'calm', text, why }
}
