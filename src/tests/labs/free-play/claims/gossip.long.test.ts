import { must } from '../../../../base/assert.ts'
import { acts, configures, cutOff, type Effect, ms, seconds, type World } from '../../../../kit/index.ts'
import { check } from '../../../../labs/gossip/checks/situation.testing.ts'
import { lab } from '../../../../labs/gossip/lab.ts'
import { CASES } from '../../../../labs/gossip/narration/situation/situation.ts'
import type { GossipConfig } from '../../../../labs/gossip/protocol/config.ts'
import type { Gossip } from '../../../../labs/gossip/types.ts'
import { beliefOf, isLive } from '../../../../labs/gossip/view-model/beliefs.ts'
import { isRepeated } from '../../../../labs/gossip/view-model/spread.ts'
import type { GossipView } from '../../../../labs/gossip/view-model/view-types.ts'
import type { Player, Screen } from '../player.testing.ts'
import { stageFindings } from './gossip-stage.testing.ts'
import type { Step } from './headlines.testing.ts'
import { testCases } from './cases.testing.ts'

type Now = Screen<GossipView>
type Test = (world: World<Gossip>) => boolean

const worldOf = ({ timeline }: Player) => timeline.world as unknown as World<Gossip>

/** Whether it holds at some moment of the next seconds. */
function within(copy: Player, time: number, test: Test): boolean {
  for (let waited = 0; waited < 2 * time && !test(worldOf(copy)); waited++) copy.wait(ms(500))
  return test(worldOf(copy))
}
const staysFor = (copy: Player, time: number, test: Test): boolean => !within(copy, time, (world) => !test(world))

const upIn = (world: World<Gossip>) => world.ids('server').filter((id) => isLive(world, id))
const newsOf = ({ view }: Now) => view.rumours[0]?.id ?? ''
const knowers = (world: World<Gossip>, rumour: string) =>
  world.ids('server').filter((id) => world.state(id)?.rumours.has(rumour))
const targetOf = ({ situation }: Now) => must(situation.about?.[0], 'a server')
const namedIn = ({ situation }: Now): string[] => situation.text.match(/\bg\d+/g) ?? []
const believers = (world: World<Gossip>, about: string, ...standings: string[]) =>
  world.ids('server').filter((id) => id !== about && world.state(id) && standings.includes(beliefOf(world, id, about)))
const isOneCluster: Test = (world) =>
  upIn(world).every((a) => upIn(world).every((b) => beliefOf(world, a, b) === 'alive'))

const spreadsFurther = (copy: Player, now: Now, time: number): boolean => {
  const { length } = knowers(worldOf(copy), newsOf(now))
  return within(copy, time, (world) => knowers(world, newsOf(now)).length > length)
}

/** The news reaches no further side of the cut. */
function staysOnItsSide(copy: Player, now: Now): boolean {
  const reached = (world: World<Gossip>) =>
    now.view.sides.filter(({ ids }) => knowers(world, newsOf(now)).some((id) => ids.includes(id))).length
  const before = reached(worldOf(copy))
  return before < now.view.sides.length && staysFor(copy, 10, (world) => reached(world) <= before)
}

/** A read at any running server gets the news. */
const allAnswer = (copy: Player, now: Now): boolean =>
  upIn(worldOf(copy)).every((id) => {
    copy.press(acts(id, { type: 'read' }))
    const { heard, requests } = must(worldOf(copy).state(id), 'a running server')
    return heard.slice(0, requests.at(-1)?.known).includes(newsOf(now))
  })

const hasCount = (copy: Player, now: Now): boolean =>
  now.situation.text.includes(`reached ${knowers(worldOf(copy), newsOf(now)).length} of`)

const isGivenUp = (copy: Player, now: Now): boolean =>
  believers(worldOf(copy), targetOf(now), 'dead', 'unknown', 'left').length > 0

const cut: Step<GossipView> = ({ context }) => cutOff(['g1', 'g2', 'g3', 'g4'], context.world)
const heal: Step<GossipView> = ({ context }) => ({ type: 'mend', links: context.world.cuts })
const fault = (type: 'crash' | 'restart' | 'pause' | 'stall' | 'resume', process: string) => ({ type, process })
const loss = (share: number) => ({ type: 'network', settings: { loss: share } }) as const
const detector = (config: Partial<GossipConfig>): Effect => ({ begin: { config, servers: 5 } })
const write = (server: string, value: string) => acts(server, { type: 'write', value })
const SEEDS = ['g1', 'g2', 'g3']
const CUT_LINK = {
  type: 'cut',
  links: [
    { from: 'g1', to: 'g4' },
    { from: 'g4', to: 'g1' },
  ],
} as const
const inFew = (...steps: Step<GossipView>[]) => ({ sandbox: 'detection', steps })
const play = (...steps: Step<GossipView>[]) => ({ steps })

