import { expect, it } from 'vitest'
import { findControl } from '../../../../features/controls/find-control.ts'
import { cutOff, type Effect, ms, seconds, type World } from '../../../../kit/index.ts'
import { check } from '../../../../labs/raft/checks/situation.testing.ts'
import { lab } from '../../../../labs/raft/lab.ts'
import { CASES } from '../../../../labs/raft/narration/situation/situation.ts'
import { ETCD } from '../../../../labs/raft/tests/etcd/etcd.testing.ts'
import type { Raft } from '../../../../labs/raft/types.ts'
import { currentLeader, serverState } from '../../../../labs/raft/view-model/observe.ts'
import type { RaftView } from '../../../../labs/raft/view-model/view-types.ts'
import type { Player, Screen } from '../player.testing.ts'
import { act, fault, sandbox } from '../raft-sandbox.testing.ts'
import { stageFindings } from './raft-stage.testing.ts'
import { type CaseTests, testCases } from './cases.testing.ts'

type Now = Screen<RaftView>

const worldOf = ({ timeline }: Player) => timeline.world as unknown as World<Raft>
const patienceOf = (copy: Player) => Math.max(seconds(3), 5 * worldOf(copy).config.electionTimeoutMax)
const stateOf = (copy: Player, id?: string) => (id === undefined ? null : serverState(worldOf(copy), id))
const serversOf = (copy: Player) => worldOf(copy).ids('server')
/** The servers that a headline names, in its order. */
const namedIn = ({ situation }: Now): string[] => situation.text.match(/\bn\d+/g) ?? []

/** Plays on until the condition holds, and tells whether it did. */
function comes(copy: Player, holds: () => boolean): boolean {
  for (let waited = 0; waited < patienceOf(copy) && !holds(); waited += ms(20)) copy.wait(ms(20))
  return holds()
}

/** Gives writes to each server that thinks it leads, and tells whether so many servers apply one. */
function commitsAWrite(copy: Player, appliers = 1): boolean {
  const command = { type: 'put', key: 'probe', value: '1' } as const
  const asked = new Set<string>()
  return comes(copy, () => {
    for (const id of serversOf(copy)) {
      const { role, currentTerm, transfer } = stateOf(copy, id) ?? {}
      if (role !== 'leader' || transfer !== null || asked.has(`${id} ${currentTerm}`)) continue
      asked.add(`${id} ${currentTerm}`)
      copy.press(act(id, { type: 'propose', command, client: 'probe', serial: asked.size }))
    }
    return serversOf(copy).filter((id) => stateOf(copy, id)?.store.values.has('probe')).length >= appliers
  })
}

const highestCommit = ({ servers, lastCommits }: RaftView): number =>
  Math.max(...Object.values(lastCommits), ...servers.map(({ commitIndex }) => commitIndex))

/** Next to a request, the headline leaves open what confirmations in flight still commit. */
const commitsNothing = (copy: Player, { view, context }: Now): boolean =>
  !commitsAWrite(copy) &&
  (context.world.flights.length > 0 || highestCommit(copy.look<RaftView>().view) <= highestCommit(view))

const electsALeader = (copy: Player, { view }: Now): boolean =>
  comes(copy, () => {
    const leader = stateOf(copy, currentLeader(worldOf(copy)) ?? undefined)
    return (leader?.currentTerm ?? 0) > (view.reigns.at(-1)?.term ?? 0)
  })

/** These servers apply all that the leader has logged by now, and follow it or a successor. */
function applyTheLog(copy: Player, { view }: Now, ids: readonly string[]): boolean {
  const { lastIndex = 0, term = 0 } = view.servers.find(({ id }) => id === view.leader) ?? {}
  const isLevel = (id: string) =>
    (stateOf(copy, id)?.lastApplied ?? 0) >= lastIndex && (stateOf(copy, id)?.currentTerm ?? 0) >= term
  return comes(copy, () => ids.every(isLevel))
}

const leaderCommits = (copy: Player, now: Now) => applyTheLog(copy, now, [now.view.leader ?? ''])

const isMember = (copy: Player, id = '', sets: readonly ('voters' | 'learners')[] = ['voters']) =>
  serversOf(copy).some((one) => {
    const state = stateOf(copy, one)
    return state?.role === 'leader' && sets.some((set) => state.config[set].includes(id))
  })

const crashes = (...ids: string[]): Effect => ({ commands: ids.map((process) => ({ type: 'crash', process })) })
const cut =
  (...ids: string[]) =>
  ({ context }: Now) =>
    cutOff(ids, context.world)
