import { seconds } from '../../../kit/index.ts'
import { ask, awaitFlights, type Driven, type ReadBack, type ToldWrite } from '../../../kit/testing/read-back.ts'
import { isLastWrite } from '../protocol/config.ts'
import { DINNER } from '../protocol/dinner.ts'
import { compareVectors } from '../protocol/logical-clocks.ts'
import type { Operation, Outcome } from '../protocol/operations.ts'
import type { Clocks } from '../types.ts'

const KEYS = [DINNER, 'lunch']

const clientOf = ({ world }: Driven<Clocks>, friend = ''): string => `c${world.ids('server').indexOf(friend) + 1}`

const hadCommitWait = ({ world, commands }: Driven<Clocks>): boolean =>
  world.config.commitWait ||
  commands.some(({ command }) => command.type === 'configure' && 'commitWait' in command.config)

function vectorOf({ operations }: Driven<Clocks>, write: ToldWrite) {
  const outcome = operations.find(({ id }) => id === write.operation)?.outcome as Outcome | undefined
  return outcome?.type === 'decided' ? outcome.version.vector : null
}

export const readBack: ReadBack<Clocks> = {
  write(run, random, value) {
    const client = random.pick(run.world.ids('client'))
    const key = random.pick(KEYS)
    // With a wrong clock, a commit wait outlasts the client's patience, and nothing would be confirmed.
    if (run.world.config.commitWait && random.int(3) === 0)
      run.apply({ type: 'configure', config: { commitWait: false } })
    run.apply({ type: 'invoke', client, operation: { type: 'decide', key, value } })
    if (random.int(2) === 0) run.apply({ type: 'invoke', client, operation: { type: 'tell', key } })
  },
  told: ({ operations }) =>
    operations.flatMap(({ id: operation, client, callSeq: begun, returnSeq, ...record }) => {
      const what = record.what as Operation
      const type = (record.outcome as Outcome | undefined)?.type
      if (what.type !== 'decide' || type === 'refused') return []
      const confirmed = type === 'decided' ? (returnSeq ?? Infinity) : Infinity
      return { operation, client, key: what.key, value: what.value, begun, confirmed }
    }),
  /** A client gets the version vector of its decision. A lying disk can make two of them equal. */
  replaces(later, earlier, usual, run) {
    const { config } = run.world
    const a = vectorOf(run, later)
    const b = vectorOf(run, earlier)
    if (a === null || b === null) return usual
    if (compareVectors(a, b) === 'after') return 'yes'
    const isSwitched = run.commands.some(
      ({ command }) => command.type === 'configure' && ('commitWait' in command.config || 'keep' in command.config),
    )
    if (isSwitched && hadCommitWait(run)) return usual === 'no' ? 'no' : 'maybe'
    return config.commitWait && isLastWrite(config) ? usual : 'no'
  },
  settle(run) {
    run.apply({ type: 'configure', config: { maxOffset: seconds(60), patience: seconds(20) } })
    run.wait(seconds(5))
    awaitFlights(run)
    const friends = run.world.ids('server')
    // A restart ends a commit wait, which would hold up the reads.
    for (const type of hadCommitWait(run) ? (['crash', 'restart'] as const) : [])
      for (const process of friends) run.apply({ type, process })
    const [hub = ''] = friends
    const tell = (via: string, to: string) => {
      for (const key of KEYS)
        if (via !== to)
          run.apply({ type: 'invoke', client: clientOf(run, via), operation: { type: 'tell', key, via, to } })
    }
    for (const friend of friends) tell(friend, hub)
    run.wait(seconds(15))
    for (const friend of friends) tell(hub, friend)
    run.wait(seconds(15))
  },
  read(run, key) {
    const answers = run.world
      .ids('server')
      .map((via) => ask(run, clientOf(run, via), { type: 'ask', key, via }, run.world.config.patience))
    if (!answers.every((one) => one?.type === 'held')) return null
    const values = [...new Set(answers.flatMap(({ versions }) => versions.map(({ value }) => value)))]
    // A friend refuses letters from a clock that is far ahead, and then there is no one last write.
    return isLastWrite(run.world.config) && values.length > 1 ? null : values
  },
}
