import { namedIds } from '../sites/own-names.ts'
import { type Namer, type OwnNames, ownName } from '../../base/names.ts'
import type { ProcessId } from '../../kernel/types.ts'
import type { Sited } from '../sites/sites.ts'

/** What a name may depend on. A setup, a world and a frame's world all have it. */
export interface Named<Config> extends Sited {
  readonly config: Config
}

/** The names of a run's processes: their own, or else the lab's, or else the ids. */
export function namerOf<Config>(
  lab: { nameOf?(id: ProcessId, run: Named<Config>): string },
  run: Named<Config>,
): Namer {
  let names: OwnNames | undefined
  const own = () => (names ??= Object.fromEntries(namedIds(run)))
  const sites = () => run.sites?.map(({ name }) => name) ?? []
  return Object.assign((id: ProcessId) => ownName(id, own()) ?? lab.nameOf?.(id, run) ?? id, { own, sites })
}