const cutLinks = (...links: `${string}>${string}`[]): Effect => ({
  commands: [{ type: 'cut', links: links.map((link) => ({ from: link.slice(0, 2), to: link.slice(3) })) }],
})
const loss = (share: number) => ({ type: 'network', settings: { loss: share } }) as const
const timeout = (process: string) => ({ type: 'fire', process, timer: 'election' }) as const
const remove = (id: string) => act('n1', { type: 'changeConfig', op: 'simple', changes: [{ type: 'remove', id }] })
const asBen =
  (control: string) =>
  (now: Now): Effect => {
    const [command] = findControl(now.controls, control)?.commands ?? []
    const operation = { ...(command?.type === 'invoke' && (command.operation as object)), via: 'n5' }
    return { commands: [{ type: 'invoke', client: 'c4', operation }] }
  }
const play = (...steps: NonNullable<CaseTests<RaftView>[string]['play']>['steps']) => ({ steps: [ms(200), ...steps] })

const DEAF = cutLinks('n2>n1', 'n3>n1', 'n4>n1', 'n5>n1')
const CHECK_QUORUM = { type: 'configure', config: { checkQuorum: true } } as const
const LOST_WRITE = play(cut('n1', 'n2'), ms(900), 'write', ms(160), 'heal', ms(400))
const STALE_CANDIDATE = play(
  crashes('n5'),
  'write',
  ms(300),
  crashes('n1'),
  fault('restart', 'n5'),
  timeout('n5'),
  ms(800),
)
const ONE_LINK = play(cutLinks('n1>n3', 'n3>n1'), seconds(1), seconds(2))
const REMOVAL = play(remove('n3'), ms(200), seconds(1))
const AS_ETCD = [{ begin: { config: ETCD } }, seconds(3)]
const WITHOUT_NOOP = [{ begin: { config: { leaderNoop: false } } }, seconds(1)]
const FORCE = act('n4', { type: 'forceNewCluster' })
const FORCED = [cut('n4', 'n5'), 'write', ms(300), 'crash n1 n2 n3', FORCE, seconds(1)]
const RETURNED = [...FORCED, 'restart n1 n2 n3', seconds(1), 'write', ms(400)]

