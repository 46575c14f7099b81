import { readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { expect, it } from 'vitest'

const core = join(import.meta.dirname, '../../src/app/core')

/** Includes `import()`, which the linter's rule against cycles does not follow. */
const importsOf = (file: string): string[] =>
  [...readFileSync(file, 'utf8').matchAll(/(?:from |import\()'(\.[^']+\.tsx?)'/g)]
    .map(([, path = '']) => join(dirname(file), path))
    .filter((path) => path.startsWith(core))

it('finds no import cycle through core/actions.ts', () => {
  const actions = join(core, 'actions.ts')
  const loaded = new Set([actions])
  for (const file of loaded) for (const next of importsOf(file)) loaded.add(next)
  expect(loaded).toContain(join(core, 'keep', 'keeper.ts'))
  const closing = [...loaded].filter((file) => importsOf(file).includes(actions))
  expect(closing.map((file) => relative(core, file))).toEqual([])
})
