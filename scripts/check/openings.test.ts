import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const APP = join(import.meta.dirname, '../../src/app')
const UNTRACKED = /\bvoid (import\(|open[A-Z(]|features\.).*/g

test('the page starts no opening or load without willOpen or tracked', () => {
  const files = readdirSync(APP, { recursive: true, encoding: 'utf8' }).filter((file) => /\.tsx?$/.test(file))
  const found = files.flatMap((file) =>
    [...readFileSync(join(APP, file), 'utf8').matchAll(UNTRACKED)].map(([line]) => `${file}: ${line}`),
  )
  expect(files).toContain('main.tsx')
  expect(found).toEqual([])
})
