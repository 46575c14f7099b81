import { constant, type Lab, type Micros, ms, must, simulate, type StudyProgress } from '../../../kit/index.ts'
import type { GeneralsConfig } from '../protocol/config.ts'
import type { Generals } from '../types.ts'
import { observeGenerals } from '../view-model/observe-generals.ts'
import { serverState } from '../view-model/server-state.ts'
import type { CallTrace, Mishap, Night, Sent } from '../view-model/view-types.ts'

const trial = (lab: Lab<Generals>, servers: number, config: Partial<GeneralsConfig>) =>
  simulate(lab, { servers, config, latency: constant(ms(30)) })

/** Plays one remote call for `span` after its first request. The bank keeps no ids. */
export function playCall(lab: Lab<Generals>, { type, does, retry, isOnce }: Mishap, span: Micros): CallTrace {
  const mistakes = { ...lab.defaults.config.mistakes, actOnEveryCopy: true }
  const run = trial(lab, 2, { words: 1, capture: 'network', retry, mistakes })
  run.apply({ type: 'invoke', client: 'c1', operation: { type: 'deed' } })
  const legs = new Map<string, CallTrace['legs'][number]>()
  let start = Infinity
  for (; run.now < start + span; run.advanceTo(run.now + ms(1)))
    for (const { id, message } of run.flights()) {
      if (message.type !== 'Deed' && message.type !== 'Done') continue
      start = Math.min(start, run.now)
      const isSpared = isOnce && [...legs.values()].some((leg) => leg.type === type)
      const known = legs.get(id)
      const now = run.now - start
      const isHit = message.type === type && !isSpared
      if (known === undefined && isHit) run.apply({ type: 'message', id, do: does })
      legs.set(id, { type: message.type, from: known?.from ?? now, to: now + ms(1), isLost: isHit && does === 'drop' })
    }
  const bank = serverState(run, 'A2')
  return { legs: [...legs.values()], charges: bank?.kind === 'army' ? (Object.values(bank.done)[0] ?? 0) : 0 }
}

/** Plays a night of three generals, in which this one lies. */
export function playNight(lab: Lab<Generals>, liar: Night['liar'], mistakes: GeneralsConfig['mistakes']): Night {
  const order = liar === 'L1' ? 'retreat' : 'attack'
  const run = trial(lab, 3, { problem: 'oral', liars: liar === 'C' ? 'C split' : `${liar} flip`, order, mistakes })
  run.advanceTo(ms(300))
  return { liar, council: must(observeGenerals(run, {}).council, 'the council') }
}

function* playEach<Case, Result>(
  cases: readonly Case[],
  play: (one: Case) => Result,
): Generator<StudyProgress, Result[]> {
  yield { done: 0, doing: 'Playing the runs' }
  return cases.map(play)
}

export const calls = (lab: Lab<Generals>) => (request: { mishaps: Mishap[]; span: Micros }) =>
  playEach(request.mishaps, (mishap) => playCall(lab, mishap, request.span))

export const nights = (lab: Lab<Generals>) => (mistakes: GeneralsConfig['mistakes']) =>
  playEach(['L2', 'C', 'L1'] as const, (liar) => playNight(lab, liar, mistakes))

/** The messages of one request among honest replicas. */
export function playSale(lab: Lab<Generals>, servers: number): Sent[] {
  const run = trial(lab, servers, { problem: 'replicas' })
  run.advanceTo(ms(100))
  run.apply({ type: 'invoke', client: 'c1', operation: { type: 'write', key: 'ticket', value: 'Ada' } })
  const sent = new Map<string, Sent>()
  for (; run.now < ms(250); run.advanceTo(run.now + ms(10)))
    for (const { id, from, to, message } of run.flights()) sent.set(id, { type: message.type, from, to })
  return [...sent.values()]
}

export const sale = (lab: Lab<Generals>) => () => playEach([4], (servers) => playSale(lab, servers))
