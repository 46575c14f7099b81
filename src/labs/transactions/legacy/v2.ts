import type { Definition } from '../protocol/database/sql/syntax.ts'

/** Lab version 2 reads foreign keys and GENERATED ALWAYS, and leaves them out. */
export function withoutUnenforced(definition: Definition): Definition {
  if (definition.type === 'dropTables') return definition
  const constraints = definition.constraints.filter(({ type }) => type !== 'foreign key')
  if (definition.type === 'addConstraints') return { ...definition, constraints }
  return {
    ...definition,
    constraints,
    columns: definition.columns.map((column) => ({ ...column, isGenerated: false })),
  }
}
