import { byPattern, type Predicate } from '../../../kit/index.ts'
import { lookInto, observe } from '../view-model/observe.ts'
import { short } from '../narration/labels.ts'
import type { Workbench } from '../types.ts'

export const predicates: readonly Predicate<Workbench>[] = byPattern({
  'SERVER has WORD VALUE': {
    says: 'This field of its program’s state is this value; a list, a map or a set is as long as the value says.',
    anyName: true,
    vacuous: (world, [id, name]) =>
      lookInto(world, id, [name])[name] === undefined ? `${id} has no field “${name}”` : null,
    holds(world, [id, name, value]) {
      const { [name]: now } = lookInto(world, id, [name])
      return now !== undefined && (Array.isArray(now) ? String(now.length) : short(now)) === value
    },
  },
  'there is a leader': {
    says: 'The program of at least one server says that it leads.',
    holds: (world) => observe(world).servers.some(({ leads }) => leads),
  },
  'SERVER is leader': {
    says: 'Its program says that it leads.',
    holds: (world, [asked]) => observe(world).servers.some(({ id, leads }) => leads && id === asked),
  },
  'OPERATION was answered': {
    says: 'The client had its answer, and no error. Operations are numbered by client: c1#2 is c1’s second.',
    holds: (_world, [id], seen) => seen.outcome(id).outcome?.type === 'answered',
  },
})
