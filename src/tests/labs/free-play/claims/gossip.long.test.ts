import { expect, it } from 'vitest'
import { must } from '../../../../base/assert.ts'
import { configures, cutOff, type Effect, ms, seconds, type World } from '../../../../kit/index.ts'
import { check } from '../../../../labs/gossip/checks/situation.testing.ts'
import { lab } from '../../../../labs/gossip/lab.ts'
import type { Gossip } from '../../../../labs/gossip/types.ts'
import { beliefOf } from '../../../../labs/gossip/view-model/beliefs.ts'
import type { GossipView } from '../../../../labs/gossip/view-model/view-types.ts'
import { findControl } from '../../../../contract/controls/find-control.ts'
import { Player, sandboxesOf, type Screen } from '../player.testing.ts'
import { type Claim, falseClaims, testClaims } from './claims.testing.ts'

const worldOf = ({ timeline }: Player) => timeline.world as unknown as World<Gossip>

function later(copy: Player, time = 15): World<Gossip> {
  copy.wait(seconds(time))
  return worldOf(copy)
}

const knowers = (world: World<Gossip>, rumour = ''): string[] =>
  world.ids('server').filter((id) => world.state(id)?.rumours.has(rumour))

function repairAll(copy: Player): void {
  const world = worldOf(copy)
  const out = world.ids('server').filter((id) => world.status(id) !== 'up')
  const commands = out.map(
    (process) => ({ type: world.status(process) === 'down' ? 'restart' : 'resume', process }) as const,
  )
  copy.press({ commands: [...commands, { type: 'mend', links: world.cuts() }] })
}

const CLAIMS: Claim<GossipView>[] = [
  {
    says: /” is lost|confirmed, but is lost/,
    holds(copy, { view }) {
      repairAll(copy)
      return knowers(later(copy), must(view.lostWrite, 'a lost write').rumour).length === 0
    },
  },
  {
    says: /is stuck|cannot cross the cut|^One side has/,
    holds: (copy, { view: { rumours } }) =>
      knowers(worldOf(copy), rumours[0]?.id).length === knowers(later(copy), rumours[0]?.id).length,
  },
  {
    says: /No ping gets across|Each side believes the others? dead|The sides have forgotten/,
    holds(copy, { view: { sides } }) {
      const world = later(copy, 90)
      const running = sides.map(({ ids }) => ids.filter((id) => world.status(id) === 'up'))
      return running.every((own) =>
        running
          .flat()
          .every((other) => own.includes(other) || own.every((id) => beliefOf(world, id, other) !== 'alive')),
      )
    },
  },
  {
    says: /each side still believes the other dead/,
    holds: (copy, { view }) => beliefOf(worldOf(copy), ...must(view.split, 'a split')) !== 'alive',
  },
  {
    says: /but the sides have forgotten/,
    holds: (copy, { view }) => beliefOf(later(copy), ...must(view.split, 'a split')) !== 'alive',
  },
  {
    says: /^(.+) ha(?:s|ve) stopped|^(g\d+) .*stalled|No server is running/,
    holds(copy, _, [, several, one]) {
      const world = later(copy, several ? 5 : 0)
      const out = world.ids('server').filter((id) => world.status(id) !== 'up')
      const who = several ?? one ?? world.ids('server').join()
      return who.match(/g\d+/g)?.every((id) => out.includes(id)) ?? Number.parseInt(who, 10) === out.length
    },
  },
  {
    says: /Pings get lost too/,
    holds(copy) {
      later(copy)
      const { byHelper = 0, byTcp = 0 } = copy.look<GossipView>().view.retries ?? {}
      return byHelper + byTcp > 0
    },
  },
  {
    says: /^(g\d+) .*its row has failed at (g\d+)/,
    holds: (copy, _, [, member = '', holder = '']) => beliefOf(worldOf(copy), holder, member) !== 'alive',
  },
]

testClaims(lab, check, CLAIMS)

type Move = (screen: Screen<GossipView>) => unknown
const write: Move = ({ controls }) => findControl(controls, 'write')
const cut: Move = ({ context }) => cutOff(['g1', 'g2', 'g3', 'g4'], context.world)
const heal: Move = ({ context }) => ({ commands: [{ type: 'mend', links: context.world.cuts }] })
const fault = (type: string, process: string) => () => ({ commands: [{ type, process }] })

/** A number is a wait in milliseconds. */
it.each<[string, (Move | number)[]]>([
  ['is lost', [write, fault('crash', 'g1')]],
  ['cannot cross the cut', [cut, write, 20_000]],
  ['is stuck', [fault('pause', 'g5'), fault('pause', 'g6'), write, 20_000]],
  ['have stopped', [fault('pause', 'g5'), fault('crash', 'g6')]],
  ['No ping gets across', [cut]],
  ['but the sides have forgotten', [() => configures({ reconnectInterval: 0 }), cut, 120_000, heal, 1000]],
  ['Pings get lost', [() => ({ commands: [{ type: 'network', settings: { loss: 0.3 } }] }), 5000]],
])('“%s” is said, and comes true', async (words, moves) => {
  const player = await Player.open(lab, must(sandboxesOf(lab)[0], 'a sandbox').topic)
  for (const move of moves)
    if (typeof move === 'number') player.wait(ms(move))
    else expect(player.press(move(player.look()) as Effect)).toEqual([])
  const now = player.look<GossipView>()
  expect(now.situation.text).toContain(words)
  expect(falseClaims(player, now, CLAIMS)).toEqual([])
})
