import {
  castName,
  castOf,
  type Dice,
  type Difficulty,
  listOf,
  mark,
  must,
  type Pose,
  type Posed,
  Rehearsal,
  upTo,
} from '../../../kit/index.ts'
import { lab } from '../lab.ts'
import type { Zoo } from '../types.ts'
import { clientState, holdersOf } from '../view-model/states.ts'

const CLIENTS = upTo(5).map((i) => `c${i}`)
const DEEDS = { lock: 'asks for the lock', unlock: 'unlocks', closeSession: 'ends the session' }

/** Only the holder unlocks. Above easy, a client leaves from the middle of the queue. */
function draw(dice: Dice, difficulty: Difficulty) {
  let idle = CLIENTS
  let queue = [] as string[]
  let hasGap = false
  const steps: { client: string; verb: keyof typeof DEEDS; queue: string[] }[] = []
  for (const _ of upTo({ easy: 6, medium: 8, hard: 10 }[difficulty])) {
    const asks = idle.length > 0 && (queue.length < 2 || dice.chance(0.5))
    const verb = asks ? 'lock' : dice.pick(['unlock', 'closeSession'] as const)
    const client = dice.pick({ lock: idle, unlock: queue.slice(0, 1), closeSession: queue }[verb])
    hasGap ||= queue.slice(1, -1).includes(client)
    queue = asks ? [...queue, client] : queue.filter((id) => id !== client)
    idle = verb === 'unlock' ? [...idle, client] : idle.filter((id) => id !== client)
    steps.push({ client, verb, queue })
  }
  return queue.length >= 2 && (hasGap || difficulty === 'easy') && { steps, queue }
}

const noteOn = (step: number, queue: readonly string[], woken: string | undefined) =>
  mark.note(
    woken ? 'ok' : 'accent',
    step,
    `queue: ${queue.map(castName).join(' ') || 'empty'}`,
    ...(woken ? [`wakes ${castName(woken)}`] : []),
  )

function play(steps: Exclude<ReturnType<typeof draw>, false>['steps']) {
  const config = { clients: CLIENTS.length, recipe: 'none', holdTime: '0ms', topic: 'locks' }
  const run = new Rehearsal<Zoo>(lab, { servers: 3, latencyMs: 5, config }).at(3000)
  const eventsOf = (id: string) => clientState(run.world, id)?.events ?? 0
  const holder = () => must(holdersOf(run.world)[0], 'a holder')
  const played = steps.map(({ client, verb }, i) => {
    const before = CLIENTS.map(eventsOf)
    run.do(verb === 'lock' ? { lock: '/lock', client } : { [verb]: client }).wait(250)
    const woken = CLIENTS.find((id, k) => eventsOf(id) !== before[k])
    const result = woken
      ? `${castName(woken)}’s watch fires, and ${castName(holder())} ${woken === holder() ? 'gets' : 'keeps'} the lock.`
      : 'No watch fires.'
    const why = `In step ${i + 1}, ${castName(client)} ${DEEDS[verb]}. ${result}`
    run.tell(why, { stage: { picture: 'locks', hide: ['scissors', 'sessions'] }, check: [`${holder()} holds /lock`] })
    return { woken, why }
  })
  return { run, played, holder }
}

export const pose: Pose = (dice, difficulty) => dice.until(() => draft(dice, difficulty))

function draft(dice: Dice, difficulty: Difficulty): Posed | false {
  const { steps, queue } = dice.until(() => draw(dice, difficulty))
  const { run, played, holder } = play(steps)
  const woken = CLIENTS.filter((id) => played.some((step) => step.woken === id))
  if (woken.length === 0 || woken.length === CLIENTS.length) return false
  const rows = steps.map(({ client, verb }, i) => ({
    name: `${i + 1}`,
    cells: [{ text: castName(client), hue: castOf(client).hue }, DEEDS[verb]],
  }))
  const whyOf = (id: string) =>
    played.find((step) => step.woken === id)?.why ?? `No znode is deleted while ${castName(id)} watches it.`
  return {
    text: 'Five clients share a lock in ZooKeeper. To ask for it, a client creates an ephemeral sequential znode. To unlock, it deletes that znode.',
    assumptions:
      'They use the standard recipe, which avoids the herd effect. The lock is free at first, and all have reacted to a step before the next. A client’s watches end with its session.',
    figure: [{ type: 'table', hasServers: false, columns: ['Step', 'Client', 'Action'], rows }],
    parts: [
      {
        id: 'holder',
        type: 'choice',
        label: 'Who holds the lock in the end?',
        options: CLIENTS.map(castName),
        right: [castName(holder())],
        rule: 'The lowest znode holds the lock. A znode ends with its session, and a client that asks again gets a higher one.',
        why: `The remaining znodes belong to ${listOf(queue.map(castName))}, from lowest to highest.`,
      },
      {
        id: 'woken',
        type: 'set',
        label: 'Whose watch fires at least once?',
        options: CLIENTS.map(castName),
        right: woken.map(castName),
        rule: 'A waiting client watches only the znode just before its own. When that is deleted, it reads the queue again.',
        why: CLIENTS.map(whyOf),
        worked: [...new Set([...played.flatMap((step) => step.woken ?? []), ...CLIENTS])].map(whyOf),
      },
    ],
    reasons: () => ({ marks: steps.map((step, i) => noteOn(i + 1, step.queue, played[i]?.woken)) }),
    story: () => run.story(0.15),
  }
}
