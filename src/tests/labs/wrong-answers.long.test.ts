import { describe, expect, it } from 'vitest'
import { withNames } from '../../base/names.ts'
import { ms } from '../../base/units.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { defaultSetup, freshRun } from '../../features/definition/setup.ts'
import { namerOf } from '../../features/narration/namer.ts'
import { resultSentences } from '../../features/what-if/sentences.ts'
import { trialsOf } from './what-if/twins.testing.ts'
import { explain } from '../../engine/explain/explain.ts'
import { RunPast } from '../../engine/timeline/past.ts'
import { summaryOf } from '../../engine/explain/summary.ts'
import { wrongAnswersOf } from '../../engine/timeline/answers-of.ts'
import { recorders } from '../../engine/timeline/recorders.ts'
import { Timeline } from '../../engine/timeline/timeline.ts'
import type { Command } from '../../kernel/command.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { lab as gossip } from '../../labs/gossip/lab.ts'
import { lab as raft } from '../../labs/raft/lab.ts'
import type { RaftView } from '../../labs/raft/view-model/view-types.ts'
import { lab as ring } from '../../labs/ring/lab.ts'

/** A user who acts, and waits after each action. */
class Player {
  readonly line: Timeline

  constructor(lab: AnyLab, servers: number, config: object = {}) {
    const usual = defaultSetup<LabTypes>(lab, 108)
    const setup = {
      ...usual,
      processes: lab.processes(servers),
      config: { ...usual.config, ...config },
      workload: null,
    }
    this.line = new Timeline(lab, freshRun<LabTypes>(lab, setup), { recorders })
    this.line.seek(ms(1500))
  }

  do(command: Command<LabTypes>, waitMs = 0): this {
    this.line.act(command)
    this.line.seek(this.line.moment.at + ms(waitMs))
    return this
  }

  ask = (client: string, operation: object, waitMs = 800) => this.do({ type: 'invoke', client, operation }, waitMs)

  /** Cuts these servers, with their clients, from the rest. */
  cut(servers: string[], waitMs = 0, type: 'cut' | 'mend' = 'cut'): this {
    const all = this.line.world.processes
    const side = all.filter(({ id, beside }) => servers.includes(beside ?? id)).map(({ id }) => id)
    const rest = all.map(({ id }) => id).filter((id) => !side.includes(id))
    const links = side.flatMap((from) =>
      rest.flatMap((to) => [
        { from, to },
        { from: to, to: from },
      ]),
    )
    return this.do({ type, links }, waitMs)
  }

  get names() {
    return namerOf(this.line.lab, this.line.world)
  }

  get leader(): string {
    return (this.line.lab.observe(this.line.world, {}) as RaftView).leader ?? ''
  }

  get wrong() {
    return withNames(this.names, () => wrongAnswersOf(this.line))
  }

  get answer() {
    return this.wrong[0] ?? expect.fail('no answer is wrong')
  }

  async why(): Promise<readonly string[]> {
    const { steps } = await explain(this.line, { type: 'operation', id: this.answer.operation }, this.names)
    return steps.map(({ text }) => text)
  }

  /** What the menu of *What if…* says about one change. */
  async with(label: string): Promise<string> {
    const { verdict } =
      (await trialsOf(this.line)).find(
        ({ names }) => names[1].replaceAll(/ \(a \w+ needs .*?\)/g, '') === `With ${label}`,
      ) ?? expect.fail(`${label} was not tried`)
    return [resultSentences(verdict), ...verdict.caveats].join('. ')
  }
}

const put = (value: string, via: string) => ({ type: 'put', key: 'pear', value, via })
const get = (via: string) => ({ type: 'get', key: 'pear', via })
const QUIET = { antiEntropyInterval: 0, readRepair: false, handoffInterval: ms(60_000) }

