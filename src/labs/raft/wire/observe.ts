import type { ProcessId, World } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import type { VersionView } from '../view-model/view-types.ts'
import { downgraded, transit, upgraded, versionNumber } from './versions.ts'

/** Empty in a run with a single version. */
export function viewVersions(world: World<Raft>): VersionView[] {
  const ids = world.ids('server')
  if (world.config.schemaChange === '' && ids.every((id) => world.configOf(id).installed === '')) return []
  return ids.map((id) => {
    const config = world.configOf(id)
    const { installed } = config
    const next = upgraded(config)
    const before = downgraded(installed)
    return { id, number: versionNumber(installed), next, before, now: world.now, trouble: troubleOf(world, id) }
  })
}

const LONGEST = 14

function troubleOf(world: World<Raft>, id: ProcessId): string | null {
  const flight = world.flights().find(({ to, message }) => to === id && !message.type.endsWith('Reply'))
  const reading = flight && transit(flight.message, flight.from, id, world)?.reading
  if (typeof reading === 'string') return 'cannot read it'
  const wrong = reading?.find(({ fate }) => fate === 'misread') ?? reading?.find(({ fate }) => fate === 'lost')
  if (wrong === undefined) return null
  const text = `reads ${wrong.name} ${JSON.stringify(wrong.read)}`
  return text.length <= LONGEST ? text : wrong.fate === 'lost' ? 'misses a field' : 'misreads it'
}
