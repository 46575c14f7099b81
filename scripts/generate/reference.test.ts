import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { references } from './reference.ts'

const root = join(import.meta.dirname, '../..')
const pages = [...(await references())]

// Adding a lab must not force a change outside its folder, so the README may lack its link until `npm run reference` runs.
it('README.md names the labs that it lists as the source does (npm run reference)', () => {
  const labsIn = (text = ''): string[] => text.match(/\[[^\]]+\]\(src\/labs\/[\w-]+\/README\.md\)/g) ?? []
  const listed = labsIn(readFileSync(join(root, 'README.md'), 'utf8'))
  expect(listed).not.toEqual([])
  expect(labsIn(new Map(pages).get('README.md'))).toEqual(expect.arrayContaining(listed))
})

// The same goes for a new lesson.
it('docs/TEACHING.md describes the lessons that it lists as the source does (npm run reference)', () => {
  const lessonsIn = (text = ''): string[] =>
    (text.match(/^\| \d+ .*/gm) ?? []).flatMap((row) => {
      const [, chapter = '', , lessons = ''] = row.split('|')
      return lessons.split(',').map((lesson) => `${chapter.replace(/\d+/, '')}${lesson.trim()}`)
    })
  const listed = lessonsIn(readFileSync(join(root, 'docs/TEACHING.md'), 'utf8'))
  expect(listed.length).toBeGreaterThan(20)
  expect(lessonsIn(new Map(pages).get('docs/TEACHING.md'))).toEqual(expect.arrayContaining(listed))
})

it.each(pages.filter(([path]) => path !== 'README.md' && path !== 'docs/TEACHING.md'))(
  '%s says what the source says (npm run reference)',
  (path, text) => {
    expect(readFileSync(join(root, path), 'utf8')).toBe(text)
  },
)

it.each(pages)('%s explains every function, verb, setting and sentence', (_path, text) => {
  expect(text.split('\n').filter((line) => /^\| [^|]*\| *\|/.test(line))).toEqual([])
})
