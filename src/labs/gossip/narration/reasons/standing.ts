import {
  formatDuration,
  grounds,
  listOf,
  type ProcessId,
  type Subject,
  type Target,
  valueRow,
  who,
} from '../../../../kit/index.ts'
import { isGossiping } from '../../protocol/rumours.ts'
import { stampOf } from '../../protocol/stamps.ts'
import type { ServerState } from '../../protocol/state.ts'
import type { Gossip } from '../../types.ts'
import { newestRumour } from '../../view-model/spread.ts'
import type { Question } from '../subjects.ts'
import { pingOf, unrefuted } from './decisions.ts'
import {
  belief,
  type GossipFact,
  type GossipScene,
  type GossipStanding,
  member,
  news,
  phase,
  probing,
  quoted,
} from './facts.ts'

const { has, lacks, away } = grounds

/** Large clusters are searched for this many accused or stopped servers. */
const MOST = 6

const running = ({ world }: GossipScene): ProcessId[] =>
  world.ids('server').filter((id) => world.state(id) !== null && world.state(id)?.phase !== 'left')

function unheard(id: ProcessId, rumour: string, scene: GossipScene): GossipStanding {
  const all = running(scene)
  const knowing = all.flatMap((one) => scene.world.state(one) ?? []).filter((state) => state.rumours.has(rumour))
  const hasStopped = !knowing.some((state) => isGossiping(state, rumour))
  return {
    on: id,
    question: `Why does ${who(id)} not know ${quoted(rumour)}?`,
    label: 'has not heard it',
    says: `${knowing.length} of ${all.length} servers know ${quoted(rumour)}${hasStopped ? '. Each told it only a few times, and all have stopped' : ', and tell it to others at random'}.`,
    grounds: [lacks(news(rumour))],
    series: `lacks ${rumour}`,
  }
}

/** News that only servers had which have crashed since. */
function lost(rumours: readonly string[], scene: GossipScene): GossipStanding | undefined {
  const servers = scene.world.ids('server')
  const on = running(scene)[0] ?? servers[0]
  const owners = (rumour: string) => servers.filter((id) => scene.stateOf(id)?.rumours.has(rumour))
  const what = listOf(rumours.map(quoted))
  return on === undefined || rumours.length === 0
    ? undefined
    : {
        on,
        question: `Why ${rumours[1] ? 'are' : 'is'} ${what} lost?`,
        label: 'never hears it',
        says: `No running server has ${what}. A write is confirmed before any other server has it.`,
        grounds: rumours.flatMap((rumour) =>
          (owners(rumour)[0] ? owners(rumour) : servers).slice(0, 32).map((id) => grounds.lost(news(rumour), id)),
        ),
        verdict: 'allowed',
      }
}

function lostRumours(scene: GossipScene): string[] {
  const { world } = scene
  const down = world.ids('server').filter((id) => world.status(id) === 'down')
  const had = new Set(down.slice(0, MOST).flatMap((id) => scene.stateOf(id)?.heard.slice(-MOST) ?? []))
  return [...had].filter((rumour) => !running(scene).some((id) => world.state(id)?.rumours.has(rumour)))
}