describe('the ring', () => {
  const missed = (config: object, lab: AnyLab = ring) =>
    new Player(lab, 3, { ...QUIET, ...config }).ask('c1', put('1', 'n1')).cut(['n3']).ask('c1', put('2', 'n1'))

  it('allows a stale read with R = 1, and a larger R cures it', async () => {
    const player = missed({ r: 1 }).cut(['n3'], 0, 'mend').ask('c3', get('n3'))
    expect(player.answer).toMatchObject({ promise: 'allowed', text: 'Cleo got the old 1. Ada had already saved 2.' })
    expect(await player.why()).toEqual([
      'You cut n3 off.',
      'Ada’s pear = 2 is saved once n1 and n2 confirm it (W = 2).',
      'Cleo’s read hears only from n3 (R = 1). n3 does not have pear = 2. It returns 1.',
    ])
    expect(await player.with('R = 2')).toMatch(/^Cleo reads pear = 2/)
  })

  it('says so if a cure refuses one of the user’s actions', async () => {
    const server = {
      ...ring.protocol.roles['server'],
      act: () => {},
      refusal: (_: unknown, __: unknown, { config }: { config: { r: number } }) =>
        config.r === 2 ? 'not with R = 2' : null,
    }
    const fussy = { ...ring, protocol: { ...ring.protocol, roles: { ...ring.protocol.roles, server } } } as AnyLab
    const player = missed({ r: 1 }, fussy).do({ type: 'act', process: 'n1', action: { type: 'leave' } })
    const cure = await player.cut(['n3'], 0, 'mend').ask('c3', get('n3')).with('R = 2')
    expect(player.line.chronicle.refusals).toEqual([])
    expect(cure).toContain('cannot be done')
  })

  it('can only time out while the reader is cut off, also if the user lowered R during the run', async () => {
    const player = missed({})
      .do({ type: 'configure', config: { r: 1 } })
      .ask('c3', get('n3'))
    expect(await player.with('R = 2')).toMatch(/^Cleo’s read of “pear” times out/)
  })

  it('does not cure a sloppy quorum with R + W > N', async () => {
    const [first] = new Player(ring, 8, { w: 3 }).ask('c1', put('1', 'n1')).line.chronicle.history.records
    const [writer = '', reader = '', third] = (first?.outcome as { acks: string[] } | undefined)?.acks ?? []
    const player = new Player(ring, 8, { ...QUIET, r: 1, w: 1, requestTimeout: ms(1100) }).ask('c1', put('1', 'n1'))
    const others = player.line.world.ids('server').filter((id) => ![writer, reader, third].includes(id))
    const links = [writer, ...others.slice(0, 3)].flatMap((from) =>
      [reader, third ?? '', ...others.slice(3)].flatMap((to) => [
        { from, to },
        { from: to, to: from },
      ]),
    )
    player.do({ type: 'cut', links }).ask('c1', put('2', writer), 1500).ask('c2', get(reader), 1500)
    expect(player.answer).toMatchObject({ verdict: 'stale', promise: 'allowed' })
    // R = 3 and W = 3 are tried first. Stand-ins answer on both sides of the cut, so the read stays stale.
    expect(await player.with('R = 3 and a strict quorum')).toMatch(/times out|not confirmed/)
  })

  it('loses a write with its only disk, which W = 2 would not have confirmed', async () => {
    const player = new Player(ring, 3, { ...QUIET, w: 1 }).cut(['n1']).ask('c1', put('1', 'n1'))
    player.do({ type: 'crash', process: 'n1' }).do({ type: 'wipe', process: 'n1' }, 100)
    expect(player.answer).toMatchObject({ verdict: 'lost', promise: 'allowed', title: 'Lost: pear = 1' })
    expect(await player.why()).toEqual([
      'You cut n1 off.',
      'Ada’s pear = 1 is saved once n1 confirms it (W = 1).',
      'You emptied the disk of n1. n1 had the only copy of pear = 1.',
    ])
    expect(await player.with('W = 2')).toMatch(/is refused|not confirmed/)
  })

  it('loses a write to a later timestamp, and siblings keep it', async () => {
    const player = new Player(ring, 3, { w: 1, r: 1, versions: 'lastWrite' }).cut(['n3'])
    player.ask('c1', put('1', 'n1')).ask('c3', put('2', 'n3')).cut(['n3'], 5000, 'mend')
    expect(player.answer).toMatchObject({ verdict: 'lost', promise: 'allowed', client: 'c1' })
    expect((await player.why()).at(-1)).toContain('has the later timestamp')
    expect(await player.with('conflicting writes kept side by side')).toMatch(
      /^no acknowledged write is lost\. In your run, 1 acknowledged write is lost/,
    )
  })

  it('says that nothing helps when every disk is emptied', async () => {
    const player = new Player(ring, 3).ask('c1', put('1', 'n1'))
    for (const process of ['n1', 'n2', 'n3']) player.do({ type: 'crash', process }).do({ type: 'wipe', process })
    expect(await player.with('W = 3')).not.toContain('is saved')
  })
})

