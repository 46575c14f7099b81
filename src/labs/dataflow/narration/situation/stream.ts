import {
  blockerOf,
  capitalize,
  crashOf,
  formatDuration,
  type Headline,
  headlines,
  listOf,
  plural,
  repairs,
  subjects,
  timerOf,
} from '../../../../kit/index.ts'
import { LOG, MASTER, STORE } from '../../protocol/config.ts'
import { find } from '../../view-model/controls.ts'
import { jobTrouble } from './job.ts'
import { hasStartedRun, repairOf } from './phases.ts'
import { awaited, hindrance, masterName, type Now, quote, sinceAction, statusOf } from './words.ts'

const REPLAY =
  'The acker keeps one checksum for a line, so it cannot tell which word is missing. The spout replays the whole line.'
const BUG = 'The buggy code counts a word with a capital letter as another word.'

export function storm(now: Now): Headline {
  const { view, world } = now
  const { followed, state, hosts } = view
  const told = (view.finished ? null : (streamTrouble(now) ?? lostWord(now))) ?? counts(now)
  const isHigh = surplusOf(now) > 0 || [followed, ...view.jars].some(({ count, truth }) => count > truth)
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
  const { lambda: layers, keepCapitals } = now.view
  const told = layerTrouble(now) ?? lostWord(now) ?? views(now)
  const mayRun = hindrance(now, MASTER, LOG) === null
  const suggestions = [
    ...(told.suggestions ?? []),
    ...repairs(now.world),
    { control: 'fix-bug', label: 'Fix the bug' },
    mayRun && (keepCapitals || layers.error !== 0) && { control: 'collect' },
    ...dropping(now),
    { control: 'deploy-bug', label: 'Deploy a bug' },
    ask(now),
  ]
  return { ...told, suggestions }
}

/** Which layer is in trouble, and what a query gets meanwhile. */
function layerTrouble(now: Now): Headline | null {
  const store = hindrance(now, STORE, STORE)
  const both =
    'The store holds the batch view and the speed view, and answers a query with their sum. Neither layer can write to it now. Both views are on its disk, and come back with it.'
  if (store !== null)
    return headlines.stuckOn(now, `No query is answered, and both views stand still: ${store}.`, both, [STORE])
  const speed = streamTrouble(now)
  const batch = batchTrouble(now)
  const told = [speed, batch].find((one) => one?.state === 'waiting') ?? speed ?? batch
  if (told === null) return null
  const { batchLines } = now.view.lambda
  const covered = batchLines === 0 ? 'is still empty' : `covers ${plural(batchLines, 'line')}`
  const answers = `The store still answers from what it has: the batch view ${covered}, and the speed view adds what it has counted since.`
  const log = hindrance(now, LOG, LOG)
  if (log !== null && told.state === 'stuck') {
    const { lambda: layers, keepCapitals } = now.view
    const effect =
      layers.error === 0 ? 'No new line arrives, so answers grow old' : `${miscount(now)}, and no new batch run starts`
    const bug = keepCapitals ? ` ${BUG}` : ''
    const why = `Both layers read from the log. The speed layer can only finish the lines that it has read.${bug}\n${answers}`
    return headlines.stuckOn(now, `${effect}: ${log}.`, why, [LOG])
  }
  if (told.state === 'stuck' && isLogCutOff(now)) {
    const why = `Both layers read from the log. It still takes new lines, so answers grow old.\n${answers}`
    return headlines.stuckOn(now, 'Neither layer gets new lines: the log is cut off.', why, [LOG])
  }
  const other = speed && batch ? ` ${(told === speed ? batch : speed).text}` : ''
  return { ...told, why: `${told.why}\n${answers}${other}` }
}

const isLogCutOff = ({ view, world }: Now): boolean =>
  view.machines.every(
    ({ id, status }) => id === LOG || status !== 'up' || blockerOf(world, id, LOG)?.state === 'cut off',
  ) && world.cuts.some(({ from }) => from === LOG)

/** With no word in flight, *Drop a word* only waits for one, so it stands in the menu. */
const dropping = ({ world }: Now) => [
  world.flights.some(({ type }) => type === 'Word') ? { control: 'drop' } : { control: 'drop', more: true as const },
]

const ask = ({ view: { followed } }: Now) => ({ label: `Ask for ${quote(followed.word)}`, ...find(followed.word) })

