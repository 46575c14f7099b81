import { type Rulebook, shorten } from '../../../kit/index.ts'
import type { Workbench } from '../types.ts'
import { viewServer } from '../view-model/observe.ts'

const LONGEST = 40

/** The rules are the user's program, so an opened server shows only its fields and what it has saved. */
export const rulebook: Rulebook<Workbench> = {
  procedures: [],
  variables(world, id) {
    const { fields, disk } = viewServer(world, id)
    return [
      ...fields.map(({ name, text }) => ({ name, value: shorten(text, LONGEST), kept: 'memory' as const })),
      { name: 'saved', value: shorten(disk ?? 'nothing', LONGEST), kept: 'disk' },
    ]
  },
}