/** Why one server believes what it does about another. */
function believing(id: ProcessId, node: ProcessId, scene: GossipScene): GossipStanding | undefined {
  const { world } = scene
  const row = scene.stateOf(id)?.members.get(node)
  if (!world.has(node)) return undefined
  const isUp = running(scene).includes(node)
  const accuser = running(scene).find(
    (other) => other !== node && (world.state(other)?.members.get(node)?.standing ?? 'alive') !== 'alive',
  )
  const accusation = accuser && world.state(accuser)?.members.get(node)
  const common = { on: id, about: [node] }
  const isOnlySeed = world.config.seeds === 1 && world.ids('server')[0] === id
  if (row === undefined)
    return {
      ...common,
      question: `Why does ${who(id)} not know ${who(node)}?`,
      label: `does not know ${who(node)}`,
      says: `A server pings only those in its member list, and ${who(id)}’s lacks ${who(node)}.${isOnlySeed ? ` It has no seed to ask but itself.` : ''}`,
      grounds: [lacks(member(node)), lacks(member(id), node)],
    }
  const { standing, incarnation } = row
  if (standing !== 'alive')
    return {
      ...common,
      question: `Why does ${who(id)} still hold ${who(node)} ${standing}?`,
      label: `${who(node)} ${standing}`,
      says: `${standing === 'dead' ? `${who(id)} no longer pings ${who(node)}. ` : ''}Only a refutation by ${who(node)} would change its mind, and none has come.`,
      grounds: [has(belief(node, standing, incarnation)), unrefuted(node, incarnation, scene)],
      series: `holds ${node} ${standing}`,
      isRoutine: !isUp,
    }
  const period = formatDuration(
    world.config.detector === 'swim' ? world.config.probeInterval : world.config.heartbeatInterval,
  )
  const rule =
    world.config.detector === 'swim'
      ? `It pings only one member every ${period}, and no ping of its own has failed yet.`
      : `Its timeout has not run out yet.`
  return {
    ...common,
    question: `Why does ${who(id)} ${isUp ? '' : 'still '}take ${who(node)} for alive?`,
    label: `${who(node)} alive`,
    says: `Nobody has told ${who(id)} otherwise. ${rule}`,
    grounds: [
      accusation
        ? lacks(belief(node, accusation.standing, accusation.incarnation))
        : has(belief(node, 'alive', incarnation)),
      away(node),
    ],
    series: `unnoticed ${node}`,
    isRoutine: isUp,
  }
}

function waiting(id: ProcessId, { probe }: ServerState): GossipStanding | null {
  if (probe === null) return null
  const { target: node, seq, stage } = probe
  const quorum = {
    members: [node],
    counted: [],
    isMet: false,
    since: probing(seq),
    asks: pingOf(seq),
    answers: () => false,
  }
  return {
    on: id,
    question: `Why has ${who(id)} no ack from ${who(node)}?`,
    label: 'still waits',
    says: `It is ${who(id)}’s turn to ping ${who(node)}. ${stage === 'direct' ? 'It waits for the ack.' : 'No ack came in time, so it has asked others to try.'}`,
    grounds: [grounds.quorum(quorum)],
    about: [node],
    isRoutine: stage === 'direct',
  }
}

function joining(id: ProcessId, { world }: GossipScene): GossipStanding {
  const members = world
    .ids('server')
    .slice(0, world.config.seeds)
    .filter((seed) => seed !== id)
  const isList = ({ type }: Gossip['message']) => type === 'PushPull'
  const quorum = { members, counted: [], isMet: false, since: 5_000_000, asks: isList, answers: isList }
  const says = `${who(id)} knows only its seeds, and none has answered.`
  return {
    on: id,
    question: `Why has ${who(id)} not joined?`,
    label: 'knows only itself',
    says,
    grounds: [grounds.quorum(quorum)],
  }
}

export function standing(id: ProcessId, scene: GossipScene): (GossipStanding | false | null | undefined)[] {
  const { world } = scene
  const state = world.state(id)
  if (state === null || state.phase === 'left')
    return [
      lost(
        lostRumours(scene).filter((rumour) => scene.stateOf(id)?.rumours.has(rumour)),
        scene,
      ),
    ]
  const newest = newestRumour(world)
  const alive = new Set(running(scene))
  const isMistaken = (node: ProcessId) => alive.has(node) !== (state.members.get(node)?.standing === 'alive')
  const mistaken = world
    .ids('server')
    .filter((node) => node !== id && state.members.get(node) !== undefined && isMistaken(node))
  return [
    state.phase === 'joining' && joining(id, scene),
    newest !== null && !state.rumours.has(newest) && unheard(id, newest, scene),
    state.probe?.stage === 'indirect' && waiting(id, state),
    ...mistaken.slice(0, MOST).map((node) => believing(id, node, scene)),
  ]
}