/** Why lines are not completed. */
function streamTrouble(now: Now): Headline | null {
  const { hosts, machines, system } = now.view
  const store = hindrance(now, STORE, STORE)
  const acks = 'A line is done when all its words are counted and stored. Until then it is sent again and again.'
  const unstored = `A count task acks a word only when the store has added it, and ${store}. The counts are on the store’s disk.`
  if (store !== null)
    return headlines.stuckOn(now, `The stored counts stand still: ${store}.`, `${unstored}\n${acks}`, [STORE])
  const tasks = Object.entries(hosts).filter(([task]) => task !== 'total')
  const workers = tasks.map(([, host]) => host)
  const hasSpare = machines.some(({ id, rack }) => rack !== null && hindrance(now, MASTER, id) === null)
  const moving = hasSpare
    ? awaited(now, workers, tasksToMove(now, tasks), `Then it moves the tasks to other workers.\n${acks}`)
    : null
  if (moving !== null) return moving
  const killed = machines.find(({ id, timeout }) => workers.includes(id) && timeout?.timer === 'supervise')
  if (killed?.timeout) {
    const why = 'The machine still sends heartbeats, so its tasks stay there. Their memory is gone.'
    const text = `The worker process on ${killed.id} has crashed. Its supervisor restarts it.`
    return headlines.waiting(text, why, { waitsUntil: killed.timeout.dueAt })
  }
  const spout = hosts['spout'] ?? ''
  const needs = [...workers.map((host) => [spout, host] as const), ...workers.map((host) => [host, STORE] as const)]
  const [from, to] =
    [...needs, ...(system === 'lambda' ? [[spout, LOG] as const] : [])].find((pair) => hindrance(now, ...pair)) ?? []
  if (from === undefined || to === undefined) return null
  const master = capitalize(masterName(now))
  const still = [to, from].find((id) => statusOf(now, id) !== 'up')
  const text =
    still === undefined && isStoreCutOff(now)
      ? `All three count tasks are cut off from the store, so they cannot add to ${system === 'lambda' ? 'the speed view' : 'its counts'}`
      : `${effectOf(now, still, hasSpare)}: ${hindrance(now, from, to)}`
  const absent = hindrance(now, MASTER, MASTER)
  const quoted = (id: string) => tasks.flatMap(([task, host]) => (host === id ? `“${task}”` : []))
  const tasksOn = (id: string) => listOf(quoted(id), { max: 3 })
  if (absent !== null && still !== undefined && workers.includes(still)) {
    const why = `${still} ran ${tasksOn(still)}. Only ${masterName(now)} gives tasks to other workers, and ${absent}.\n${acks}`
    return headlines.stuckOn(now, `${text}, and without ${masterName(now)} nobody moves its tasks.`, why, [
      MASTER,
      still,
    ])
  }
  const role = hasSpare
    ? `${master} moves only the tasks of workers that it does not hear.`
    : `${master} would move the tasks of a silent worker, but ${absent ?? 'it reaches no other'}.`
  const runs = [to, from].flatMap((id) => (workers.includes(id) ? `${id} has ${tasksOn(id)}. ` : []))
  return headlines.stuckOn(now, `${text}.`, `${[...new Set(runs)].join('')}${acks}\n${role}`, [to, from])
}

function tasksToMove({ view }: Now, tasks: readonly (readonly [task: string, host: string])[]): string {
  const [first, ...more] = tasks.filter(([, host]) =>
    view.machines.some(({ id, timeout }) => id === host && timeout?.timer === 'silence'),
  )
  if (first === undefined || more.length > 0) return 'Tasks wait to be moved'
  const [kind, number] = first[0].split(' ')
  return `${number === undefined ? `The ${kind}` : `A ${kind} task`} waits to be moved`
}

const isStoreCutOff = ({ view: { hosts }, world }: Now): boolean =>
  [0, 1, 2].every((task) => blockerOf(world, hosts[`count ${task}`] ?? '', STORE)?.state === 'cut off')

/** What the stream lacks without the machine `still`, or else through a cut. Its other tasks go on. */
function effectOf({ view }: Now, still: string | undefined, mayMove: boolean): string {
  const { hosts, isAssigned, tickets, system, state: counting } = view
  if (still === undefined) return 'A cut divides the stream'
  if (mayMove || !isAssigned || still === LOG) return 'The stream lacks a machine'
  if (hosts['spout'] === still) return 'No line is sent'
  if (hosts['acker'] === still) return 'No line is acked'
  if (![0, 1, 2].some((task) => hosts[`count ${task}`] === still)) return `Lines sent to ${still} time out`
  // Exactly once allows only one open line.
  if (counting === 'txid' && system === 'stream') return `A word for ${still} holds up all later lines`
  const repeats = tickets.some(({ state, words }) => state === 'open' && words.some((one) => one.count > one.truth))
  return `${still}’s words stall${repeats && system === 'stream' ? ', and others count twice' : ''}`
}

