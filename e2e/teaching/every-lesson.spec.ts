import type { BrowserContext } from '@playwright/test'
import type { ShownBeat } from '../../src/app/core/test-api.ts'
import { builtInFiles } from '../../src/cli/built-in.ts'
import { beatFindings, beatName, beatsOn } from '../support/beat-findings.ts'
import { expect, LabPage, test } from '../support/lab-page.ts'
import { LEAST_PX } from '../support/legibility.ts'
import { IS_EXHAUSTIVE, isTestedInFull } from '../../src/kit/testing/exhaustive.testing.ts'

const VIEWS = [
  { name: 'laptop', width: 1280, height: 720, query: '', leastPx: LEAST_PX },
  { name: 'presented', width: 1280, height: 720, query: '&present', leastPx: 20 },
  { name: 'phone', width: 390, height: 844, query: '', leastPx: LEAST_PX },
  { name: 'embedded', width: 960, height: 540, query: '&embed&card', leastPx: LEAST_PX },
]
type View = (typeof VIEWS)[number]
/** The largest text, and the narrowest window. */
const TIGHTEST = VIEWS.filter(({ name }) => name === 'presented' || name === 'phone')

const lessons = builtInFiles().filter(({ folder }) => folder === 'lessons')
const labs = [...new Set(lessons.map(({ id }) => id.split('/')[0] ?? ''))].filter(isTestedInFull)

// A page load and a cold start cost as much as a lesson's beats. So a lab's first lesson opens by its address, and the others
// follow on the same pages, always in the same order.
for (const lab of labs)
  test.describe(() => {
    test.describe.configure({ mode: 'default' })
    let context: BrowserContext
    const pages = new Map<View, LabPage>()
    test.beforeAll(async ({ browser }) => void (context = await browser.newContext({ reducedMotion: 'reduce' })))
    test.afterAll(() => context.close())

    async function open(id: string, view: View): Promise<LabPage> {
      const used = pages.get(view)
      if (used !== undefined) {
        await used.page.evaluate(async (lesson) => void (await window.netsplit.open(lesson)), id)
        return used
      }
      const fresh = new LabPage(await context.newPage())
      pages.set(view, fresh)
      await fresh.page.setViewportSize({ width: view.width, height: view.height })
      return await fresh.open(`?scenario=${id}${view.query}`)
    }

    const ofLab = lessons.filter(({ id }) => id.startsWith(`${lab}/`))
    for (const [i, { id }] of ofLab.entries()) {
      const views = IS_EXHAUSTIVE || i === 0 ? VIEWS : TIGHTEST
      test(`every beat of ${id} is legible: ${views.map(({ name }) => name).join(', ')} @release`, async () => {
        // A page mostly waits for its next paint, so the views run side by side.
        const found = await Promise.all(views.map(async (view) => await findingsOf(await open(id, view), view)))
        expect(found.flat()).toEqual([])
      })
    }
  })

async function findingsOf({ page, said }: LabPage, { name, leastPx }: View): Promise<string[]> {
  const all: string[] = []
  const beats: ShownBeat[] = []
  for await (const beat of beatsOn(page)) {
    const { findings } = await beatFindings(page, beat, leastPx)
    all.push(...findings.map((finding) => `${beatName(beat)}: ${finding}`))
    beats.push(beat)
  }
  const first = beats[0]
  const last = beats.at(-1)?.kind ?? 'nothing'
  if (first?.step !== 1 || first.page !== 1) all.push('it does not begin with its first beat')
  if (last !== 'recap') all.push(`it ends with ${last}, not with its recap`)
  return [...all, ...said.splice(0)].map((finding) => `${name}, ${finding}`)
}
