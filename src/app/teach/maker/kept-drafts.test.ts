import { range } from 'd3'
import * as v from 'valibot'
import { afterEach, expect, it, vi } from 'vitest'
import { stubStorage } from '../../../ui/keep/storage.testing.ts'
import { draftSchema, newStep } from './draft.ts'
import { keepDraft, keptDrafts } from './kept-drafts.ts'

const draftOf = (id: string) =>
  v.parse(draftSchema, {
    id,
    run: { format: 1, lab: 'ping', title: 'Ping', seed: 1, until: '1s' },
    title: '',
    recap: '',
    steps: [{ ...newStep(0, 1), title: id }],
    open: 0,
  })

afterEach(() => vi.unstubAllGlobals())

it.each([1, 12])('keeps all of %i written drafts, and the last ten runs from Share', (count) => {
  stubStorage()
  const written = range(count).map((i) => `lesson ${i}`)
  const runs = range(12).map((i) => `run ${i}`)
  for (const id of written) keepDraft(draftOf(id))
  for (const id of runs) keepDraft(draftOf(id), false)
  expect(keptDrafts().map(({ id }) => id)).toEqual([...written, ...runs.slice(2)].toReversed())
})
