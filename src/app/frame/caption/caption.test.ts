import { describe, expect, it } from 'vitest'
import { headlineOf } from '../../../features/situation/headline.ts'
import type { EventLine } from '../../../engine/messages.ts'
import type { Caption } from '../../../ui/lab-view.ts'
import { captionOf, type Known } from './caption.ts'
import { PLAYBACKS } from '../../../files/scenario/playback.ts'

const story = (at: number, tone: EventLine['tone'], text: string): EventLine => ({
  seq: at,
  at,
  steps: at,
  tone,
  text,
  about: [],
})
const crash = (at: number) => ({ at, within: at, command: { type: 'crash', process: 'n1' } })
const part = (title: string, more = {}) => ({ at: null, when: null, delay: 0, title, say: 'Try it.', do: [], ...more })

function told(
  at: number,
  known: Record<string, unknown> & { violations?: { at: number }[] },
  own: Caption | null = null,
) {
  const engine = {
    operationText: () => 'read x',
    outcomeText: (text: string) => ({
      text,
      verdict: text === 'unknown' ? 'open' : 'ok',
      ...(text === 'written' && { isDone: true }),
    }),
  }
  const empty = { scenario: null, script: [], fired: [], stories: [], operations: [], playing: true }
  const lab = { engine, view: { caption: () => own } }
  const violations = known.violations?.filter((one) => one.at <= at) ?? []
  return captionOf({
    free: { headline: headlineOf(undefined, { violations, answers: [], actedAt: 0 } as never) },
    ...empty,
    lab,
    run: { commands: [] },
    frame: { seq: at, moment: { at } },
    ...known,
  } as unknown as Known)
}

describe('in a free run', () => {
  const stories = [
    story(10, 'user', 'You crashed n1'),
    story(20, 'bad', 'm1 is lost'),
    story(30, 'plain', 'n2 polls'),
    story(40, 'good', 'n2 leads'),
    story(50, 'user', 'You crashed n2'),
    story(60, 'plain', 'n3 polls'),
  ]
  const known = { stories, run: { commands: [crash(10), crash(50)] } }

  it('a loss stays until something as important or the next action, whatever routine events follow', () => {
    expect([10, 20, 30, 40, 50, 60].map((at) => told(at, known).text)).toEqual([
      'You crashed n1.',
      'm1 is lost.',
      'm1 is lost.',
      'n2 leads.',
      'You crashed n2.',
      'You crashed n2.',
    ])
    expect(told(30, known)).toMatchObject({ tone: 'bad', seq: 20 })
  })

  it('the lab’s sentence replaces routine events, but not a loss', () => {
    expect(told(60, known, { text: 'No leader.', hint: 'Wait.' })).toMatchObject({ text: 'No leader.', hint: 'Wait.' })
    expect(told(30, known, { text: 'All is safe.' }).text).toBe('m1 is lost.')
  })

  it('an event that has been read gives way to the present, and a broken property stays with its time', () => {
    const now = { text: 'n3 leads.' }
    expect(told(45, known, now)).toMatchObject({ text: 'n2 leads.', at: 40 })
    expect(told(45, { ...known, readUpTo: 40 }, now)).toEqual({
      text: 'n3 leads.',
      hint: '',
      tone: 'plain',
      seq: null,
      subject: null,
    })
    expect(told(60, { ...known, readUpTo: 50 }).text).toBe('n3 polls.')
    const violations = [{ at: 25, seq: 25, monitor: 'One Leader', text: 'two lead' }]
    expect(told(45, { ...known, violations, readUpTo: 40 }, now)).toMatchObject({ tone: 'bad', at: 25 })
  })

  it('a lost write stays after it has been read, although the lab calls it saved', () => {
    const situation = { state: 'calm', tone: 'good', text: 'It is saved.', subject: null, suggestions: [] } as const
    const answers = [
      { operation: 'c1#1', verdict: 'stale', promise: 'allowed', text: 'It is old.', at: 15, seq: 15 },
      { operation: 'c2#1', verdict: 'lost', promise: 'allowed', text: 'It is lost.', at: 20, seq: 20 },
    ]
    const asked = { last: { type: 'invoke' }, request: { id: 'c1#1' }, requests: [{ id: 'c1#1' }], events: [] }
    const headline = headlineOf(situation, { ...asked, answers, violations: [], actedAt: 10 } as never)
    const lab = { engine: { situation: () => null }, view: {} }
    expect(told(45, { ...known, lab, free: { situation, headline }, readUpTo: 40 }).text).toBe('It is lost.')
  })

  it('a violation outranks a later outcome', () => {
    const violations = [{ at: 25, seq: 25, monitor: 'One Leader', text: 'two lead' }]
    expect(told(20, { ...known, violations }).text).toBe('m1 is lost.')
    expect(told(40, { ...known, violations }).text).toBe('A property is broken: two lead (One Leader).')
  })

  it('says that all is normal before any event, and that a paused run needs Play after an action', () => {
    expect(told(5, known).text).toBe('All is normal.')
    expect(told(10, { ...known, playing: false }).hint).toContain('Press play')
  })

  it('the answer to a request stays, and a missing one breaks no promise', () => {
    const asked = (outcome: string) => ({
      stories: [story(30, 'plain', 'n2 polls')],
      run: { commands: [{ at: 10, within: 10, command: { type: 'invoke', client: 'c1' } }] },
      operations: [{ client: 'c1', call: 10, callSeq: 10, returnSeq: 20, outcome }],
    })
    expect(told(15, asked('5')).text).toBe('You asked: read x. No answer yet.')
    expect(told(99, asked('5'), { text: 'n2 leads.' })).toMatchObject({
      text: 'You asked: read x. Answer: 5.',
      tone: 'good',
    })
    expect(told(99, asked('written')).text).toMatch(/^Done: [^.]+\.$/)
    expect(told(99, asked('unknown')).tone).toBe('allowed')
  })
})

describe('in a scenario', () => {
  const known = {
    scenario: { title: 'Scene', about: '', until: 100, playback: PLAYBACKS.constant, steps: [], challenge: null },
    script: [part('First'), part('Key moment', { pause: true })],
    fired: [
      { index: 0, at: 5 },
      { index: 1, at: 30 },
    ],
    stories: [story(20, 'good', 'n1 leads'), story(40, 'good', 'n2 leads')],
  }

  it('the script narrates, until an important event follows its last pause', () => {
    expect([0, 25, 35, 45].map((at) => told(at, known).text)).toEqual(['Scene', 'First', 'Key moment', 'n2 leads.'])
  })

  it('a built-in script that waits for its speaker tells the present, not its first state', () => {
    const waiting = { ...known, fired: [{ index: 0, at: 0 }], frame: { seq: 25, moment: { at: 25 }, awaits: 1 } }
    const textOf = (id: string) => told(25, { ...waiting, scenario: { ...known.scenario, id } }).text
    expect([textOf('raft/leader-crash'), textOf('')]).toEqual(['n1 leads.', 'First'])
  })

  it('the script falls silent when the user acts', () => {
    expect(told(35, { ...known, run: { commands: [crash(10)] } }).text).toBe('n1 leads.')
  })

  it('a lesson’s caption tells no outcome, which might answer its question', () => {
    const scenario = { ...known.scenario, playback: PLAYBACKS.lesson, steps: [{ part: 0 }] }
    expect(told(45, { ...known, scenario }, { text: 'm1 is lost.', tone: 'bad' }).text).toBe('Key moment')
  })
})
