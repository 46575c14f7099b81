import {
  type Event,
  type Finding,
  listOf,
  monitor,
  type ProcessId,
  type Upshot,
  type World,
} from '../../../../kit/index.ts'
import type { Value } from '../../protocol/config.ts'
import type { Generals } from '../../types.ts'
import { decisions } from '../decisions.ts'
import { guaranteeOf, isTraitor } from '../guarantee.ts'
import { breaksSynchrony, DISTURBANCES, isOverdue } from './synchrony.ts'

const UNHEARD = 'A loyal general was not heard in time, so nothing is promised.'

type Judge = (decided: readonly { id: ProcessId; value: Value }[], world: World<Generals>) => Finding | null

interface Memory {
  off: boolean
  /** Loyal generals that crashed at the first instant. One that is back at that instant has missed nothing. */
  absent: readonly ProcessId[]
  unpromised: string | null
  upshot: Upshot | null
}

const isOff = ({ off, absent }: Memory): boolean => off || absent.length > 0

const watchDecisions = (name: string, says: string, judge: Judge) =>
  monitor<Generals, Memory, { isPromised: boolean }>({
    name,
    says,
    source: 'Lamport, Shostak & Pease 1982',
    on: ['noted', 'started', ...DISTURBANCES],
    begin: () => ({ off: false, absent: [], unpromised: null, upshot: null }),
    watch(memory, event: Event<Generals>, world) {
      if (event.type === 'started' && event.at === 0) memory.absent = memory.absent.filter((id) => id !== event.process)
      else if (breaksSynchrony(event, world)) {
        if (event.type === 'crashed' && event.at === 0) memory.absent = [...memory.absent, event.process]
        else memory.off = true
      }
      if (event.type !== 'noted' || event.note.type !== 'decided') return null
      const decided = decisions(world)
      const found = decided && judge(decided, world)
      memory.upshot = found ? { held: false, text: found.text } : decided && victory(world)
      // A late message may still be in flight when a general decides.
      memory.off ||= isOverdue(world)
      if (isOff(memory)) return null
      const promise = guaranteeOf(world)
      memory.unpromised = promise === null || promise.holds ? null : promise.says
      return promise?.holds === true ? found : null
    },
    unpromised: (memory) => (isOff(memory) ? UNHEARD : memory.unpromised),
    shows: (memory) => ({ isPromised: !isOff(memory) && memory.unpromised === null }),
    upshot: ({ upshot }) => upshot,
  })

/** Names the traitors that a property has withstood. Null if there are none. */
function victory(world: World<Generals>): Upshot | null {
  const servers = world.ids('server')
  const traitors = servers.filter((id) => isTraitor(world, id))
  if (traitors.length === 0) return null
  const who = `${traitors.length === 1 ? 'traitor' : 'traitors'} ${listOf(traitors)}`
  return { held: true, text: `${servers.length} generals have withstood the ${who}` }
}

export const lieutenantsAgree = watchDecisions(
  'Loyal Lieutenants Agree',
  'All loyal lieutenants obey the same order (IC1).',
  (decided) => {
    const [first] = decided
    const other = decided.find(({ value }) => value !== first?.value)
    if (first === undefined || other === undefined) return null
    return {
      text: `${first.id} decides to ${first.value} and ${other.id} to ${other.value}`,
      nodes: [first.id, other.id],
    }
  },
)

export const commanderObeyed = watchDecisions(
  'A Loyal Commander Is Obeyed',
  'If the commander is loyal, every loyal lieutenant obeys its order (IC2).',
  (decided, world) => {
    const commander = world.ids('server')[0] as ProcessId
    const { order } = world.config
    const wrong = isTraitor(world, commander) ? undefined : decided.find(({ value }) => value !== order)
    if (wrong === undefined) return null
    return {
      text: `${commander} orders to ${order}, and ${wrong.id} decides to ${wrong.value}`,
      nodes: [commander, wrong.id],
    }
  },
)