testCases<GossipView>(
  lab,
  check,
  CASES,
  {
    'no-server': {
      holds: (copy) => upIn(worldOf(copy)).length === 0,
      play: { servers: 2, steps: [fault('crash', 'g1'), fault('pause', 'g2')] },
    },
    'false-alarm': {
      holds: (copy, now) => beliefOf(worldOf(copy), namedIn(now)[1] ?? '', namedIn(now)[0] ?? '') !== 'alive',
      play: play(detector({ detector: 'gossip' }), loss(1), seconds(25), loss(0), seconds(10)),
    },
    'missing-heartbeats': {
      holds(copy, now) {
        const [crashed = '', watcher] = namedIn(now)
        if (watcher !== undefined) return beliefOf(worldOf(copy), watcher, crashed) !== 'alive'
        const time = now.situation.text.includes('no running server watches') ? 10 : 0
        return staysFor(copy, time, (world) => believers(world, crashed, 'dead').length === 0)
      },
      play: play(detector({ detector: 'ring' }), fault('crash', 'g2'), seconds(3), fault('crash', 'g3'), seconds(1)),
    },
    heartbeats: { play: play(detector({ detector: 'central' })) },
    read: {
      holds(copy, { situation, view }) {
        const state = worldOf(copy).state(situation.about?.[0] ?? '')
        return situation.tone !== 'good' || view.rumours.length === 0 || (state?.rumours.size ?? 0) > 0
      },
      play: play('write', acts('g9', { type: 'read' }), seconds(2), 'read'),
    },
    'write-lost': {
      holds(copy, { view, context }) {
        copy.press({ commands: context.faults.flatMap(({ undo }) => undo) })
        const lost = view.lostWrites.map(({ rumour }) => rumour)
        return lost.length > 0 && staysFor(copy, 10, (world) => lost.every((one) => knowers(world, one).length === 0))
      },
      play: play('write', fault('crash', 'g1'), 'read'),
    },
    'seeds-down': {
      holds: (copy, now) => staysFor(copy, 10, (world) => believers(world, targetOf(now), 'alive').length === 0),
      play: play(
        ...SEEDS.map((id) => fault('crash', id)),
        'add-server',
        seconds(3),
        fault('restart', 'g1'),
        seconds(9),
      ),
    },
    'asks-seeds': {
      holds: (copy, now) => worldOf(copy).state(targetOf(now))?.phase === 'joining',
      play: play(...SEEDS.map((id) => fault('pause', id)), 'add-server', seconds(3)),
    },
    'newcomer-known': {
      holds: (copy, { situation: { about = [] } }) => about.every((id) => !believers(worldOf(copy), id, 'unknown')[0]),
      play: play('write', seconds(2), 'add-server', seconds(2)),
    },
    'newcomer-behind-cut': {
      holds(copy, now) {
        const beyond = now.view.sides.flatMap(({ ids }) => (ids.includes(targetOf(now)) ? [] : ids))
        return staysFor(copy, 10, (world) => beyond.every((id) => beliefOf(world, id, targetOf(now)) === 'unknown'))
      },
      play: play(cut, seconds(2), 'add-server', seconds(3), heal, seconds(5)),
    },
    'newcomer-spreads': {
      holds: (copy, { situation: { about = [] } }) => about.some((id) => believers(worldOf(copy), id, 'unknown')[0]),
      play: play(fault('pause', 'g9'), 'add-server', seconds(5)),
    },
    'join-unanswered': {
      holds: (copy, now) => worldOf(copy).state(targetOf(now))?.members.known === 1,
      play: play(
        ...[...SEEDS, 'g8'].map((id) => fault('crash', id)),
        configures({ reconnectInterval: 0 }),
        seconds(15),
        fault('restart', 'g8'),
        seconds(3),
      ),
    },
    joining: { play: play(fault('crash', 'g8'), seconds(8), fault('restart', 'g8'), seconds(2)) },
    joined: {
      holds: (copy, now) =>
        now.situation.state === 'busy' ||
        upIn(worldOf(copy)).every((id) => beliefOf(worldOf(copy), id, targetOf(now)) === 'alive'),
      play: play('write', seconds(2), 'add-server', seconds(8)),
    },
    leave: {
      holds: (copy, now) => within(copy, 30, (world) => world.status(namedIn(now)[0] ?? '') !== 'up'),
      play: play(acts('g5', { type: 'leave' }), seconds(3)),
    },
    'healed-all-know': { holds: allAnswer, play: play(cut, 'write', seconds(8), heal, seconds(6)) },
    healing: {
      // All know the news while the stage follows a ping that the cut has lost.
      play: inFew(({ context }) => cutOff(['g3'], context.world), ms(13), 'write', ms(107), heal, seconds(4)),
      holds: (copy) =>
        worldOf(copy).cuts().length === 0 &&
        (worldOf(copy).config.reconnectInterval === 0 || within(copy, 120, isOneCluster)),
    },
    'one-cluster': {
      holds: (copy) => isOneCluster(worldOf(copy)),
      play: play(cut, seconds(8), heal, seconds(8)),
    },
    spreading: {
      // The last copies may still be in flight, or may all go to servers that know.
      holds: (copy, now) =>
        now.view.isSpreading ||
        isRepeated(
          upIn(worldOf(copy)).map((id) => worldOf(copy).state(id)),
          newsOf(now),
        ),
      play: play('size=30', ms(100), write('g1', 'a'), write('g9', 'b'), seconds(2)),
    },
    'anti-entropy': {
      holds: (copy, now) =>
        hasCount(copy, now) &&
        (!now.situation.text.includes('the cut') || staysOnItsSide(copy.copy(), now)) &&
        spreadsFurther(copy, now, 120),
      play: play(cut, 'write', seconds(3), heal, acts('g9', { type: 'probeNow' }), seconds(1)),
    },
    'under-way': { holds: hasCount, play: play(loss(1), 'write', seconds(2)) },
    'rightly-dead': { holds: isGivenUp, play: play(fault('crash', 'g8'), seconds(10)) },
    'wrongly-dead': { holds: isGivenUp, play: inFew(fault('pause', 'g4'), seconds(10)) },
    'silent-server': {
      holds: (copy, now) =>
        within(copy, 90, (world) => upIn(world).some((id) => beliefOf(world, id, targetOf(now)) !== 'alive')),
    },
    'pings-lost': { play: inFew(loss(0.3), seconds(6)) },
    'helper-ack': { play: inFew(CUT_LINK, seconds(10)) },
    'refutation-missed': {
      holds: (copy, now) => believers(worldOf(copy), targetOf(now), 'dead', 'unknown').length > 0,
      play: inFew(
        ({ context }) => ms(2_163) - context.at,
        fault('stall', 'g3'),
        seconds(10),
        fault('resume', 'g3'),
        seconds(3),
      ),
    },
    refuted: {
      holds: (copy, now) => (worldOf(copy).state(targetOf(now))?.incarnation ?? 0) > 1,
      play: inFew(fault('pause', 'g4'), seconds(4), fault('resume', 'g4'), seconds(2)),
    },
    'missed-ack': { play: inFew('helpers=0', CUT_LINK, seconds(10)) },
    'rival-sides': { holds: staysOnItsSide, play: play(cut, write('g1', 'a'), ms(50), write('g9', 'b'), seconds(12)) },
    'news-behind-cut': { holds: staysOnItsSide, play: play(cut, 'write', seconds(5)) },
    'news-missed': {
      holds: (copy, now) => hasCount(copy, now) && (now.situation.state !== 'stuck' || !spreadsFurther(copy, now, 10)),
      play: play(fault('pause', 'g5'), fault('pause', 'g6'), 'write', seconds(5)),
    },
    partition: {
      holds: (copy, { view: { sides } }) =>
        within(copy, 120, (world) =>
          sides.every(({ ids }) =>
            upIn(world).every(
              (id) =>
                !ids.includes(id) ||
                upIn(world).every((other) => ids.includes(other) || beliefOf(world, id, other) !== 'alive'),
            ),
          ),
        ),
      play: play(cut, seconds(6), seconds(60)),
    },
    'one-way': {
      play: inFew({ type: 'cut', links: ['g2', 'g3', 'g4', 'g5', 'g6'].map((to) => ({ from: 'g1', to })) }, seconds(9)),
    },
    split: {
      holds: (copy, { view }) => beliefOf(worldOf(copy), ...must(view.split, 'a split')) !== 'alive',
      play: play(configures({ reconnectInterval: 0 }), cut, seconds(40), heal, seconds(1)),
    },
    'pings-retried': { play: play(loss(0.3), seconds(5)) },
    doubts: {
      play: play(loss(0.3), 'read', seconds(4)),
    },
    'new-setting': { play: play('fan-out=3', 'rounds', 'loss=20', 'loss=0', 'mode=pull', 'mode=memberlist') },
    'acks-unread': { play: inFew(fault('stall', 'g5'), seconds(12)) },
    'servers-stopped': {
      holds: (copy, { situation, view }) =>
        !situation.text.includes('All running') ||
        view.servers.every(
          ({ id, status, phase }) =>
            status === 'up' ||
            phase === 'left' ||
            upIn(worldOf(copy)).every((one) => beliefOf(worldOf(copy), one, id) !== 'alive'),
        ),
      play: play(fault('pause', 'g5'), fault('crash', 'g6'), seconds(12)),
    },
    'all-know': { holds: allAnswer, play: play('write', seconds(2)) },
    idle: {
      holds: (copy, { situation }) =>
        upIn(worldOf(copy)).every((id) => worldOf(copy).state(id)?.rumours.size === 0) &&
        (!situation.text.includes('Nobody is suspected') || isOneCluster(worldOf(copy))),
      play: inFew(seconds(1)),
    },
  },
  { stage: (player, now) => stageFindings(worldOf(player), now.view, now.situation) },
)
