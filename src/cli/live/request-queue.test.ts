import { expect, it } from 'vitest'
import { ms } from '../../base/units.ts'
import { MAX_WAITING, type Outcome, RequestQueue } from './request-queue.ts'

/** A server that answers after 0.1 s while it has a majority. */
function server() {
  const queue = new RequestQueue()
  const state = { now: 0, sent: 0, hasMajority: true }
  const send = () => {
    const due = state.hasMajority ? state.now + ms(100) : Infinity
    state.sent++
    return (): Outcome | null => (state.now >= due ? { type: 'ok', result: {} } : null)
  }
  const ask = (isAbandoned = () => false): Promise<string> =>
    queue.add({ send, isAbandoned }, state.now).then(
      ({ type }) => type,
      ({ message }: Error) => message,
    )
  const wait = (time: number): void => {
    for (const end = state.now + ms(time); state.now < end;) queue.advance((state.now += ms(10)))
  }
  return { state, ask, wait, askMany: (length: number) => Promise.all(Array.from({ length }, () => ask())) }
}

it('answers a long queue, and refuses a longer one', async () => {
  const { askMany, wait } = server()
  const answers = askMany(MAX_WAITING + 2)
  wait(60_000)
  expect((await answers).filter((answer) => answer !== 'ok')).toEqual(['500 requests are waiting for this server'])
})

it('never sends a request that timed out or was abandoned in the queue', async () => {
  const { state, ask, askMany, wait } = server()
  state.hasMajority = false
  const answers = askMany(50)
  wait(1000)
  void ask(() => state.now > ms(2000))
  wait(2000)
  expect(new Set(await answers)).toEqual(new Set(['unknown', 'timed out; the request was not sent']))
  state.hasMajority = true
  const next = ask()
  wait(100)
  expect([await next, state.sent]).toEqual(['ok', 2])
})
