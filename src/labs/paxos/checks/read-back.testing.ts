import { seconds } from '../../../kit/index.ts'
import { ask, type Driven, type ReadBack, toldByHistory, type ToldWrite } from '../../../kit/testing/read-back.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import type { Paxos } from '../types.ts'
import { history } from './history-model.ts'

const PATIENCE = seconds(3)

export const readBack: ReadBack<Paxos> = {
  write(run, random, value) {
    const { mode } = run.world.config
    const key = random.pick(['x', 'y', 'z'])
    const isConditional = mode === 'keys' && random.int(3) === 0
    const write: Operation = isConditional ? { type: 'cas', key, expected: null, value } : { type: 'write', key, value }
    const operation: Operation = mode === 'value' ? { type: 'propose', value } : write
    run.apply({ type: 'invoke', client: random.pick(run.world.ids('client')), operation })
  },
  told: (run) => (run.world.config.mode === 'value' ? toldChosen(run) : toldByHistory(history, run)),
  // Only the log has a leader that catches up by itself. Elsewhere, the next ballots decide what a minority's copy is worth.
  settle(run) {
    run.wait(seconds(3))
    const { mode } = run.world.config
    if (mode === 'value') askEach(run, { type: 'propose', value: 'last' })
    if (mode === 'keys')
      for (const key of new Set(toldByHistory(history, run).map((write) => write.key)))
        askEach(run, { type: 'serialRead', key })
    run.wait(seconds(1))
  },
  read(run, key) {
    const { mode } = run.world.config
    const answers = askEach(
      run,
      mode === 'value' ? { type: 'look' } : { type: mode === 'log' ? 'read' : 'serialRead', key },
    )
    const values = answers.flatMap((outcome) =>
      outcome?.type === 'chosen' || outcome?.type === 'read' ? [outcome.value] : [],
    )
    return values.length === 0 ? null : [...new Set(values)].filter((value) => value !== null)
  },
  // Nothing may replace a chosen value.
  replaces: (_later, _earlier, usual, run) => (run.world.config.mode === 'value' ? 'no' : usual),
}

/** Asks through every server, as each may reach another quorum. In a log they all pass it to the leader. */
function askEach(run: Driven<Paxos>, operation: Operation): (Outcome | null)[] {
  const servers = run.world.ids('server').slice(0, run.world.config.mode === 'log' ? 1 : undefined)
  return servers.map((via) => ask(run, 'c1', { ...operation, via }, PATIENCE))
}

/** Each value counts once, for the first client that was told of it. */
function toldChosen({ operations }: Driven<Paxos>): ToldWrite[] {
  const told = operations.flatMap(({ id: operation, client, callSeq: begun, returnSeq, outcome }) => {
    const answer = outcome as Outcome | null
    if (answer?.type !== 'chosen') return []
    return { operation, client, key: '', value: answer.value, begun, confirmed: returnSeq ?? Infinity }
  })
  return told.filter((one) => !told.some((other) => other.value === one.value && other.confirmed < one.confirmed))
}