describe('Raft', () => {
  const write = (value: string, via: string) => ({ command: { type: 'put', key: 'x', value }, via })
  const clientOf = (server: string) => server.replace('n', 'c')

  it('breaks its promise with a dirty read at the old leader, and can only leave that read unanswered', async () => {
    const player = new Player(raft, 5)
    const old = player.leader
    const next = player.ask(clientOf(old), write('7', old)).cut([old], 1500).leader
    player.ask(clientOf(next), write('11', next))
    player.ask(clientOf(old), { command: { type: 'get', key: 'x' }, via: old, read: 'dirty' })
    const [reader, writer] = [old, next].map(clientOf).map(player.names)
    expect(player.answer).toMatchObject({
      promise: 'broken',
      text: `${reader} got the old 7. ${writer} had already saved 11.`,
    })
    expect(await player.why()).toEqual([
      `You cut ${old} off.`,
      `${next} wins term 2, and saves x = 11 for ${writer}. ${old} does not know, because the link from ${next} to ${old} is cut.`,
      `${old} answers from its own copy, without asking anybody.`,
      `${reader} gets 7 from ${old}, although x = 11 was saved before.`,
    ])
    expect(await player.with('safe reads (ReadIndex)')).toMatch(/gets no answer|is refused/)
  })

  it('loses a write that was confirmed before the commit', async () => {
    const player = new Player(raft, 5)
    const old = player.leader
    player.do({
      type: 'configure',
      config: { mistakes: { ...raft.defaults.config.mistakes, answerBeforeCommit: true } },
    })
    player.cut([old]).ask(clientOf(old), write('7', old), 1500)
    expect(player.answer).toMatchObject({ verdict: 'lost', promise: 'broken' })
    expect(await player.why()).toEqual([
      `You cut ${old} off.`,
      expect.stringMatching(/at once. It should wait for a majority/),
      expect.stringContaining(`${old} knows of 1 of 5 copies of x = 7, and needs 3.`),
      expect.stringContaining(`${player.leader} wins term 4 without x = 7`),
    ])
    expect(await player.with('“ok” only after a majority')).toMatch(/is not confirmed/)
  })

  it('gives no wrong answer to a workload under a cut', () => {
    const player = new Player(raft, 5).do({ type: 'workload', workload: raft.defaults.workload }, 2000)
    player.cut([player.leader], 3000)
    expect(player.line.ledger.answered).toBeGreaterThan(30)
    expect(player.wrong).toEqual([])
  })
})

it('sums up any chain as the fault, the first decision and the outcome', async () => {
  const { line } = new Player(gossip, 5).do({ type: 'crash', process: 'g2' }, 20_000)
  const suspicion = line.chronicle.stories.find(({ text }) => text.includes('suspects g2'))
  const { chain } = await explain(line, { type: 'event', seq: suspicion?.seq ?? 0 })
  expect(summaryOf(line, chain.lines, line.past(RunPast))).toEqual([
    'You crashed g2.',
    expect.stringMatching(/^g\d waited .* from g2, but .*\.$/),
    expect.stringContaining('suspects g2'),
  ])
})
