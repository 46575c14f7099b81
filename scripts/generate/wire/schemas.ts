import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { API, type Project, type Type } from 'typescript/sync'
import { must } from '../../../src/base/assert.ts'
import { home } from '../../../src/cli/home.ts'
import { labsOnDisk } from '../../../src/cli/loaders.ts'
import type { Schema } from '../../../src/wire/codec/schema.ts'
import { deriveSchema } from './derive.ts'

export interface LabSchema {
  lab: string
  path: string
  /** The schema in that file; empty if there is none. */
  stored: Schema
  /** The schema that the lab's types give. */
  derived: Schema
}

const ROOT = join(import.meta.dirname, '../../..')

/** The schemas of these labs, or of all. A lab that runs users' programs has none. */
export async function labSchemas(only: readonly string[] = []): Promise<LabSchema[]> {
  const loaders = labsOnDisk()
  const api = new API({ cwd: ROOT })
  try {
    const [project] = api.createSnapshot({ openProjects: [join(ROOT, 'tsconfig.core.json')] }).getProjects() as [
      Project,
    ]
    const found: LabSchema[] = []
    for (const lab of only.length > 0 ? only : Object.keys(loaders)) {
      const { withPrograms, actionsAreOutput, messageTypes = [] } = await must(loaders[lab], `the lab ${lab}`)()
      if (withPrograms !== undefined || actionsAreOutput === true) continue
      const path = join(home.labs, lab, 'wire/schema.ts')
      const stored = existsSync(path) ? ((await import(pathToFileURL(path).href)) as { schema: Schema }).schema : {}
      found.push({
        lab,
        path,
        stored,
        derived: deriveSchema(project.checker, sentType(project, lab), stored, messageTypes),
      })
    }
    return found
  } finally {
    api.close()
  }
}

/** `SentMessage` of the lab's adapter, or else the lab's message type. */
function sentType({ checker, program }: Project, lab: string): Type {
  const exported = (file: string, name: string) => {
    const source = program.getSourceFile(join(home.labs, lab, file))
    const module = source && checker.getSymbolAtLocation(source)
    return module && checker.getExportsOfModule(module).find((symbol) => symbol.name === name)
  }
  const sent = exported('wire/adapter.ts', 'SentMessage')
  if (sent !== undefined) return checker.getDeclaredTypeOfSymbol(sent)
  const definition = checker.getTypeOfSymbol(must(exported('lab.ts', 'lab'), `the export “lab” of ${lab}`))
  const [types] = checker.getTypeArguments(definition as never) as [Type]
  return checker.getTypeOfSymbol(must(checker.getPropertyOfType(types, 'message'), 'the message type'))
}

export function schemaSource(schema: Schema): string {
  const literal = (value: object): string =>
    JSON.stringify(value)
      .replaceAll(/"(\w+)":/g, ' $1: ')
      .replaceAll('","', '", "')
      .replace(/}$/, ' }')
  const lines = Object.entries(schema).map(([name, type]) => {
    if (type.kind === 'enum' || type.fields.length === 0) return `  ${name}: ${literal(type)},`
    const { fields, ...rest } = type
    const head = `  ${name}: ${literal(rest).slice(0, -2)}, fields: [`
    return [head, ...fields.map((field) => `    ${literal(field)},`), '  ] },'].join('\n')
  })
  return `// Generated from the lab's message types by \`npm run schemas\`, which keeps field numbers.
// The only edit to make by hand is to change an int64 to sint64 or double.
import type { Schema } from '../../../kit/wire.ts'

// biome-ignore format: one field per line
export const schema: Schema = {
${lines.join('\n')}
}
`
}
