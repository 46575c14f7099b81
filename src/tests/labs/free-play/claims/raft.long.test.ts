import { expect, it } from 'vitest'
import { configures, type Effect, ms, seconds, type World } from '../../../../kit/index.ts'
import { check } from '../../../../labs/raft/checks/situation.testing.ts'
import { lab } from '../../../../labs/raft/lab.ts'
import type { Raft } from '../../../../labs/raft/types.ts'
import { serverState } from '../../../../labs/raft/view-model/observe.ts'
import type { RaftView } from '../../../../labs/raft/view-model/view-types.ts'
import type { Player } from '../player.testing.ts'
import { act, sandbox } from '../raft-sandbox.testing.ts'
import { type Claim, falseClaims, testClaims } from './claims.testing.ts'

const LONG = seconds(4)

function serversOf({ timeline }: Player) {
  const world = timeline.world as unknown as World<Raft>
  return world.ids('server').flatMap((id) => {
    const state = serverState(world, id)
    return state ? { id, state } : []
  })
}

/** Gives a write to each server that thinks it leads, and tells whether any server applies it. */
function commitsAWrite(copy: Player): boolean {
  const command = { type: 'put', key: 'probe', value: '1' } as const
  for (const serial of [1, 2]) {
    for (const { id } of serversOf(copy).filter(({ state }) => state.role === 'leader'))
      copy.press(act(id, { type: 'propose', command, client: 'c9', serial }))
    copy.wait(LONG / 2)
  }
  return copy.look<RaftView>().view.servers.some(({ store }) => store.some(([key]) => key === command.key))
}

const highestCommit = ({ servers, lastCommits }: RaftView): number =>
  Math.max(...Object.values(lastCommits), ...servers.map(({ commitIndex }) => commitIndex))

const CLAIMS: Claim<RaftView>[] = [
  {
    says: /[Nn]othing commits|No server is running|Candidates give up/,
    holds: (copy, { view }) => !commitsAWrite(copy) && highestCommit(copy.look<RaftView>().view) <= highestCommit(view),
  },
  { says: /and Raft needs \d|No side has a majority/, holds: (copy) => !commitsAWrite(copy) },
  {
    says: /(n\d) cannot hear a majority/,
    holds: (copy, { situation }) => situation.state !== 'stuck' || !commitsAWrite(copy),
  },
  { says: /are still a majority/, holds: commitsAWrite },
  {
    says: /^[^.]* (?:waits on a side without a majority|cannot reach the majority)/,
    holds(copy, { context }) {
      const open = context.requests.findLast(({ outcome }) => outcome === undefined)
      copy.wait(LONG)
      return copy.look().context.requests.some(({ id, verdict }) => id === open?.id && verdict !== 'ok')
    },
  },
  {
    says: /(n\d) cannot join while/,
    holds(copy, _, [, id = '']) {
      copy.wait(LONG)
      return serversOf(copy).every(({ state }) => !state.config.voters.includes(id))
    },
  },
  {
    says: /(\w+) = (\w+) (?:is erased at .* has given up|got no answer, and the leader n\d does not have it)/,
    holds(copy, _, [, key, value]) {
      copy.wait(LONG)
      return copy.look<RaftView>().view.servers.every(({ store }) => new Map(store).get(key ?? '') !== value)
    },
  },
  {
    says: /(n\d) is stalled/,
    holds: (copy, _, [, id = '']) => copy.timeline.world.status(id) === 'stalled',
  },
]

testClaims(lab, check, CLAIMS)

const crashes = (...ids: string[]): Effect => ({ commands: ids.map((process) => ({ type: 'crash', process })) })
const deaf: Effect = {
  commands: [{ type: 'cut', links: ['n2', 'n3', 'n4', 'n5'].map((from) => ({ from, to: 'n1' })) }],
}

type Sandbox = Awaited<ReturnType<typeof sandbox>>

it.each<[string, (box: Sandbox) => void]>([
  ['Raft needs 3', ({ play }) => play(crashes('n3', 'n4', 'n5'), 0)],
  ['No server is running', ({ play }) => play(crashes('n1', 'n2', 'n3', 'n4', 'n5'), 0)],
  ['No side has', ({ play, cut }) => [play(cut('n1', 'n2'), 0), play(crashes('n3'), 0)]],
  ['No side has', ({ play, cut }) => [play(cut('n4', 'n5'), 0), play(crashes('n3'), 0)]],
  ['cannot hear a majority', ({ play }) => play(deaf, 0)],
  ['a side without a majority', ({ play, cut }) => play(cut('n1', 'n2'), 0)],
  [
    'Candidates give up',
    ({ play }) => [
      play(configures({ electionTimeoutMin: ms(10), electionTimeoutMax: ms(15), heartbeatInterval: ms(5) }), 0),
      play(crashes('n1'), 0),
    ],
  ],
])('“%s” comes true, wherever the fault interrupts a write (%#)', async (words, strike) => {
  const said: string[] = []
  for (const delay of [null, 0, 15, 30, 45, 60, 80]) {
    const box = await sandbox()
    if (delay !== null) box.play('write', delay)
    strike(box)
    for (const wait of [0, 600]) {
      box.player.wait(ms(wait))
      said.push(box.look().situation.text)
      expect.soft(falseClaims(box.player, box.look(), CLAIMS), `after ${delay} ms`).toEqual([])
    }
  }
  expect(said.join('\n')).toContain(words)
})