function batchTrouble(now: Now): Headline | null {
  const { job } = now.view
  const other = [LOG, STORE].find((id) => hindrance(now, MASTER, id))
  const why =
    'The master starts each batch run at the end of the log, and gives its result to the store. Until then, errors of the speed view stay.'
  if (other === undefined) return job?.done === false ? jobTrouble(now, job, 'The batch run') : null
  const text = `No new batch ${other === LOG ? 'run starts' : 'view comes'}: ${hindrance(now, MASTER, other)}.`
  return headlines.stuckOn(now, text, why, [other, MASTER])
}

function lostWord({ view: { tickets }, config }: Now): Headline | null {
  const late = tickets.filter(({ state, words }) => state === 'open' && words.some(({ isMissing }) => isMissing))
  const [lost, ...more] = late.flatMap(({ words }) => words.filter(({ isMissing }) => isMissing))
  if (lost === undefined) return null
  const timeouts = late.flatMap(({ isReplay, isMoving, dueAt }) => (isReplay && isMoving ? [] : (dueAt ?? [])))
  const text =
    more.length === 0
      ? `${quote(lost.word)} is lost, so line ${late[0]?.number} must be replayed whole.`
      : `Several words are missing, so ${late.length === 1 ? `line ${late[0]?.number}` : 'their lines'} must be replayed whole.`
  const why = `The spout waits between one and two times ${formatDuration(config.tupleTimeout)} for a line. ${REPLAY}`
  const told = headlines.busy(text, why, { tone: 'allowed', suggestions: [{ control: 'replay' }] })
  return timeouts.length > 0 ? { ...told, state: 'waiting', waitsUntil: Math.min(...timeouts) } : told
}

export const surplusOf = ({ view: { total, arriving } }: Now): number => total.count + arriving - total.truth

function counts(now: Now): Headline {
  const { total, state } = now.view
  const twice = `${REPLAY} The words that had already arrived are counted again: at least once.`
  const skips = `${REPLAY} The store keeps each count with the last line that changed it, and skips that line.`
  const why = state === 'txid' ? skips : twice
  const surplus = state === 'txid' ? total.count - total.truth : surplusOf(now)
  if (surplus > 0)
    return headlines.warning(`Replays have counted ${plural(surplus, 'word')} too many.`, subjects.headline('replay'), {
      why,
    })
  const replay = sinceAction(now, 'replayed').at(-1)
  if (replay !== undefined && state === 'txid') {
    const text = `Line ${replay.details.line + 1} was replayed, and no word counts twice.`
    return headlines.good(text, subjects.event(replay), { why })
  }
  const counted =
    total.count === 0
      ? 'No word is counted yet.'
      : `Storm has counted ${total.count} of the ${total.truth} words sent so far.`
  const nimbus = hindrance(now, MASTER, MASTER)
  if (nimbus === null) return headlines.calm(counted, why, { isRoutine: now.last === undefined })
  const role = 'No word passes through Nimbus. It is needed only to move the tasks of a worker that has failed.'
  return headlines.calm(`${counted} ${nimbus}, but no word needs it.`, role)
}

const miscount = ({ view }: Now): string =>
  `The count of ${quote(view.followed.word)} is ${Math.abs(view.lambda.error)} too ${view.lambda.error > 0 ? 'high' : 'low'}`

function views(now: Now): Headline {
  const { keepCapitals, job, lambda: layers } = now.view
  const why =
    'Each batch run counts the whole log anew, and replaces the speed view’s part for those lines. No earlier error survives it.'
  if (keepCapitals) {
    const text = layers.error < 0 ? `${miscount(now)}: the buggy code misses it with a capital letter.` : BUG
    return headlines.warning(text, `Both layers run this code, but the log is unharmed. ${why}`)
  }
  if (layers.error !== 0) {
    const waitsUntil = job?.done === false ? undefined : timerOf(now.world, MASTER, 'submit')?.dueAt
    const text = `${miscount(now)}. It stays wrong until a batch run repairs it.`
    const toHeadline = waitsUntil === undefined ? headlines.busy : headlines.waiting
    return toHeadline(text, why, { tone: 'allowed', waitsUntil })
  }
  const repaired = repairOf(now)?.details.repaired
  if (repaired) return headlines.good(`A batch run has repaired the count of ${quote(repaired)}.`, why)
  if (hasStartedRun(now) && sinceAction(now, 'viewLoaded').length === 0)
    return headlines.busy('A batch run recounts the whole log, while the stream goes on.', why)
  const recent = layers.begun - layers.batchLines
  const text =
    layers.batchLines === 0
      ? 'The batch view is still empty, so the answer comes from the speed view alone.'
      : `The batch view covers ${plural(layers.batchLines, 'line')}, and the speed view ${recent > 0 ? `${recent} more` : 'is empty'}.`
  return headlines.calm(text, why, { isRoutine: now.last === undefined })
}
