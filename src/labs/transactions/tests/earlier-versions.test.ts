import { describe, expect, it } from 'vitest'
import { runScenario } from '../../../index.ts'
import { runPlan } from './database/pasted.testing.ts'

const answers = (plan: string, version: string) =>
  runPlan({ plan, rows: 'x = 1' }, version).lines.map(({ answer }) => answer?.slice(0, 31))

describe('a run of version 1 of the transactions lab', () => {
  it('goes on after a duplicate key', () => {
    const plan = 'T1: begin; add x 1; insert x = 5; commit'
    expect(answers(plan, '1').slice(2)).toEqual(['refused: row x already exists', 'done'])
    expect(answers(plan, '2').slice(2)).toEqual(['ERROR 23505: row x already exis', 'aborted: earlier error'])
  })

  it('knows no SQL', () => {
    expect(answers('T1: SELECT 1', '1')).toEqual(['refused: there is no statement '])
    expect(answers('T1: SELECT 1', '2')).toEqual(['1'])
  })

  it('shows the same versions, locks and waits', () => {
    const plan = 'T1: begin; read x | T2: add x 1; remove id = y; begin; add x 1 | T1: insert z = 1 | T3: add x 1'
    const [old, now] = ['1', '2'].map((version) =>
      runPlan({ plan, rows: 'x = 1, y = 2', level: 'repeatable read' }, version),
    )
    expect(old?.rows.map(({ id, versions }) => `${id}: ${versions.map(({ value }) => value).join()}`)).toEqual([
      'x: 1,2,3',
      'y: 2,',
      'z: 1',
    ])
    expect(now?.rows).toEqual(old?.rows)
    expect([old, now].map((run) => run?.sessions[2]?.waitsFor)).toEqual([['T2.3'], ['T2.3']])
  })
})

describe('a run of version 2', () => {
  const lastAnswers = (plan: string) => ['2', '3'].map((version) => answers(plan, version).at(-1))

  it('rolls a running transaction back at the short begin', () => {
    expect(lastAnswers('T1: begin; write x = 5; begin; commit; read x')).toEqual(['x = 1', 'x = 5'])
  })

  it('applies SET TRANSACTION before BEGIN to the session', () => {
    const set = 'SET TRANSACTION ISOLATION LEVEL REPEATABLE READ'
    expect(lastAnswers(`T1: ${set}; BEGIN; read x | T2: write x = 5 | T1: read x`)).toEqual(['x = 1', 'x = 5'])
  })

  it('takes no snapshot at a sleep', () => {
    const begin = 'BEGIN ISOLATION LEVEL REPEATABLE READ'
    expect(lastAnswers(`T1: ${begin}; SELECT pg_sleep(1) | T2: write x = 5 | T1: read x`)).toEqual(['x = 5', 'x = 1'])
  })

  it('sees a vote before it is on disk, so that a crash takes it back', async () => {
    const scenario = {
      format: 1,
      lab: 'transactions',
      title: 'A crash at the vote',
      seed: 1,
      setup: { config: { layout: 'shop', commit: 'twoPhase', guests: 0 } },
      script: [
        { at: '1ms', do: { order: 'latte', client: 'c1' } },
        { when: 'stock has voted yes', do: { crash: 'stock' } },
      ],
      expect: ['eventually stock is down and stock has voted yes'],
      until: '3s',
    }
    const reports = await Promise.all([2, 3].map(async (rules) => await runScenario({ ...scenario, rules })))
    expect(reports.map(({ outcome }) => outcome)).toEqual(['failed', 'passed'])
  })
})
