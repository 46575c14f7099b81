import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Locator } from '@playwright/test'
import { parse } from 'yaml'
import { expect, test } from '../support/lab-page.ts'
import { fragmentsTo, frameOf, openDeck, waitingAt } from './reveal-deck.ts'
import { IS_EXHAUSTIVE, isTestedInFull } from '../../src/kit/testing/exhaustive.testing.ts'

type Beat = Partial<Record<'tell' | 'ask' | 'reveal' | 'do', string>>

const SOURCE = join(import.meta.dirname, '../../src')

const STORIES = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' })
  .filter((path) => /^(labs|comparisons).[^\\/]+.scenarios.[^\\/]+\.yaml$/.test(path))
  .toSorted()
  .flatMap((path) => {
    const text = readFileSync(join(SOURCE, path), 'utf8')
    if (!/^ending: free-play/m.test(text)) return []
    const folder = path.split(/[\\/]/)[1] ?? ''
    return { folder, id: `${folder}/${basename(path, '.yaml')}`, beats: (parse(text) as { beats: Beat[] }).beats }
  })

/** Each printed step is a frame of its own, so one step stands for all. */
const PRINTED = 2

const labOf = (id: string, step = 1): string =>
  `<netsplit-lab scenario="${id}" step="${step}" size="slide" style="width: 720px; height: 400px"></netsplit-lab>`

/** What a waiting lab shows. A lab that plays, or has left its beat, has pale words. */
async function shownAt(lab: Locator, step: number, beat: Beat | undefined) {
  const { at, processes } = await waitingAt(lab, step)
  const words = (await frameOf(lab)).locator('.beats .caption > div:not([data-past]) .caption-text').first()
  await expect(words, `step ${step}`).toContainText(Object.entries(beat ?? {}).find(isSentence)?.[1] ?? 'no words')
  return { at, processes }
}

const isSentence = ([field]: [string, string]): boolean => ['tell', 'ask', 'reveal', 'do'].includes(field)

test('there are stories to test', () => expect(STORIES.length).toBeGreaterThan(50))

const FOLDERS = [...new Set(STORIES.map((story) => story.folder))]

// `acks` stands for the comparisons.
for (const folder of FOLDERS.filter((one) => isTestedInFull(one) || one === 'acks')) {
  const stories = STORIES.filter((story) => story.folder === folder).slice(0, IS_EXHAUSTIVE ? undefined : 1)
  test(`stories of ${folder} wait at each beat under their words, and print the same moment @release`, async ({
    page,
  }) => {
    // With reduced motion a lab jumps to its beat, so nothing is animated.
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await page.setViewportSize({ width: 800, height: 600 })
    await openDeck(
      page,
      stories.map(({ id, beats }) => labOf(id) + fragmentsTo(beats.length)),
    )
    const labs = page.locator('netsplit-lab')
    const live = []
    for (const [i, { id, beats }] of stories.entries())
      for (const [k, beat] of beats.entries()) {
        const shown = await test.step(`${id}, step ${k + 1}`, () => shownAt(labs.nth(i), k + 1, beat))
        if (k + 1 === PRINTED) live.push(shown)
        await page.keyboard.press('PageDown')
      }
    await openDeck(
      page,
      stories.map(({ id }) => labOf(id, PRINTED)),
      { isPrinted: true },
    )
    for (const [i, { id, beats }] of stories.entries())
      expect(await shownAt(labs.nth(i), PRINTED, beats[PRINTED - 1]), id).toEqual(live[i])
  })
}