function overwritten(rumour: string, scene: GossipScene): GossipStanding | undefined {
  const winner = newestRumour(scene.world)
  const on = running(scene).find((id) => [rumour, winner ?? ''].every((one) => scene.world.state(id)?.rumours.has(one)))
  const stamp = (one: string) => `stamped ${formatDuration(stampOf(one) ?? 0)}`
  if (on === undefined || winner === null) return undefined
  return {
    on,
    question: `Why did ${quoted(rumour)} lose to ${quoted(winner)}?`,
    label: `keeps ${quoted(winner)}`,
    says: `${who(on)} has both, and keeps the one with the higher timestamp. Each was stamped by its own server’s clock.`,
    grounds: [has(news(winner)), has(news(rumour)), grounds.clock(...scene.world.ids('server').slice(0, 32))],
    card: [valueRow(quoted(winner), stamp(winner), 'decides'), valueRow(quoted(rumour), stamp(rumour), 'struck')],
  }
}

/** The server that got a fact last, by its own clock. */
function latest(
  scene: GossipScene,
  fact: (state: ServerState) => GossipFact | false,
  timeOf: (state: ServerState) => number | undefined,
) {
  const all = running(scene).flatMap((on) => {
    const state = scene.world.state(on)
    const got = state && fact(state)
    return state && got ? { on, got, at: timeOf(state) ?? 0 } : []
  })
  return all.toSorted((a, b) => b.at - a.at)
}

/** The first server that took a refutation, or else the refutation itself. */
function refuted(node: ProcessId, scene: GossipScene): Target<Gossip, ServerState> {
  const got = belief(node, 'alive', scene.stateOf(node)?.incarnation ?? 0)
  const takers = latest(
    scene,
    (state) => got.holds(state) && got,
    ({ members }) => members.get(node)?.since,
  )
  const others = takers.filter((one) => one.on !== node)
  const accuser = others.find((one) => scene.stateOf(one.on)?.missed.some(({ target }) => target === node))
  const on = (accuser ?? others.at(-1))?.on ?? node
  return { on, got, question: `Why does ${who(node)} count as alive again?` }
}

/** What the others believe about a server: an open probe, the first verdict or suspicion, or nothing yet. */
function aboutServer(
  node: ProcessId,
  scene: GossipScene,
  prober?: ProcessId,
): Target<Gossip, ServerState> | null | undefined {
  const { world } = scene
  const rowOf = (state: ServerState) => state.members.get(node)
  const believers = (...kinds: string[]) =>
    latest(
      scene,
      (state) => {
        const row = rowOf(state)
        return row !== undefined && kinds.includes(row.standing) && belief(node, row.standing, row.incarnation)
      },
      (state) => rowOf(state)?.since,
    ).filter(({ on }) => on !== node)
  const first = believers('left').at(0) ?? believers('dead').at(-1) ?? believers('suspect').at(-1)
  const witness = prober ?? running(scene).find((id) => world.state(id)?.probe?.target === node)
  const state = witness ? world.state(witness) : null
  const other = running(scene).find((id) => id !== node)
  if (first) return { ...first, atOrigin: true }
  if (witness && state?.probe?.target === node) return waiting(witness, state)
  const own = world.state(node)
  if (own && own.tally.refutations > 0) return refuted(node, scene)
  const isForgotten = other !== undefined && own === null && world.state(other)?.members.get(node) === undefined
  if (isForgotten) return { on: other, got: belief(node, 'dead', scene.stateOf(node)?.incarnation ?? 0) }
  return other ? believing(other, node, scene) : null
}