const TESTS: CaseTests<RaftView> = {
  'two-clusters': { play: play(...RETURNED) },
  'cluster-forced': { play: play(...FORCED) },
  'old-servers-run': { play: play(...FORCED, 'restart n1') },
  'old-servers-stopped': { play: play(...RETURNED, 'heal', seconds(1)) },
  'wiped-member-exits': {
    play: play(...AS_ETCD, 'crash n5', { type: 'wipe', process: 'n5' }, 'restart n5', seconds(1)),
  },
  'join-refused': { play: play(...AS_ETCD, 'crash n5', seconds(3), 'servers=6', seconds(2)) },
  'awaits-own-entry': {
    holds(copy, { view }) {
      copy.wait(patienceOf(copy))
      return highestCommit(copy.look<RaftView>().view) <= highestCommit(view) && commitsAWrite(copy)
    },
    play: play(...WITHOUT_NOOP, 'servers=6', ms(600)),
  },
  'read-awaits-write': { play: play(...WITHOUT_NOOP, 'reads=lease', 'read', ms(150)) },
  'too-few-up': { holds: commitsNothing, play: play(crashes('n3', 'n4', 'n5')) },
  'no-majority': { holds: commitsNothing, play: play(cut('n1', 'n2'), crashes('n3')) },
  'deaf-leader': {
    holds: (copy, { situation }) => situation.state !== 'stuck' || !commitsAWrite(copy),
    play: play(DEAF),
  },
  'removed-disturbs': { play: REMOVAL },
  'elections-repeat': { play: play(loss(1), 'write', seconds(2)) },
  'leaders-change': { play: play(loss(0.4), seconds(8)) },
  'wrong-answer': { play: play('reads=dirty', cut('n1'), ms(900), asBen('write'), ms(400), 'read', ms(100)) },
  erased: { play: LOST_WRITE },
  'old-leader-returns': { holds: (copy, now) => applyTheLog(copy, now, namedIn(now).slice(0, 1)), play: LOST_WRITE },
  'read-answered': { play: play('write', ms(200), 'delete', ms(200), 'read', ms(200)) },
  committed: { play: play('write', ms(200)) },
  'request-stranded': {
    holds(copy, { context, situation }) {
      const [, name] = /(\w+)’s/.exec(situation.text) ?? []
      const own = context.requests.find(({ cause }) => cause.text.startsWith(`${name} `))
      copy.wait(patienceOf(copy))
      const { outcome } = copy.timeline.chronicle.outcome((own?.ahead ?? own)?.id ?? '')
      return own !== undefined && (outcome as { type: string } | null)?.type !== 'ok'
    },
    play: play(cut('n1', 'n2'), 'write', seconds(1)),
  },
  'request-awaits-election': {
    holds: (copy) => commitsAWrite(copy),
    play: play('write', ms(40), crashes('n1'), ms(700)),
  },
  'request-runs': {
    holds: (copy, now) => (now.view.settings.readMode === 'dirty' ? true : leaderCommits(copy, now)),
    play: play('write', ms(40)),
  },
  'request-unconfirmed': { play: play('confirm=early', 'write', ms(200)) },
  handover: { play: play(act('n1', { type: 'transfer', to: 'n2' }), ms(200)) },
  'split-vote': { play: play(crashes('n1'), ms(40), { commands: ['n2', 'n3', 'n4', 'n5'].map(timeout) }, ms(600)) },
  race: { play: play({ commands: ['n2', 'n5'].map(timeout) }, ms(200)) },
  'link-cut': {
    holds(copy, now) {
      const [deaf, leader] = namedIn(now)
      const calls = () => ['candidate', 'preCandidate', 'leader'].includes(stateOf(copy, deaf)?.role ?? '')
      const hasCalled = now.context.events.some(({ fact, about }) => fact === 'campaigned' && about[0] === deaf)
      return worldOf(copy).isCut(leader ?? '', deaf ?? '') && (hasCalled || comes(copy, calls))
    },
    play: ONE_LINK,
  },
  'higher-term': { play: play(cut('n5'), seconds(1), 'heal', ms(300)) },
  'candidate-refused': { play: STALE_CANDIDATE },
  'leader-resigns': { play: play(CHECK_QUORUM, DEAF, seconds(1)) },
  'leader-lost': { holds: electsALeader, play: play(crashes('n1'), ms(600)) },
  'no-leader': { play: play(loss(0.1), crashes('n1')) },
  'join-stuck': {
    holds: (copy, now) => !comes(copy, () => isMember(copy, namedIn(now)[0])),
    play: play('servers=6', ms(80), crashes('n6'), ms(300)),
  },
  joins: {
    holds: (copy, now) => comes(copy, () => isMember(copy, namedIn(now)[0], ['voters', 'learners'])),
    play: play('servers=6', ms(600)),
  },
  'members-change': { holds: leaderCommits, play: REMOVAL },
  'members-changed': { play: play('servers=4', ms(200)) },
  'catch-up': {
    holds: (copy, now) => applyTheLog(copy, now, now.situation.about ?? []),
    play: play(crashes('n5'), 'write', ms(200), fault('restart', 'n5'), ms(200)),
  },
  replicates: {
    holds: leaderCommits,
    play: play(act('n1', { type: 'propose', command: { type: 'put', key: 'x', value: '5' }, client: 'c2', serial: 1 })),
  },
  'link-bypassed': { holds: (copy, now) => applyTheLog(copy, now, namedIn(now)), play: ONE_LINK },
  'candidate-lost': { play: STALE_CANDIDATE },
  'leader-deposed': { play: play(timeout('n3'), ms(200)) },
  'leader-resigned': { play: play(CHECK_QUORUM, cut('n1'), seconds(2)) },
  'two-leaders': { play: play(cut('n1'), ms(900)) },
  'leads-without': { holds: (copy) => commitsAWrite(copy), play: play(crashes('n5')) },
  'no-vote': { play: play({ type: 'join', process: { id: 'n6', role: 'server' } }) },
  'at-rest': {
    holds: (copy, { view }) => commitsAWrite(copy, view.membership?.config.voters.length),
    play: play(),
  },
  leads: { play: play(loss(0.1)) },
}

testCases(lab, check, CASES, TESTS, {
  stage: stageFindings,
  openings: {
    etcd: { sandbox: 'sites', steps: AS_ETCD },
    'a forced cluster': play(...RETURNED),
    'wiped disks': play(
      'write',
      ms(200),
      'crash n1 n2 n3',
      ...['n1', 'n2', 'n3'].map((process) => ({ type: 'wipe', process }) as const),
      'restart n1 n2 n3',
    ),
  },
})

it.each<[string, (now: Now) => Effect[]]>([
  ['too-few-up', () => [crashes('n3', 'n4', 'n5')]],
  ['too-few-up', () => [crashes('n1', 'n2', 'n3', 'n4', 'n5')]],
  ['no-majority', (now) => [cut('n1', 'n2')(now), crashes('n3')]],
  ['no-majority', (now) => [cut('n4', 'n5')(now), crashes('n3')]],
  ['deaf-leader', () => [DEAF]],
  ['request-stranded', (now) => [cut('n1', 'n2')(now)]],
])('%s comes true, wherever the fault interrupts a write (%#)', async (id, faults) => {
  const reached: unknown[] = []
  for (const delay of [null, 0, 15, 30, 45, 60, 80]) {
    const { player, play: press, look } = await sandbox()
    if (delay !== null) press('write', delay)
    for (const effect of faults(look())) press(effect, 0)
    for (const wait of [0, 600]) {
      player.wait(ms(wait))
      const now = look()
      reached.push(now.situation.id)
      const holds = TESTS[now.situation.id ?? '']?.holds?.(player.copy(), now)
      expect.soft(holds, `“${now.situation.text}” after ${delay} ms`).not.toBe(false)
    }
  }
  expect(reached).toContain(id)
})
