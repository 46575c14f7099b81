import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { labsOnDisk } from '../../src/cli/loaders.ts'
import { pageReady } from '../../src/playwright/page-ready.ts'
import { builtIn, sweptLabs } from '../support/built-in.ts'
import { expect, test } from '../support/lab-page.ts'
import { illegible, legibilityFindings } from '../support/legibility.ts'

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }))

const hasStops = (path: string) => /\bpause: true|^beats:/m.test(readFileSync(path, 'utf8'))

/** Whether a lesson begins with this story. `teaching/every-lesson.spec.ts` presents those beats. */
function opensLesson(id: string): boolean {
  const [lab = '', story] = id.split('/')
  const beat = new RegExp(`^ *- story: ${story}$`, 'm')
  return builtIn(lab, 'lessons').some(({ path }) => beat.test(readFileSync(path, 'utf8')))
}

/** What makes this stop of a story hard to read from the back of a hall. */
async function illegibleInHall(page: Page, id: string): Promise<string[]> {
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.keyboard.press('f')
  await page.locator('.shell[data-presenting]').waitFor()
  const found = await legibilityFindings(page, 20)
  await page.keyboard.press('Escape')
  await page.locator('.shell:not([data-presenting])').waitFor()
  return found.map((finding) => `${id}, presented: ${finding}`)
}

for (const name of sweptLabs) {
  test(`the opening stories of ${name} are legible at each stop @release`, async ({ lab, page }) => {
    test.slow()
    const openings = (await labsOnDisk()[name]?.())?.topics?.map(({ opening }) => `${name}/${opening}`) ?? []
    const stories = builtIn(name, 'scenarios').filter(
      ({ id, path }) => openings.includes(id) || (id.includes('/intro') && hasStops(path)),
    )
    expect(stories).not.toEqual([])
    // A window in full screen cannot be resized.
    await page.addInitScript(() => (Element.prototype.requestFullscreen = () => Promise.resolve()))
    await lab.open(`?lab=${name}`)
    const findings: string[] = []
    for (const { id, path } of stories) {
      await page.evaluate(async (story) => void (await window.netsplit.open(story)), id)
      const needsHall = id.includes('/intro') && hasStops(path) && !opensLesson(id)
      const check = async () => {
        if (openings.includes(id)) findings.push(...(await illegible(page, id)))
        if (needsHall) findings.push(...(await illegibleInHall(page, id)))
      }
      if (hasStops(path)) await lab.playStory({ atEachStop: check })
      else await lab.advance(500).then(check)
    }
    expect([...new Set(findings)]).toEqual([])
  })
}

for (const { id, path } of sweptLabs.flatMap((name) => builtIn(name, 'scenarios'))) {
  const text = readFileSync(path, 'utf8')
  // A task with wrong moves suggests none of its controls.
  if (!/\b(button|control): /.test(text) || /^ +wrong:/m.test(text)) continue
  test(`each control that ${id} suggests is there, and its result is legible`, async ({ lab, page }) => {
    test.slow()
    await lab.openPlaying(`?scenario=${id}`)
    await lab.playStory()
    const findings: string[] = []
    const progress = page.locator('.beat-progress')
    await expect(progress).toHaveAttribute('data-suggests')
    for (let turn = 1; turn <= 5 && (await progress.getAttribute('data-suggests')) !== null; turn++) {
      const before = await lab.caption.innerText()
      await page.locator('[data-suggested]').click()
      await expect(lab.caption).not.toHaveText(before, { useInnerText: true })
      await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
      findings.push(...(await illegible(page, `action ${turn}`)))
    }
    expect(findings).toEqual([])
  })
}

test('a presented stage keeps its labels at 20 px under a caption that is two lines taller @release', async ({
  lab,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await lab.open('?present&scenario=generals/intro-pbft')
  await page.evaluate(() => window.netsplit.beat())
  await lab.caption.evaluate((caption: HTMLElement) => (caption.style.minHeight = `${caption.offsetHeight + 70}px`))
  expect((await legibilityFindings(page, 20)).filter((finding) => finding.endsWith(' px'))).toEqual([])
})

test('cap/intro has no text under 20 px when it is presented @release', async ({ lab, page }) => {
  test.slow()
  await page.setViewportSize({ width: 1280, height: 720 })
  await lab.open('?present&scenario=cap/intro')
  const findings: string[] = []
  for (const words of ['get it right', 'cannot reach n1', 'or an old one']) {
    await lab.readOnTo(words)
    findings.push(...(await legibilityFindings(page, 20)))
  }
  expect([...new Set(findings)]).toEqual([])
})

test('the first visit is legible, and the check finds tiny, cut-off and overlapping text', async ({ page }) => {
  await page.goto('/')
  await pageReady(page)
  // With reduced motion, nothing plays by itself.
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  expect(await illegible(page, 'first visit')).toEqual([])
  // The page's security policy would ignore the planted styles.
  await page.goto('about:blank')
  await page.setContent(`<p style="font-size: 11px">tiny</p><p style="width: 20px; overflow: hidden">shortened</p>
    <svg><text x="9" y="20">one</text><text x="14" y="22">two</text></svg>${'<button>Go</button>'.repeat(28)}`)
  expect((await illegible(page, 'planted')).slice(0, 4).map((finding) => finding.split(': ')[1])).toEqual([
    '“tiny” has 11.0 px',
    '“shortened” is cut off',
    '“one” overlaps “two”',
    '28 controls outside the stage',
  ])
})