function aboutNews(rumour: string, server: ProcessId | undefined, scene: GossipScene) {
  const { world } = scene
  const lacking = running(scene).find((id) => !world.state(id)?.rumours.has(rumour))
  const [last] = latest(
    scene,
    (state) => state.rumours.has(rumour) && news(rumour),
    (state) => state.rumours.get(rumour)?.heardAt,
  )
  const asked = server ?? lacking
  if (last === undefined) return lost([rumour], scene)
  const beaten =
    server === undefined && stampOf(rumour) !== null && rumour !== newestRumour(world)
      ? overwritten(rumour, scene)
      : undefined
  if (beaten) return beaten
  return asked !== undefined && !world.state(asked)?.rumours.has(rumour)
    ? unheard(asked, rumour, scene)
    : {
        ...last,
        on: asked ?? last.on,
        question: `Why ${asked ? `does ${who(asked)}` : 'do all servers'} know ${quoted(rumour)}?`,
      }
}

/** A running server that another one holds dead or does not know, or else the last that was taken back. */
function aboutSides(node: ProcessId | undefined, scene: GossipScene) {
  const all = running(scene).slice(0, 32)
  const pairs = all.flatMap((id) => all.map((other) => ({ id, other, row: scene.world.state(id)?.members.get(other) })))
  const split = pairs.find(
    ({ id, other, row }) => id !== other && other === (node ?? other) && row?.standing !== 'alive',
  )
  const [back] = pairs
    .filter(({ id, other }) => id !== other)
    .toSorted((a, b) => (b.row?.since ?? 0) - (a.row?.since ?? 0))
  const apart = split && believing(split.id, split.other, scene)
  if (apart) return { ...apart, question: `Why do ${who(split.id)} and ${who(split.other)} stay apart?` }
  return (
    back?.row && {
      on: back.id,
      got: belief(back.other, 'alive', back.row.incarnation),
      question: `Why did ${who(back.id)} find ${who(back.other)} again?`,
    }
  )
}

export function target(subject: Subject, scene: GossipScene): Target<Gossip, ServerState> | null | undefined {
  const { world } = scene
  if (subject.type === 'event') return lost(lostRumours(scene), scene)
  if (subject.type === 'item') return believing(subject.process, subject.name, scene)
  if (subject.type === 'process') {
    const { process } = subject
    const isAccused = running(scene).some(
      (id) => (world.state(id)?.members.get(process)?.standing ?? 'alive') !== 'alive',
    )
    const hasRefuted = (world.state(process)?.tally.refutations ?? 0) > 0 && !standing(process, scene).some(Boolean)
    return isAccused || hasRefuted || world.status(process) !== 'up' ? aboutServer(process, scene) : null
  }
  if (subject.type !== 'headline') return aboutSides(undefined, scene)
  const { key = '', about: [server, prober] = [] } = subject
  switch (subject.id as Question) {
    case 'news':
      return aboutNews(key || (newestRumour(world) ?? ''), server, scene)
    case 'lost':
      return lost([key], scene)
    case 'overwritten':
      return overwritten(key, scene)
    case 'read': {
      const read =
        server === undefined ? undefined : world.state(server)?.requests.find(({ client }) => (client ?? '') === key)
      return read && server
        ? {
            on: server,
            got: {
              name: 'a read',
              holds: ({ requests }) => requests.some(({ at, client }) => at === read.at && client === read.client),
            },
          }
        : null
    }
    case 'rescue':
      return latest(
        scene,
        ({ missed }) => {
          const saved = missed.findLast(({ via, target: node }) => via !== null && node === (server ?? node))
          return (
            saved !== undefined && {
              name: 'a rescue',
              holds: (state) => state.missed.some(({ seq }) => seq === saved.seq),
            }
          )
        },
        ({ missed }) => missed.at(-1)?.endedAt,
      )[0]
    case 'apart':
    case 'reunion':
      return aboutSides(server, scene)
    case 'join':
      return server === undefined
        ? null
        : world.state(server)?.phase === 'joining'
          ? joining(server, scene)
          : (scene.stateOf(server)?.tally.refutations ?? 0) > 0
            ? refuted(server, scene)
            : { on: server, got: phase('member') }
    case 'refutation':
      return server === undefined ? null : refuted(server, scene)
    default:
      return server === undefined ? null : aboutServer(server, scene, prober)
  }
}
