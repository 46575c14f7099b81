import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { home } from '../../cli/home.ts'
import { labsOnDisk } from '../../cli/loaders.ts'
import { picturesOf } from '../../files/scenario/beats/stage-choice.ts'

const BY_NAME = /<StagePart [^>]*name="([\w-]+)"|useShows\(\s*'([\w-]+)'/g
/** A file may take the names of its parts from a list, or from the keys of a table. */
const USES_TABLE = /useAskedPart\(|<StagePart [^>]*name=\{/
const IN_TABLE = /'([\w-]+)'|(\w+): /g

const namesIn = (source: string, pattern: RegExp): string[] =>
  [...source.matchAll(pattern)].map(([, a, b]) => a ?? b ?? '')

test.each(Object.entries(labsOnDisk()))(
  '%s declares the parts that its stage names, and a picture for each topic',
  async (id, load) => {
    const lab = await load()
    const folder = join(home.labs, id, 'view')
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\.tsx?$/.test(name))
    const sources = files.map((name) => readFileSync(join(folder, name), 'utf8'))
    const pictures = picturesOf(lab)
    const declared = pictures.flatMap(({ parts = {} }) => Object.keys(parts))
    const named = sources.flatMap((source) => {
      const listed = USES_TABLE.test(source) ? namesIn(source, IN_TABLE).filter((name) => declared.includes(name)) : []
      return [...namesIn(source, BY_NAME), ...listed]
    })
    expect(new Set(declared)).toEqual(new Set(named))
    const topics = (lab.topics ?? []).map((topic) => topic.id)
    expect(new Set(pictures.flatMap((picture) => picture.topics ?? topics))).toEqual(new Set(topics))
  },
)
