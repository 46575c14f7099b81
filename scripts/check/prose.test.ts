import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const PROSE = String.raw`\b(?:text|brief|why|label|title|cause|reason|words|payload)`
const WORDS = String.raw`['\`][^'\`]*[a-z]{3}`
const PATTERN = String.raw`/[^/]*[a-z]{3}[^/]*/\w*`

/** A heuristic: it knows prose by the name of its variable. */
const READS_PROSE = new RegExp(
  [
    String.raw`${PROSE}\??\.(?:startsWith|endsWith|includes|indexOf|match|replace)\((?:${WORDS}|${PATTERN})`,
    String.raw`${PATTERN}\.(?:test|exec)\([\w.?]*${PROSE}\b`,
    String.raw`${PROSE} [!=]== ${WORDS} [a-z]`,
  ].join('|'),
)

it.each([
  'brief?.startsWith(`${server} passed`)',
  "told.text.includes('cut')",
  '/cut off|reach/.test(told.text)',
  'cause === `${who(id)} was expelled`',
  "one.text.replace(' got ', ' kept ')",
])('recognises %s as a decision on prose', (line) => expect(line).toMatch(READS_PROSE))

it('finds no decision on prose in the labs’ narration and views', () => {
  const labs = join(import.meta.dirname, '../../src/labs')
  const files = readdirSync(labs, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /^\w+[\\/](narration|view)[\\/][^.]*\.tsx?$/.test(file),
  )
  const found = files.flatMap((file) =>
    readFileSync(join(labs, file), 'utf8')
      .split('\n')
      .flatMap((line, i) => (READS_PROSE.test(line) ? `${file}:${i + 1}: ${line.trim()}` : [])),
  )
  expect(files.length).toBeGreaterThan(100)
  expect(found).toEqual([])
})
